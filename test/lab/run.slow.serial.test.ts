import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { type CellSetup, type MeasuredCell, OpenCell, type ThreadTrial } from '../../src/lab/harness/cell.ts';
import { CannotMeasure } from '../../src/lab/harness/errors.ts';
import { needsFreshWorkers } from '../../src/lab/harness/isolation.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import { KeptWorkers } from '../../src/lab/measure/kept-workers.ts';
import { measured, sumOfSlices } from '../../src/lab/measure/measured.ts';
import { recordCells } from '../../src/lab/measure/record.ts';
import { type RunProgress, runPlan } from '../../src/lab/measure/run.ts';
import type { Plan, PlannedCell } from '../../src/lab/plan/plan.ts';
import { planCases } from '../../src/lab/plan/plan-cases.ts';
import type { Settings } from '../../src/lab/plan/settings.ts';
import type { SectionSpec } from '../../src/lab/spec.ts';
import { caseValue } from '../../src/results/values/case-value.ts';
import { ratioTo } from '../../src/results/values/compare-cells.ts';
import { jainOf } from '../../src/results/values/thread-shares.ts';
import { faultyCell } from './harness/fixtures/cells.ts';
import type { FAULTS } from './harness/fixtures/faults.ts';
import whereabouts from './harness/fixtures/whereabouts.ts';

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
  expect(failed).toMatchObject({
    error: expect.stringMatching(/^Thread 1 \(fail\) failed: out of cheese \(faults\.ts:\d+\)$/),
    trials: [],
    warmupTrials: 0,
  });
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

function telling(id: string, spec = {}): PlannedCell {
  const scenario = {
    path: join(import.meta.dirname, 'harness/fixtures/whereabouts.ts'),
    spec: { ...whereabouts, ...spec },
  };
  return { ...planned('work'), id, scenario, params: { gap: 9 } };
}

const runOf = (cells: readonly PlannedCell[], settings: Partial<Settings>) =>
  runPlan(planOf(cells), new Map(), { ...SETTINGS, sliceMs: 4, ...settings }, 1, quiet, new AbortController().signal);

test('cases share the workers of the run, and each visit has its own instance of the modules', async () => {
  const runs = await runOf([telling('a'), telling('b')], { blocks: 4, blocksPerVisit: 2, mostWarmupTrials: 0 });
  expect(
    new Set(runs.flatMap(({ trials }) => trials.flatMap(({ threads }) => threads.map(({ sum }) => sum)))).size,
  ).toBe(2);
  for (const { trials, reports } of runs) {
    expect(trials.map(({ visit, threads }) => `visit ${visit}, call ${threads[0].items}`)).toEqual([
      'visit 0, call 1',
      'visit 0, call 2',
      'visit 1, call 1',
      'visit 1, call 2',
    ]);
    expect(reports).toHaveLength(2);
  }
});

test('a user’s module gets fresh workers in each block, and a peer that changes V8 gets kept ones of its own', async () => {
  const [usual, users, peer] = ['usual', 'users', 'peer'].map((id) => telling(id));
  const isolated = { isolation: 'subject', connect: () => [{}, {}] } as never;
  const cells = [
    usual,
    { ...users, subject: { ...users.subject, path: users.scenario.path } },
    { ...peer, subject: { ...peer.subject, spec: { ...peer.subject.spec, peer: isolated } } },
  ];
  const ids = (await runOf(cells, { blocksPerVisit: 2 })).map(({ trials }) =>
    trials.map(({ threads }) => threads[0].sum),
  );
  expect([...ids, ids.flat()].map((own) => new Set(own).size)).toEqual([1, 2, 1, 4]);
  expect(needsFreshWorkers(usual.subject, 512)).toBe(true);
});

test('a case that crashes the shared workers costs the others no block', async () => {
  const cells = [...['a', 'b', 'c'].map((id) => telling(id)), planned('leave'), planned('fail')];
  const runs = await runOf(cells, { blocksPerVisit: 2 });
  expect(runs.map(({ error, trials }) => (error ? 'failed' : trials.length))).toEqual([2, 2, 2, 'failed', 'failed']);
});

test.for([{ visits: 1 }, { heapBytes: 1 }])('the pool is renewed at its limit of %j', async (limit) => {
  const workers = new KeptWorkers({ workers: 8, visits: 8, heapBytes: 2 ** 30, ...limit });
  const [cell, { pool }] = [planned('work'), workers];
  const open = new OpenCell({ ...faultyCell('work'), pool });
  await open.report();
  workers.parked.set(cell, open);
  await workers.prepare([cell]);
  expect([pool.isDestroyed, workers.pool.isDestroyed, workers.parked.size]).toEqual([true, false, 0]);
});

test('the parameters of the warm-up reach no measured trial', async () => {
  const gaps = new Set<number>();
  const violations = ([{ failedTries }]: ThreadTrial[]) => (gaps.add(failedTries) ? [] : []);
  const [{ trials }] = await runOf([telling('a', { warmupParams: () => ({ gap: 1 }), violations })], {});
  expect([[...gaps], trials.map(({ threads }) => threads[0].failedTries)]).toEqual([
    [9, 1],
    [9, 9],
  ]);
});

test('an open loop has the jitter beside it', async () => {
  const [open, closed] = await runOf([telling('a', { isOpenLoop: true }), telling('b')], { blocks: 1 });
  expect([open, closed].map(({ trials }) => typeof trials[0].jitterNs)).toEqual(['number', 'undefined']);
});

test('extra blocks have only their cases, the headline in a visit each, and ratios stay quotients of the values', async () => {
  const extra = { hasExtraBlocks: true } as const;
  const cells = [{ ...telling('a'), ...extra, isHeadline: true }, { ...telling('b'), ...extra }, telling('c')];
  const runs = await runOf(cells, { extraBlocks: 2, blocksPerVisit: 2 });
  expect(
    runs.map(({ trials }) =>
      trials
        .map(({ block }) => block)
        .sort()
        .join(''),
    ),
  ).toEqual(['012345', '012345', '03']);
  expect(runs.map(({ visits }) => visits)).toEqual([6, 1, 1]);
  const [a, , c] = recordCells(planOf(cells), runs).cells;
  expect(ratioTo(a, c, {})?.estimate).toBeCloseTo(caseValue(a).estimate / caseValue(c).estimate, 9);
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
