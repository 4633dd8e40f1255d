/** What the result says about the warm-up, the pinning and the invariants of cases whose threads are invented. */
import { expect, test } from 'vitest';
import type { Params, ScenarioSpec } from '../../src/contract.ts';
import type { CellSetup, MeasuredCell, ThreadTrial } from '../../src/lab/harness/cell.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import { pinWarnings } from '../../src/lab/measure/pin-warnings.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import { planned, planOf, quiet, SETTINGS } from './small-plans.ts';

const CPUS = [4, 6];
const UNKNOWN_TIMES = Object.fromEntries(TIMES.map((name) => [name, -1n])) as Times;

interface Threads {
  /** @param nth - how often this visit has run before. */
  ops?(params: Params, nth: number): number;
  cpus?(setup: CellSetup): readonly (number | null)[];
  isConfirmed?(visit: number): boolean;
}

function caseOf(own: Partial<PlannedCell> = {}, scenario: Partial<ScenarioSpec> = {}): PlannedCell {
  const cell = planned('work');
  return {
    ...cell,
    scenario: { ...cell.scenario, spec: { ...cell.scenario.spec, sliceable: true, violations: () => [], ...scenario } },
    placement: { ...cell.placement, policy: 'cores', cpus: CPUS },
    ...own,
  };
}

async function measure(cells: readonly PlannedCell[], threads: Threads = {}) {
  const { ops = () => 100, cpus = (setup) => setup.cpus, isConfirmed = () => true } = threads;
  let visits = 0;
  const openCell = (setup: CellSetup): MeasuredCell => {
    const verified = isConfirmed(visits++);
    const report = { pinned: true, verified, reason: verified ? null : 'It has moved.', memory: null };
    let { params } = setup;
    let nth = 0;
    const trial = async (ms: number): Promise<ThreadTrial[]> => {
      const counts = { ops: ops(params, nth++), errors: 0, failedTries: 0, sum: 0, items: 0 };
      return cpus(setup).map((cpu, rank) => {
        const times = { ...UNKNOWN_TIMES, startNs: 0n, endNs: BigInt(1e6 * ms), cpu: BigInt(cpu ?? -1) };
        return { rank, role: 'work', ...counts, samples: Int32Array.of(400, 800, 9000), times };
      });
    };
    const setParams = (next: Params): void => {
      params = next;
    };
    return { threads: 2, trial, setParams, move: () => trial(1), close: async () => [report, report] };
  };
  const plan = planOf(cells);
  // The trials return at once. They count as so long that a stall of this process cannot shorten a warm-up.
  const settings = { ...SETTINGS, trialMs: 1e5, sliceMs: 1e5, warmupTrialMs: 1e5, mostWarmupTrials: 100 };
  const runs = await runPlan(plan, new Map(), settings, 1, quiet, new AbortController().signal, { openCell });
  return { cells: recordCells(plan, runs).cells, warnings: pinWarnings(runs, { trust: 'bare' }, 'cores') };
}

test('no trial has cold code, even beside a case that is warm sooner', async () => {
  const cases = [
    caseOf({ id: 'a', params: { cold: 15 } }),
    caseOf({ id: 'b', params: { cold: 2 } }, { warmupFactor: 0.2 }),
  ];
  const { cells } = await measure(cases, { ops: ({ cold }, nth) => (nth < cold ? 10 : 100) });
  expect(cells.flatMap(({ trials }) => trials.map(({ ops }) => ops))).toEqual([200, 200, 200, 200]);
});

test('only the warm-up has the shortened work', async () => {
  const seen = new Set<number>();
  const { cells } = await measure([caseOf({ params: { workNs: 100 } }, { warmupParams: () => ({ workNs: 1 }) })], {
    ops({ workNs }) {
      seen.add(workNs);
      return 1000 / workNs;
    },
  });
  expect(seen).toEqual(new Set([1, 100]));
  expect(cells[0].trials.map(({ ops }) => ops)).toEqual([20, 20]);
});

test('a sampled time is the median sample, divided by the operations in a sample', async () => {
  const { cells } = await measure([caseOf({}, { value: 'median-sample', perSample: () => 8 })]);
  expect(cells[0].trials.map(({ value }) => value)).toEqual([100, 100]);
});

test('one violation, even in the warm-up, marks the case as wrong', async () => {
  let checks = 0;
  const { cells } = await measure([caseOf({}, { violations: () => (++checks === 2 ? ['An item was lost.'] : []) })]);
  expect(cells[0].checks).toEqual({ invariantsHeld: false, details: ['An item was lost.'] });
});

test.for<[string, Threads, boolean]>([
  ['run where they were planned', {}, true],
  ['do not tell their CPUs', { cpus: () => [null, null] }, true],
  ['share the first one’s CPU', { cpus: () => [4, 4] }, false],
  ['have swapped CPUs', { cpus: () => [6, 4] }, false],
  ['strayed in the first visit', { isConfirmed: (visit) => visit > 0 }, false],
  ['strayed in the last visit', { isConfirmed: (visit) => visit === 0 }, false],
])('the pinning of threads that %s', async ([, threads, verified]) => {
  const { cells, warnings } = await measure([caseOf()], threads);
  expect(cells[0].placement).toMatchObject({ cpus: CPUS, verified, reason: verified ? null : expect.any(String) });
  expect(warnings.map(({ code }) => code)).toEqual(verified ? [] : ['placement/unverified']);
});
