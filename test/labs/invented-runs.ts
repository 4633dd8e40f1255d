/** Runs of a lab's own plan on an invented machine, where every operation takes as long as a test says. */

import type { Backend } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { type MeasuredTrial, measured } from '../../src/lab/measure/measured.ts';
import { Profile } from '../../src/lab/measure/profile.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import type { CellRun } from '../../src/lab/measure/run.ts';
import { Tour } from '../../src/lab/measure/tour.ts';
import { ownSubjectsOf } from '../../src/lab/plan/own-registry.ts';
import { type Plan, type PlannedCell, planRun } from '../../src/lab/plan/plan.ts';
import { SETTINGS } from '../../src/lab/plan/settings.ts';
import type { Effort, LabSpec } from '../../src/lab/spec.ts';
import { describeMachine } from '../../src/machine/fingerprint.ts';
import { whyBelowLimit } from '../../src/results/caveats/limits.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { createRandom } from '../../src/stats/random.ts';
import { type SyntheticMachine, syntheticRead, syntheticTopology } from '../machine/synthetic-machine.ts';
import { sampleRecord } from '../results/sample.ts';

/** Long, so that slow operations are many too. */
const TRIAL_NS = 100_000_000_000;
const BLOCKS = 6;
const SAMPLES = 120;

/** What a cell did. */
export interface Doing {
  /** Of all threads together, from one operation to the next. */
  readonly ns: number;
  /** Parts of the operations that each thread gets; absent: equal ones. */
  readonly shares?: readonly number[];
  /** The part of the time in which a thread is on a CPU; absent: all. */
  readonly busy?: (rank: number) => number;
  /** The CPU on which a thread ends; absent: the planned one, or else its rank. */
  readonly cpu?: (rank: number) => number;
  /** Each block's time in terms of `ns`. */
  readonly noise?: (block: number) => number;
  readonly figures?: Readonly<Record<string, number>>;
  readonly pairNs?: (a: number, b: number) => number;
  readonly migrations?: (block: number) => number;
}

export const registry = await discover();
export const subjects = [
  ...registry.subjects.map(({ spec }) => spec),
  ...[...(await findLabs()).values()].flatMap(ownSubjectsOf),
];

export interface Invented {
  readonly plan: Plan;
  readonly machine: LabResult['machine'];
}

export function invent(
  lab: LabSpec,
  synthetic: SyntheticMachine,
  effort: Effort = 'default',
  backends: readonly Backend[] = ['js', 'wasm'],
): Invented {
  const topology = syntheticTopology(synthetic);
  const plan = planRun(lab, registry, topology, {
    effort,
    subjects: null,
    backends,
    threads: null,
    pin: 'cores',
    capacitySlots: 1024,
  });
  const machine = describeMachine(topology, {}, syntheticRead(synthetic));
  return { plan, machine: { ...machine, cpu: { ...machine.cpu, cacheLineBytes: 64 } } };
}

/** The record of a run in which each cell did what `doing` says. */
export function recordOf({ plan, machine }: Invented, doing: (cell: PlannedCell) => Doing): LabResult {
  const runs = plan.cells.map((cell) => runOf(cell, doing(cell)));
  const { config, environment, ...sample } = sampleRecord();
  const exact = { ...environment, timer: { ...environment.timer, overheadNs: 0 } };
  const settings = { config: { ...config, effort: 'default' }, environment: exact, noiseFloor: null };
  const { sections, ...recorded } = recordCells(plan, runs);
  // Conclusions do not use baselines, and each comparison with one costs a bootstrap.
  const alone = sections.map((section) => ({ ...section, baseline: null }));
  const record = { ...sample, ...settings, machine, ...recorded, sections: alone };
  return { ...record, cells: record.cells.map((cell) => withPossibleTime(cell, record)) };
}

/** An invented time may be shorter than its case's work, and would then be left out. */
function withPossibleTime(cell: Cell, record: LabResult): Cell {
  return whyBelowLimit(cell, record) === null ? cell : { ...cell, limits: { ...cell.limits, workNs: 0, serialNs: 0 } };
}

function runOf(cell: PlannedCell, doing: Doing): CellRun {
  const trials = Array.from({ length: BLOCKS }, (_, block) => trialOf(cell, doing, block));
  const pinned = cell.placement.policy !== 'none';
  const memory = cell.memory && { node: cell.memory.node, pages: 1, touched: 1, verified: true, reason: null };
  const reports = [{ pinned, verified: pinned, reason: null, memory }];
  const tour = cell.tour && new Tour(cell.tour, createRandom(1), []);
  for (const { cpus, ns } of tour?.pairs ?? []) ns.push(doing.pairNs?.(...cpus) ?? doing.ns);
  const run = { cell, trials, reports, tour, violations: new Set<string>(), visits: 0, warmupTrials: 12 };
  return { ...run, profile: new Profile(cell, SETTINGS.quick), measuredMs: 0, steady: true, error: null };
}

function trialOf(cell: PlannedCell, doing: Doing, block: number): MeasuredTrial {
  const { spec } = cell.scenario;
  const roles = spec.roles(cell.params);
  const { ns, shares = roles.map(() => 1 / roles.length), noise = () => 1, migrations = () => 0 } = doing;
  const took = ns * noise(block) * (1 + block / 1000);
  const perSample = spec.perSample?.(cell.params) ?? 1;
  const threads = roles.map((role, rank) => ({
    ...{ rank, role, errors: 0, failedTries: 0, sum: 0, items: 0 },
    ops: Math.round((TRIAL_NS / took) * shares[rank]),
    samples: new Int32Array(SAMPLES).fill(Math.max(1, took * perSample)),
    times: {
      startNs: 1_000_000_000n,
      endNs: 1_000_000_000n + BigInt(TRIAL_NS),
      cpuNs: BigInt(Math.round(TRIAL_NS * (doing.busy?.(rank) ?? 1))),
      ...{ runDelayNs: 0n, voluntarySwitches: 0n, involuntarySwitches: 0n },
      migrations: BigInt(migrations(block)),
      cpu: BigInt(doing.cpu?.(rank) ?? cell.placement.cpus[rank] ?? rank),
    },
  }));
  const trial = measured(threads, block, 0);
  return spec.metric.unit === 'ns' ? { ...trial, value: took } : trial;
}

/** Figures that scenarios count are replaced where a test gives them. */
export function withFigures(
  record: LabResult,
  figures: (cell: Cell) => Readonly<Record<string, number>> | null,
): LabResult {
  const cells = record.cells.map((cell) => {
    const own = figures(cell);
    return own ? { ...cell, trials: cell.trials.map((trial) => ({ ...trial, figures: own })) } : cell;
  });
  return { ...record, cells };
}
