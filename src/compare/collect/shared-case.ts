/** What the machines have in common in one case: they match by role, so threads and sizes may differ. */
import { counted } from '../../io/counted.ts';
import type { Cell } from '../../results/format/schema.ts';
import { type CpuUse, worded } from '../../results/text/thread-wording.ts';
import { threadsOf } from '../../results/values/case-roles.ts';
import { cpusOf } from '../../results/values/usable-cpus.ts';
import { type Case, cpuUseOf, isOversubscribed, type Occurrence } from '../shared/cases/cases.ts';

export class SharedCase {
  /** Without trials, and without the label and the parameters in which machines differ. */
  cell: Cell;
  readonly #role: string;
  #use: CpuUse = cpuUseOf([]);
  readonly #threads = new Set<number>();
  /** Of oversubscribed cells. */
  readonly #cpus = new Set<number>();
  /** A machine measured it on two of its CPUs, so it is no point of that machine's curve. */
  #isOffCurve = false;

  constructor({ cell, role }: Pick<Case, 'cell' | 'role'>) {
    this.cell = withoutSamples(cell);
    this.#role = role;
  }

  /** Takes a machine's case, also the first one's. */
  add({ cell: other, record, section, home }: Case & Occurrence): void {
    this.#threads.add(threadsOf(other));
    if (isOversubscribed(other, record)) this.#cpus.add(cpusOf(other, record));
    this.#isOffCurve ||= section !== home;
    this.#use = cpuUseOf([{ cell: other, record }], this.#use);
    const { label, params, ...rest } = this.cell;
    const common = Object.entries(params).filter(([name, value]) => other.params[name] === value);
    this.cell = { ...rest, params: Object.fromEntries(common), ...(label === other.label && label && { label }) };
  }

  get isNamedByRole(): boolean {
    return this.#threads.size > 1 || this.#cpus.size > 1 || this.#isOffCurve;
  }

  /** `4 threads`, `one thread per CPU: 2 to 88 threads`, or `oversubscribed: 8 to 16 threads on 2 to 4 CPUs`. */
  get threadsText(): string {
    const threads = spanOf(this.#threads, 'thread');
    const cpus = this.#cpus.size > 0 ? ` on ${spanOf(this.#cpus, 'CPU')}` : '';
    return this.isNamedByRole ? `${worded(this.#role, this.#use)}: ${threads}${cpus}` : threads;
  }
}

export function withoutSamples({ pairs, latency, extra, lines, selection, ...rest }: Cell): Cell {
  return { ...rest, trials: [] };
}

export function spanOf(counts: ReadonlySet<number>, noun: string): string {
  const most = counted(Math.max(...counts), noun);
  return counts.size > 1 ? `${Math.min(...counts)} to ${most}` : most;
}
