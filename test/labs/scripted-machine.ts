/** The real planner, runner and analysis on a synthetic machine. No thread starts: a script says what each trial does. */

import type { Registry } from '../../src/kernel/registry.ts';
import type { CellSetup, MeasuredCell, ThreadTrial } from '../../src/lab/harness/cell.ts';
import type { ThreadReport } from '../../src/lab/harness/task.ts';
import { type MeasureOptions, measureLab, planLab, type RunRequest } from '../../src/lab/measure/measure.ts';
import { countOutcomes } from '../../src/lab/measure/outcomes.ts';
import type { Choice } from '../../src/lab/plan/plan.ts';
import { SETTINGS } from '../../src/lab/plan/settings.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { simulatedHost } from '../../src/simulate/host.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';
import { registry as shipped } from './invented-runs.ts';

const TWO_NODES = 'package:2 node:1 l3:1 core:2 pu:1';

/** One trial of one cell; `nth` counts that cell's trials from 0. */
export interface Moment {
  readonly id: string;
  readonly setup: CellSetup;
  readonly nth: number;
}

export interface Script {
  /** Changes what a thread did in a usual trial. May throw. */
  thread?(usual: ThreadTrial, moment: Moment): ThreadTrial;
  /** Changes what a thread reports after a visit. */
  report?(usual: ThreadReport, moment: Moment): ThreadReport;
  /** The run is interrupted after so many visits. */
  readonly visits?: number;
  readonly registry?: Registry;
  readonly choice?: Partial<Choice>;
}

const TRIAL_NS = 50_000_000n;

export function scriptedRun(lab: LabSpec, script: Script = {}, options: Partial<MeasureOptions> = {}) {
  const { thread = (usual) => usual, report = (usual) => usual, visits = Number.POSITIVE_INFINITY } = script;
  const { registry = shipped } = script;
  const trials = new Map<string, number>();
  let visited = '';
  const openCell = (setup: CellSetup): MeasuredCell => {
    const id = visited;
    const roles = setup.scenario.spec.roles(setup.params);
    const moment = () => ({ id, setup, nth: trials.get(id) ?? 0 });
    const move = async (cpus: readonly (number | null)[]) => {
      const now = moment();
      trials.set(id, now.nth + 1);
      return roles.map((role, rank) => withCounts(setup, thread(usualThread(role, rank, cpus[rank] ?? 0, now), now)));
    };
    const memory = { node: setup.memory?.node ?? 0, pages: 4, touched: 4, verified: true, reason: null };
    const close = async () => roles.map(() => report({ pinned: true, verified: true, reason: null, memory }, moment()));
    return { threads: roles.length, trial: () => move(setup.cpus), move, close };
  };
  const host = {
    ...simulatedHost(simulatedMachine(TWO_NODES), 1),
    isSimulated: false,
    warnings: [],
    settings: () => ({ ...SETTINGS.quick, trialMs: 1, mostWarmupTrials: 0 }),
    prepare: async () => ({ kernels: new Map(), openCell }),
  };
  const usual = { effort: 'quick', subjects: null, backends: ['js', 'wasm'], threads: null, pin: 'cores' };
  const choice = { ...usual, capacitySlots: 1024, ...script.choice };
  const command = `npm run lab:${lab.name}`;
  const request = { choice, registry, host, seed: 1, runs: 1, budgetS: null, label: null, command };
  const planned = planLab(lab, request as unknown as RunRequest);
  // Invented counts keep no invariant; the registry's own scenarios stay as they are.
  for (const cell of planned.plan.cells) {
    const { spec, path } = cell.scenario;
    const violations = (threads: readonly ThreadTrial[]) => (threads[0].errors > 0 ? ['An item was lost.'] : []);
    Object.assign(cell, { scenario: { path, spec: { ...spec, violations } } });
  }
  const stop = new AbortController();
  const compiling = { step() {}, end() {} };
  const noiseFloor = null;
  const progress = {
    visit(done: number, { id }: { id: string }) {
      visited = id;
      if (done >= visits) stop.abort();
    },
    trial() {},
  };
  return measureLab(planned, { compiling, progress, signal: stop.signal, noiseFloor, ...options }).then(atOneDistance);
}

/** Cells differ from each other by a factor of up to 8, and trials by a few percent. */
function usualThread(role: string, rank: number, cpu: number, { id, nth }: Moment): ThreadTrial {
  const ns = (100 + ([...id].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) % 700)) * (1 + (nth % 7) / 100);
  const ops = Math.round(Number(TRIAL_NS) / ns);
  const switches = { voluntarySwitches: 0n, involuntarySwitches: 0n, migrations: 0n };
  return {
    ...{ rank, role, ops, items: ops, errors: 0, failedTries: 0, sum: 0 },
    samples: new Int32Array(64).map((_, at) => ns + at),
    times: { startNs: 0n, endNs: TRIAL_NS, cpuNs: TRIAL_NS, runDelayNs: 0n, ...switches, cpu: BigInt(cpu) },
  };
}

/** As in a real trial, an operation has at most one sample, and one of the outcomes that may occur. */
function withCounts(setup: CellSetup, thread: ThreadTrial): ThreadTrial {
  const outcomes = countOutcomes(setup, []);
  const counts = Int32Array.from(outcomes, ({ grade }) => (grade === 'forbidden' ? 0 : thread.ops / outcomes.length));
  return { ...thread, samples: thread.samples.slice(0, thread.ops), counts };
}
