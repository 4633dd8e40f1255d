/** Which visits stay open, how slow calls are sliced, and how long a run takes. The threads and the clock are invented. */
import { expect, onTestFinished, test, vi } from 'vitest';
import type { CellSetup, MeasuredCell, ThreadTrial } from '../../src/lab/harness/cell.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import { KeptWorkers } from '../../src/lab/measure/kept-workers.ts';
import { garbageWarnings } from '../../src/lab/measure/memory-warnings.ts';
import { Pauses } from '../../src/lab/measure/pauses.ts';
import { type RunProgress, runPlan } from '../../src/lab/measure/run.ts';
import { settingsFor } from '../../src/lab/plan/budget.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import { median } from '../../src/stats/median.ts';
import { planned, planOf, quiet } from './small-plans.ts';

const MIB = 2 ** 20;
const UNKNOWN_TIMES = Object.fromEntries(TIMES.map((name) => [name, -1n])) as Times;
const REPORT = { pinned: true, verified: true, reason: null, memory: null };

interface Row {
  readonly threads?: number;
  /** Absent: it is a user's scenario. */
  readonly kind?: 'ring' | 'lock' | 'walk';
  readonly backend?: 'wasm';
  readonly megabytes?: number;
  readonly hasExtraBlocks?: true;
  readonly callMs?: number;
  readonly openMs?: number;
  readonly waits?: true;
  readonly sharedBytes?: number;
  /** In each block. */
  readonly leakedMiB?: number;
  readonly promotedBytes?: number;
  readonly hangs?: true;
  /** How many times as long a call takes after so many milliseconds of calls. */
  readonly slowdownAfter?: (ms: number) => number;
  /** The further milliseconds that the nth call of a visit takes, if n is a multiple of 1000. */
  readonly stallMs?: (nth: number) => number;
  /** The CPU time of the process's other threads, as a share of the row's time. */
  readonly helperShare?: number;
  readonly needsWarmup?: () => boolean;
  readonly hasChildren?: true;
}

function caseOf(row: Row, at = 0): PlannedCell {
  const { threads = 1, kind, needsWarmup = () => false } = row;
  const cell = planned('work');
  const peer = { wraps: 'adapter', isolation: 'visit' };
  const subject = kind
    ? { spec: { name: 'own', kind } }
    : { spec: { name: 'user', kind: 'call', peer }, functions: [] };
  const loop = kind ? {} : { minSliceOps: 20, minWarmupTrials: 16, warmupFactor: 2 / 3, needsWarmup };
  return {
    ...cell,
    ...row,
    id: String(at),
    threads,
    params: { at },
    subject: { ...cell.subject, ...subject } as never,
    scenario: { ...cell.scenario, spec: { ...cell.scenario.spec, ...loop, sliceable: true, violations: () => [] } },
    placement: { ...cell.placement, cpus: [...Array(threads).keys()] },
  };
}

async function measure(
  rows: readonly Row[],
  { budgetS = 0, isQuick = true, slowdownAt = (_ms: number): number => 1, seed = 1 } = {},
) {
  let nowMs = 0;
  let open = 0;
  let cpuMs = 0;
  vi.spyOn(process, 'cpuUsage').mockImplementation((since) => ({ user: 1000 * cpuMs - (since?.user ?? 0), system: 0 }));
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(Date, 'now').mockImplementation(() => nowMs);
  // A real trial turns the event loop, so a long one is no pause.
  if (rows.some(({ stallMs }) => stallMs)) {
    vi.spyOn(Pauses.prototype, 'count').mockReturnValue(0);
    vi.spyOn(Pauses.prototype, 'now').mockImplementation(() => nowMs);
  }
  onTestFinished(() => void vi.restoreAllMocks());
  const openCell = ({ params, cpus }: CellSetup): MeasuredCell => {
    const {
      callMs = 1e-4,
      openMs = 100,
      waits,
      sharedBytes = 64,
      leakedMiB = 0,
      hasChildren = false,
    } = rows[params.at];
    const footprint = { sharedBytes, usedBytes: 0, promotedBytes: rows[params.at].promotedBytes ?? 0, hasChildren };
    nowMs += openMs;
    open++;
    let attempts = 0;
    let ranMs = 0;
    let calls = 0;
    const trial = async (ms: number): Promise<ThreadTrial[]> => {
      if (rows[params.at].hangs && attempts++ === 5) {
        nowMs += 1000;
        throw new Error('It hangs.');
      }
      const eachMs = callMs * slowdownAt(nowMs) * (rows[params.at].slowdownAfter?.(ranMs) ?? 1);
      ranMs += ms;
      const { stallMs, helperShare = 0 } = rows[params.at];
      let ops = stallMs ? 0 : Math.ceil(ms / eachMs);
      let tookMs = ops * eachMs;
      for (; stallMs && tookMs < ms; ops += 1000) {
        calls += 1000;
        tookMs += 1000 * eachMs + stallMs(calls);
      }
      const endNs = BigInt(Math.round(1e6 * tookMs));
      nowMs += tookMs + 1;
      cpuMs += 1 + tookMs * (helperShare + (waits ? 0 : cpus.length));
      const times = { ...UNKNOWN_TIMES, startNs: 0n, endNs, cpuNs: waits ? 0n : endNs };
      const counts = { ops, errors: 0, failedTries: 0, sum: 0, items: 0 };
      return cpus.map((_, rank) => ({ rank, role: 'work', ...counts, samples: new Int32Array(), times }));
    };
    const report = async () => {
      footprint.usedBytes += leakedMiB * MIB;
      return cpus.map(() => REPORT);
    };
    const close = () => {
      open--;
      return report();
    };
    return { threads: cpus.length, footprint, trial, move: () => trial(1), report, close };
  };
  const forecasts: { done: number; totalMs: number }[] = [];
  const progress: RunProgress = {
    ...quiet,
    visit: (done, _cell, _what, share) => void forecasts.push({ done, totalMs: nowMs / share }),
  };
  const cells = rows.map(caseOf);
  const [headline, others] = [true, undefined].map((flag) => cells.filter((cell) => cell.hasExtraBlocks === flag));
  const sections = [headline, others].filter(({ length }) => length > 0).flatMap((own) => planOf(own).sections);
  const settings = settingsFor(budgetS || !isQuick ? 'default' : 'quick', cells, 2, budgetS || undefined);
  const { signal } = new AbortController();
  const options = { openCell, hasBudget: budgetS > 0 };
  const runs = await runPlan({ ...planOf(cells), sections }, new Map(), settings, seed, progress, signal, options);
  expect(open, 'visits that are still open').toBe(0);
  return { runs, tookMs: nowMs, forecasts };
}

test.for<[string, number, Row]>([
  ['a ring between two CPUs', 1, { kind: 'ring', threads: 2 }],
  ['an uncontended lock', 1, { kind: 'lock' }],
  ['a walk through main memory', 1, { kind: 'walk', backend: 'wasm', megabytes: 128 }],
  ['a user’s single thread', 1, {}],
  ['a user’s row that shares no memory', 1, { threads: 2, sharedBytes: 0 }],
  ['a ring that is cheap to open', 6, { kind: 'ring', threads: 2, backend: 'wasm' }],
  ['a contended ring', 3, { kind: 'ring', threads: 4 }],
  ['a contended lock', 3, { kind: 'lock', threads: 2 }],
  ['a walk through a cache', 3, { kind: 'walk', megabytes: 1 }],
  ['a user’s contended row', 3, { threads: 2 }],
  ['a row that starts workers', 6, { hasChildren: true }],
  ['a row that leaks', 3, { leakedMiB: 100 }],
])('in six blocks, %s has %i visits', async ([, visits, row]) => {
  const [{ trials }] = (await measure([row])).runs;
  expect([trials.length, new Set(trials.map(({ visit }) => visit)).size]).toEqual([6, visits]);
});

test('a row whose objects survive collections gets new visits, each with a full warm-up, and a warning', async () => {
  const { runs } = await measure([{ callMs: 125, promotedBytes: 100 * MIB }, {}]);
  // Each visit has a first call, and then twelve more fill 1.5 s.
  expect(runs).toMatchObject([{ visits: 3, warmupTrials: 3 * 13 }, { visits: 1 }]);
  expect(runs.map((run) => garbageWarnings([run]).length)).toEqual([1, 0]);
});

test.for<[string, boolean, (ms: number) => number]>([
  ['an array that grows with each call', true, (ms) => Math.sqrt(1 + ms)],
  ['the same in code that starts cold', true, (ms) => Math.sqrt(1 + ms) + (ms < 20 ? 100 : 0)],
  ['cold code', false, (ms) => (ms < 100 ? 10 : 1)],
  ['a cache that is soon full', false, (ms) => (ms < 50 ? 1 : 5)],
  ['a cache that is full after a second', false, (ms) => Math.sqrt(1 + Math.min(ms, 1000))],
  ['a single later step', false, (ms) => (ms < 300 ? 1 : 3)],
  ['a machine that becomes slower', false, (ms) => (ms < 500 ? 1 : 1.7)],
])('%s fails its row: %s', async ([, fails, slowdownAfter]) => {
  const { runs } = await measure([{ callMs: 0.005, slowdownAfter }, {}]);
  expect(runs.map(({ error }) => error)).toEqual([fails ? expect.stringContaining('getting slower') : null, null]);
});

test.for<[string, number, (nth: number) => number]>([
  ['a flush in every 400,000th call', 2000, (nth) => (nth % 400_000 === 0 ? 400 : 0)],
  ['a shorter flush', 1500, (nth) => (nth % 120_000 === 0 ? 60 : 0)],
  ['a rarer flush', 2000, (nth) => (nth % 1_200_000 === 0 ? 1200 : 0)],
  ['no cost that comes only once', 1000, (nth) => (nth === 600_000 ? 900 : 0)],
])('a value includes %s', async ([, ns, stallMs]) => {
  const { runs } = await measure([{ callMs: 0.001, stallMs }]);
  const times = runs[0].trials.map(({ durationNs, ops }) => durationNs / ops / ns);
  expect(Math.abs(Math.log(median(times)))).toBeLessThan(Math.log(1.15));
});

test('a row fails if its cycle is too long for a trial', async () => {
  const { runs } = await measure([{ callMs: 0.001, stallMs: (nth) => (nth % 900_000 === 0 ? 3000 : 0) }, {}]);
  expect(runs.map(({ error }) => error)).toEqual([expect.stringContaining('too seldom'), null]);
});

test('a row that keeps other threads busy gets long trials without slices', async () => {
  const { runs } = await measure([{ helperShare: 0.5 }, { helperShare: 0.05 }]);
  const lengths = runs.map(({ trials }) => [
    ...new Set(trials.map(({ durationNs, slices = 1 }) => Math.round(durationNs / slices / 1e6))),
  ]);
  expect(lengths).toEqual([[200], [4]]);
});

test('a warm-up goes on while the loop is compiled again, but not beyond its maximum', async () => {
  let trials = 0;
  const { runs } = await measure([{ needsWarmup: () => ++trials < 100 }, { needsWarmup: () => true }]);
  // Each of the six blocks begins with one more trial, and 250 trials fill 1.5 s.
  expect(runs[0].warmupTrials).toBe(106);
  expect(runs[1].warmupTrials).toBeCloseTo(256, -1);
});

test('cheap cases keep three visits if a slow machine would exceed the budget', async () => {
  const { runs } = await measure(Array(8).fill({ kind: 'lock', backend: 'wasm', openMs: 400 }));
  expect(runs.map(({ visits }) => visits)).toEqual(Array(8).fill(3));
});

test('identical rows with slow calls agree on a machine whose speed changes', async () => {
  const slowdownAt = (ms: number): number => (Math.floor(ms / 170) % 2 === 0 ? 1.7 : 1);
  const { runs } = await measure(Array(4).fill({ callMs: 0.7 }), { slowdownAt });
  for (let block = 0; block < 6; block++) {
    const rates = runs.map(({ trials }) => trials[block].ops / trials[block].durationNs);
    expect(Math.max(...rates) / Math.min(...rates)).toBeLessThan(1.15);
  }
});

test.for<[Row, number, number]>([
  [{ callMs: 20 }, 13, 1],
  [{ callMs: 100 }, 4, 1],
  [{ callMs: 1, threads: 2 }, 6, 20],
  [{ callMs: 1, waits: true }, 6, 20],
  [{ callMs: 20, waits: true }, 5, 3],
  [{ callMs: 100, threads: 2 }, 1, 4],
])('a trial of %j has %i slices of %i calls, and a fast row beside it keeps its own', async ([row, slices, calls]) => {
  const [slow, fast] = (await measure([row, {}])).runs.map(({ trials }) => trials[5]);
  expect([slow.slices, slow.threads[0].ops, fast.slices]).toEqual([slices, slices * calls, 13]);
});

const RING: Row = { kind: 'ring', threads: 2, openMs: 400 };
const HEADLINE = [...Array(4).fill({ ...RING, hasExtraBlocks: true }), ...Array(8).fill(RING)];

test.for<[string, Row[]]>([
  ['calls of 100 ms', Array(3).fill({ callMs: 100, waits: true })],
  ['contended slow calls', Array(3).fill({ callMs: 30, threads: 2 })],
  ['cases that are slow to open', Array(4).fill({ kind: 'lock', threads: 2, openMs: 900 })],
  ['extra blocks on a slow machine', HEADLINE],
])('a run with %s keeps its budget, and knows its length after the pilots', async ([, rows]) => {
  const { runs, tookMs, forecasts } = await measure(rows, { budgetS: 20 });
  expect(tookMs).toBeLessThan(17_500);
  expect(Math.min(...runs.map(({ trials }) => trials.length))).toBeGreaterThanOrEqual(6);
  const errors = forecasts
    .filter(({ done }) => done >= rows.length)
    .map(({ totalMs }) => Math.abs(totalMs / tookMs - 1));
  expect(errors.length).toBeGreaterThanOrEqual(5);
  expect(Math.max(...errors)).toBeLessThan(0.25);
});

test('the time left does not expect a failed row to hang again', async () => {
  const { tookMs, forecasts } = await measure([{ hangs: true }, {}]);
  expect(forecasts[1].totalMs / tookMs).toBeCloseTo(1, 1);
});

test.for([1e-4, 1])(
  'the default preset gives rows with calls of %d ms the blocks that it announces',
  async (callMs) => {
    const { runs } = await measure([{ callMs }, { callMs }], { isQuick: false });
    expect(runs[0].trials).toHaveLength(16);
  },
);

test.for([1, 2, 3, 4])('with seed %i, the first section is measured first', async (seed) => {
  const { runs } = await measure([{ ...RING, hasExtraBlocks: true }, RING], { seed });
  expect(runs[0].trials[0].pos).toBe(0);
});

test.for([
  { runs: 1, usedMiB: 0, kept: 4 },
  { runs: 2, usedMiB: 0, kept: 2 },
  { runs: 1, usedMiB: 600, kept: 1 },
])('with 64 threads per case, kept visits stay within the limits: %j', async ({ runs, usedMiB, kept }) => {
  const workers = new KeptWorkers({ workers: 256, visits: 512, heapBytes: 1024 * MIB });
  workers.runs = runs;
  let threads = 0;
  for (let at = 0; at < 8; at++) {
    const cell = caseOf({ threads: 64 }, at);
    await workers.prepare([cell]);
    threads += 64;
    expect(threads).toBeLessThanOrEqual(256);
    const footprint = { sharedBytes: 0, usedBytes: usedMiB * MIB, hasChildren: false };
    const close = () => {
      threads -= 64;
    };
    await workers.park(cell, { threads: 64, footprint, close } as never);
  }
  expect([workers.parked.size, threads]).toEqual([kept, 64 * kept]);
});
