import { expect, onTestFinished, test, vi } from 'vitest';
import { CannotMeasure, type CellSetup, type MeasuredCell, type ThreadTrial } from '../../src/lab/harness/cell.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import { measured, sumOfSlices } from '../../src/lab/measure/measured.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { type RunProgress, runPlan } from '../../src/lab/measure/run.ts';
import type { Plan, PlannedCell } from '../../src/lab/plan/plan.ts';
import { planCases } from '../../src/lab/plan/plan-cases.ts';
import type { Settings } from '../../src/lab/plan/settings.ts';
import type { SectionSpec } from '../../src/lab/spec.ts';
import { jainOf } from '../../src/results/thread-shares.ts';
import { faultyCell } from './harness/fixtures/cells.ts';
import type { FAULTS } from './harness/fixtures/faults.ts';

const SETTINGS = { blocks: 2, trialsPerVisit: 1, trialMs: 5, warmupTrialMs: 2, mostWarmupTrials: 3, pairsPerTrial: 8 };

function planned(fault: (typeof FAULTS)[number]): PlannedCell {
  const placement = { policy: 'none', cpus: [null, null], sentence: 'Not pinned.', oversubscribed: false };
  const spot = { site: { policy: 'none' }, placement, nodes: [null, null], memory: null, tour: null };
  return { ...faultyCell(fault), id: fault, backend: 'js', threads: 2, megabytes: 0, ...spot };
}

function planOf(cells: readonly PlannedCell[]): Plan {
  const spec: SectionSpec = {
    ...{ id: 'all', title: 'All', question: 'Which?', kind: 'ring', scenario: 'faults' },
    subjects: () => true,
    baseline: () => true,
  };
  const lab = { name: 'test', title: '', question: '', threads: () => [2], sections: [spec] };
  return {
    lab,
    places: [],
    sections: [{ spec, cells, baseline: cells[0], plan: planCases(lab, spec, { cells, sites: [] }, 2) }],
    cells,
    cpus: 2,
    notMeasured: [],
  };
}

const quiet = { visit: () => {}, trial: () => {} };

test('a run goes on past cells that fail, reports each with its error, and does not visit them again', async () => {
  const plan = planOf([planned('work'), planned('fail'), planned('leave')]);
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, quiet, new AbortController().signal);
  const [worked, failed, left] = runs;
  expect(worked).toMatchObject({ error: null, violations: new Set() });
  expect(worked.trials.map(({ block }) => block)).toEqual([0, 1]);
  expect(failed).toMatchObject({ error: 'Thread 1 (fail) failed: out of cheese', trials: [], warmupTrials: 0 });
  expect(left.error).toMatch(/^Thread 1 \(leave\) failed: /);
  const { cells, sections } = recordCells(plan, runs);
  expect(cells.map(({ id, error }) => [id, error !== undefined])).toEqual([
    ['work', false],
    ['fail', true],
    ['leave', true],
  ]);
  expect(sections[0].cells).toEqual(['work', 'fail', 'leave']);
});

test('a cell whose invariant fails says so, once for all its trials', async () => {
  const plan = planOf([planned('lie')]);
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, quiet, new AbortController().signal);
  const [cell] = recordCells(plan, runs).cells;
  expect(cell.checks).toEqual({ invariantsHeld: false, details: ['3 looks were wrong'] });
  expect(cell.placement).toMatchObject({ policy: 'none', pinned: false, verified: false, reason: 'not asked for' });
});

test('a stop ends the run after the trial under way; finished cells keep their trials, others are left out', async () => {
  const plan = planOf([planned('work'), { ...planned('work'), id: 'work again' }]);
  const stop = new AbortController();
  const seen: string[] = [];
  const progress = {
    visit: () => {},
    trial: (cell: PlannedCell) => {
      seen.push(cell.id);
      stop.abort();
    },
  };
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, progress, stop.signal);
  expect(seen).toHaveLength(1);
  const { cells, sections } = recordCells(plan, runs);
  expect(cells.map(({ id, trials }) => [id, trials.length])).toEqual([[seen[0], 1]]);
  expect(sections[0].cells).toEqual(seen);
});

/** Cases that run no thread: each call is logged, and throws if `fail` says so. */
function fakeCases(names: readonly string[], fail = (_call: string, _nth: number) => false) {
  const calls: string[] = [];
  const cells = names.map((id) => {
    const cell = planned('work');
    const scenario = {
      ...cell.scenario,
      spec: { ...cell.scenario.spec, sliceable: true as const, violations: () => [] },
    };
    return { ...cell, id, scenario, params: { id } as never, placement: { ...cell.placement, cpus: [0, 1] } };
  });
  const log = (call: string) => calls.push(call) && fail(call, calls.filter((one) => one === call).length);
  const openCell = ({ params: { id } }: CellSetup): MeasuredCell => {
    log(`open ${id}`);
    let nth = 0;
    const trial = async (ms: number) => {
      if (log(`${id} ${ms} ms`)) throw new Error('out of cheese');
      const winner = nth++ % 2;
      return [0, 1].map((rank) => ({ ...outcome(rank, 0, 1e6 * ms), ops: rank === winner ? 9 : 1 }));
    };
    const report = { pinned: true, verified: true, reason: null, memory: null };
    return { threads: 2, trial, move: () => trial(1), close: async () => (log(`close ${id}`) ? [] : [report, report]) };
  };
  const run = (
    settings: Partial<Settings> = {},
    progress: RunProgress = quiet,
    signal = new AbortController().signal,
  ) => runPlan(planOf(cells), new Map(), { ...SLICED, ...settings }, 1, progress, signal, { openCell });
  return { calls, plan: planOf(cells), run };
}

const SLICED = { ...SETTINGS, trialMs: 16, sliceMs: 4 };

test('slices alternate: each round has every case once, in a new order, on workers that are fresh in each block', async () => {
  const { calls, run } = fakeCases(['a', 'b', 'c']);
  await run();
  const slices = calls.filter((call) => call.endsWith(' 4 ms')).map(([id]) => id);
  const rounds = Array.from({ length: slices.length / 3 }, (_, round) => slices.slice(3 * round, 3 * round + 3));
  expect(rounds.map((round) => round.toSorted().join(''))).toEqual(Array(8).fill('abc'));
  expect(new Set(rounds.map(String)).size).toBeGreaterThan(1);
  expect(calls.filter((call) => /^(open|close) a/.test(call))).toEqual(['open a', 'close a', 'open a', 'close a']);
  const firstBlock = calls.slice(0, calls.indexOf('close a'));
  expect(firstBlock.findLastIndex((call) => call.endsWith(' 2 ms'))).toBeLessThan(
    firstBlock.findIndex((call) => call.endsWith(' 4 ms')),
  );
});

test('the slices of a block are one trial, whose fairness is that of the slices', async () => {
  const { plan, run } = fakeCases(['a', 'b']);
  const [cell] = recordCells(plan, await run()).cells;
  const trial = { slices: 4, durationNs: 16e6, ops: 40, rankedOps: [36, 4], perThread: [{ ops: 20 }, { ops: 20 }] };
  expect(cell.trials).toMatchObject([0, 1].map((block) => ({ ...trial, block })));
  expect(jainOf(cell)).toBeCloseTo(100 / (2 * 82), 12);
});

test('a case that fails in a slice is closed at once and has no partial trial; the others are complete', async () => {
  const { calls, run } = fakeCases(['a', 'b'], (call, nth) => call === 'a 4 ms' && nth === 2);
  const [a, b] = await run();
  expect(a).toMatchObject({ error: 'out of cheese', trials: [] });
  expect(calls[calls.lastIndexOf('a 4 ms') + 1]).toBe('close a');
  expect(b.trials.map(({ slices }) => slices)).toEqual([4, 4]);
});

test.for([
  [2, [2]],
  [1, []],
] as const)('a stop in round %i of 4 closes every case, and keeps a trial that is half done', async ([round, kept]) => {
  const stop = new AbortController();
  const { calls, run } = fakeCases(['a', 'b'], (call, nth) => {
    if (call === 'a 4 ms' && nth === round) stop.abort();
    return false;
  });
  const runs = await run({}, quiet, stop.signal);
  expect(runs.map(({ trials }) => trials.map(({ slices }) => slices))).toEqual([kept, kept]);
  expect(calls.slice(-2).toSorted()).toEqual(['close a', 'close b']);
});

test('slices add up their counts of outcomes and keep all samples', () => {
  const slice = (n: number) =>
    measured([{ ...outcome(0, 0, 10), counts: Int32Array.of(n, 1), samples: Int32Array.of(n) }], 0, 0);
  const [thread] = sumOfSlices([slice(3), slice(4)]).threads;
  expect(thread).toMatchObject({ counts: Int32Array.of(7, 2), samples: Int32Array.of(3, 4) });
});

test.for([
  [100, 10],
  [250, 4],
  [1000, 3],
  [1, 12],
])('where a block takes %i ms, a run that is timed to one second has %i blocks', async ([blockMs, blocks]) => {
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => clock.mockRestore());
  const { run } = fakeCases(['a'], (call) => {
    if (call === 'open a') nowMs += blockMs;
    return false;
  });
  const block = async () => {
    nowMs += 5000; // the turns of other runs do not count
  };
  const [a] = await run({ blocks: 8, timed: { ms: 1000, minBlocks: 3, maxBlocks: 12 } }, { ...quiet, block });
  expect(a.trials).toHaveLength(blocks);
});

test.for<[what: string, windows: [number, number][], durationNs: number, overlap: number]>([
  [
    'run together',
    [
      [100, 200],
      [100, 200],
    ],
    100,
    1,
  ],
  [
    'start one after the other',
    [
      [100, 200],
      [150, 250],
    ],
    150,
    1 / 3,
  ],
  [
    'never meet',
    [
      [100, 200],
      [300, 400],
    ],
    300,
    0,
  ],
  [
    'lie within each other',
    [
      [100, 300],
      [150, 250],
      [120, 260],
    ],
    200,
    0.5,
  ],
  ['are one', [[100, 101]], 1, 1],
])(
  'threads that %s: from the first start to the last end, and the share in which all ran',
  ([, windows, durationNs, overlap]) => {
    const threads = windows.map(([start, end], rank) => outcome(rank, 10 ** 15 + start, 10 ** 15 + end));
    const trial = measured(threads, 3, 4);
    expect(trial).toMatchObject({ block: 3, pos: 4, startNs: 10n ** 15n + 100n, durationNs, ops: 7 * windows.length });
    expect(trial.overlap).toBeCloseTo(overlap, 12);
  },
);

function outcome(rank: number, startNs: number, endNs: number): ThreadTrial {
  const times = {
    ...Object.fromEntries(TIMES.map((name) => [name, -1n])),
    startNs: BigInt(startNs),
    endNs: BigInt(endNs),
  };
  const counts = { ops: 7, errors: 0, failedTries: 0, sum: 0, items: 7 };
  return { rank, role: 'work', ...counts, samples: new Int32Array(0), times: times as Times };
}

test('a cell that its machine cannot measure has a reason instead of an error, and is opened once', async () => {
  const plan = planOf([planned('work')]);
  let opened = 0;
  const openCell = () => {
    opened++;
    throw new CannotMeasure('it takes too long to simulate');
  };
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, quiet, new AbortController().signal, { openCell });
  expect(runs).toMatchObject([{ refused: 'it takes too long to simulate', error: null, trials: [] }]);
  expect(opened).toBe(1);
  expect(recordCells(plan, runs).cells).toEqual([]);
});
