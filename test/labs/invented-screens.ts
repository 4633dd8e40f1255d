/** A lab's screen for a run on an invented machine. */
import { printResult, screenOf } from '../../src/cli/lab/print.ts';
import type { Output } from '../../src/cli/terminal/output.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { findLabs } from '../../src/lab/find.ts';
import { type Choice, type PlannedCell, planRun } from '../../src/lab/plan/plan.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import type { Cpu } from '../../src/machine/types.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { createRandom } from '../../src/stats/random.ts';
import { macOf } from '../machine/mac.ts';
import { type SyntheticMachine, syntheticRead, syntheticTopology } from '../machine/synthetic-machine.ts';
import { type Doing, recordOf, registry, subjects } from './invented-runs.ts';

const labs = await findLabs();

export interface InventedMachine {
  readonly shape: SyntheticMachine;
  /** Replaces the shape: the output of a Mac's `sysctl hw`. */
  readonly sysctl?: string;
  readonly choice?: Partial<Choice>;
  /** Ids of the only sections to plan, which saves time. */
  readonly sections?: readonly string[];
  /** The sections of `--thorough` are planned too, at their default size. */
  readonly addsThorough?: boolean;
}

export const MACHINES = {
  'two CPUs': { shape: {} },
  'two L3 caches': { shape: { l3PerNode: 2, coresPerL3: 8, threadsPerCore: 2 } },
  'a hybrid laptop': { shape: { coresPerL3: 10, kinds: { P: '0-5', E: '6-9' } } },
  'a Mac': { shape: { coresPerL3: 8 }, choice: { pin: 'none', cannotPin: true } },
  'two sockets': { shape: { packages: 2, l3PerNode: 3, coresPerL3: 8, threadsPerCore: 2 } },
  'a quota of 4 CPUs on two sockets': { shape: { packages: 2, coresPerL3: 16 }, choice: { cpuQuota: 4 } },
} satisfies Record<string, InventedMachine>;

/** Gets the algorithm, the case, and how many cores, caches or sockets its threads span. */
export type Timing = (subject: string, cell: PlannedCell, span: (level: keyof Cpu) => number) => number | Doing;

/** @param change - is applied to the record before its conclusions are drawn. */
export function inventedScreen(
  name: string,
  { shape, sysctl, choice, sections, addsThorough }: InventedMachine,
  timing: Timing,
  change = (record: LabResult) => record,
) {
  const whole = labs.get(name)!;
  const named = whole.sections.filter(({ id }) => sections?.includes(id) ?? true);
  const lab = {
    ...whole,
    sections: addsThorough ? named.map((own) => ({ ...own, effort: 'default' as const })) : named,
  };
  const { topology, read } = sysctl
    ? macOf(sysctl)
    : { topology: syntheticTopology(shape), read: syntheticRead(shape) };
  const usual = { effort: 'default', subjects: null, backends: ['js', 'wasm'], threads: null, pin: 'cores' } as const;
  const plan = planRun(lab, registry, topology, { ...usual, capacitySlots: 1024, ...choice });
  const machine = describeMachine(topology, {}, read);
  const measured = recordOf({ plan, machine }, (cell) => {
    const cpus = topology.cpus.filter(({ id }) => cell.placement.cpus.includes(id));
    const doing = timing(cell.subject.spec.name, cell, (level) => new Set(cpus.map((cpu) => cpu[level])).size);
    return typeof doing === 'number' ? { ns: doing } : doing;
  });
  const config = { ...measured.config, cpus: plan.cpus };
  const changed = change({ ...measured, config, lab: { ...measured.lab, name }, warnings: [] });
  const record = concluded(lab, changed, subjects);
  const screen = screenOf(lab, record, { verbose: false, registry });
  const lines: string[] = [];
  const line = (text = '') => void lines.push(...text.split('\n'));
  printResult({ columns: 80, colour: false, isTerminal: true, line } as unknown as Output, record, screen, {});
  return { record, tables: screen.tables, lines, text: lines.join(' ').replaceAll(/\s+/g, ' ') };
}

/** A run with random times, some close to each other, and random noise. It keeps its sections' baselines, and so their verdicts. */
export function randomRun(name: string, machine: InventedMachine, seed: number): LabResult {
  const random = createRandom(seed);
  const timing = () => {
    const spread = [0.01, 0.1, 0.5][random.below(3)];
    const noise = Array.from({ length: 6 }, () => Math.exp(spread * (2 * random.next() - 1)));
    return { ns: [1000, 1100, 1300, 2000, 9000][random.below(5)], noise: (block: number) => noise[block] };
  };
  const withBaselines = (record: LabResult) => ({
    ...record,
    sections: record.sections.map((section) => {
      const own = record.cells.filter(({ id, baseline }) => baseline && section.cells.includes(id));
      return { ...section, baseline: own.at(0)?.id ?? null };
    }),
  });
  return inventedScreen(name, machine, timing, withBaselines).record;
}
