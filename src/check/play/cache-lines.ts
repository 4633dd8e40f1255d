/**
 * Which CPU has a copy of which cache line if each thread runs on a CPU of its own: the MSI protocol.
 *
 * Source: Sorin, Hill & Wood, "A Primer on Memory Consistency and Cache Coherence", 2011, chapter 7.
 */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { Machine } from '../explore/machine.ts';
import { replay } from '../explore/replay.ts';
import { OP, SLOT } from '../explore/thread-code.ts';

export type LineState = 'modified' | 'shared' | 'invalid';

const READS: ReadonlySet<number> = new Set([OP.READ, OP.LOAD, OP.WAIT]);

export class CacheLines {
  /** How often a CPU got a line, or the right to write to it, from another one. */
  transfers = 0;
  /** The line that the last access transferred; null: none. */
  moved: number | null = null;
  readonly #threads: number;
  /** By line: one bit per CPU that has a copy, and whether it is modified. */
  readonly #lines = new Map<number, { readonly copies: number; readonly isModified: boolean }>();

  constructor(threads: number) {
    this.#threads = threads;
  }

  /** What each CPU has of a line. */
  of(line: number): readonly LineState[] {
    const { copies, isModified } = this.#lines.get(line) ?? { copies: 0, isModified: false };
    return Array.from({ length: this.#threads }, (_, cpu) =>
      ((copies >> cpu) & 1) === 0 ? 'invalid' : isModified ? 'modified' : 'shared',
    );
  }

  access(cpu: number, line: number, writes: boolean): void {
    const copies = this.#lines.get(line)?.copies ?? 0;
    const own = 1 << cpu;
    const others = copies & ~own;
    const isTransfer = writes ? others !== 0 : others !== 0 && copies === others;
    this.moved = isTransfer ? line : null;
    if (isTransfer) this.transfers++;
    if (writes) this.#lines.set(line, { copies: own, isModified: true });
    else if (copies === others) this.#lines.set(line, { copies: copies | own, isModified: false });
  }
}

/** The lines after `path`. Leaves the machine in the state after it. */
export function cacheLinesAfter(machine: Machine, path: readonly number[]): CacheLines {
  const { state, layout } = machine;
  const lines = new CacheLines(layout.threads.length);
  replay(machine, path, (choice) => {
    lines.moved = null;
    const base = layout.threads[choice & 7].at;
    const op = state[base + SLOT.OP];
    // A compare-and-swap needs the line for itself even if it fails. A notify accesses the kernel's list, not the word.
    const accesses = choice < 8 && op >= OP.READ && op <= OP.WAIT;
    if (accesses) lines.access(choice, lineOf(machine, state[base + SLOT.AT]), !READS.has(op));
  });
  return lines;
}

/** The number of a word's line. Each region begins on a line of its own. */
export function lineOf({ layout }: Machine, at: number): number {
  let line = 0;
  for (const { at: begin, length } of Object.values(layout.regions)) {
    if (at < begin + length) return line + Math.floor((at - begin) / LINE_WORDS);
    line += Math.ceil(length / LINE_WORDS);
  }
  throw new RangeError(`Expected a word of memory, found ${at}.`);
}
