import { expect, onTestFinished, test, vi } from 'vitest';
import type { CellSetup, MeasuredCell, ThreadTrial } from '../../src/lab/harness/cell.ts';
import { CannotMeasure } from '../../src/lab/harness/errors.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import { measured, p99Of, sumOfSlices } from '../../src/lab/measure/measured.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { type RunProgress, runPlan } from '../../src/lab/measure/run.ts';
import type { Settings } from '../../src/lab/plan/settings.ts';
import { jainOf } from '../../src/results/values/thread-shares.ts';
import { planned, planOf, quiet, SETTINGS } from './small-plans.ts';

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

test('slices alternate: each round has every case once, in a new order, with a new visit in each block', async () => {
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

test('a case whose slices speed up in most trials is flagged', async () => {
  const { plan, run } = fakeCases(['a', 'b']);
  const runs = await run({ blocks: 6 });
  const steadyWith = (count: number) => {
    const trials = runs[0].trials.map((trial, at) => ({ ...trial, speedsUp: at < count }));
    return recordCells(plan, [{ ...runs[0], trials }]).cells[0].warmup.steady;
  };
  expect([2, 5].map(steadyWith)).toEqual([true, false]);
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
    return 2;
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

test('slices add up their durations without the gaps, their counts and their CPU times', () => {
  const slice = (startNs: number, secondStartNs: number, endNs: number, cpu: bigint) => {
    const first = outcome(0, startNs, endNs);
    const times = { ...first.times, cpuNs: 60n, runDelayNs: 5n, cpu };
    return measured([{ ...first, errors: 1, failedTries: 2, sum: 3, times }, outcome(1, secondStartNs, endNs)], 0, 0);
  };
  const trial = sumOfSlices([slice(0, 0, 100, 0n), slice(1000, 1150, 1300, 1n)]);
  expect(trial).toMatchObject({ durationNs: 400, ops: 28, overlap: 250 / 400 });
  expect(trial.threads[0]).toMatchObject({ ops: 14, items: 14, errors: 2, failedTries: 4, sum: 6 });
  // The value -1 means unknown.
  const times = { startNs: 0n, endNs: 1300n, cpuNs: 120n, runDelayNs: 10n, migrations: -1n, cpu: -1n };
  expect(trial.threads[0].times).toMatchObject(times);
});

test('a trial lasts 1 ns if the clock has not ticked', () => {
  expect(measured([outcome(0, 5, 5)], 0, 0).durationNs).toBe(1);
});

test('the 99th percentile is the nearest rank, and needs 100 samples', () => {
  const descending = (length: number): Int32Array => Int32Array.from({ length }, (_, at) => length - at);
  expect([99, 100, 250].map((length) => p99Of(descending(length)))).toEqual([undefined, 99, 248]);
});
