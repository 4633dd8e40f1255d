import { expect, onTestFinished, test, vi } from 'vitest';
import type { ScenarioSpec } from '../../src/contract.ts';
import type { MeasuredCell, ThreadTrial } from '../../src/lab/harness/cell.ts';
import { TIMES, type Times } from '../../src/lab/harness/task.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import type { Settings } from '../../src/lab/plan/settings.ts';
import { planned, planOf, quiet, SETTINGS } from './small-plans.ts';

const OP_NS = 1000;
const UNKNOWN_TIMES = Object.fromEntries(TIMES.map((name) => [name, -1n])) as Times;

/** What happens in one attempt: the shares that others and the case itself take from its last thread. */
interface Event {
  readonly lost?: number;
  readonly own?: number;
  /** Taken by other threads of the process. */
  readonly background?: number;
  readonly pauseMs?: number;
  /** The threads compute during the pause. */
  readonly isComputing?: boolean;
  /** The pause ends with SIGCONT. */
  readonly isStopped?: boolean;
  readonly errors?: number;
}

interface Setup {
  readonly settings?: Partial<Settings>;
  readonly threads?: number;
  readonly openMs?: number;
  readonly oversubscribed?: boolean;
  readonly scenario?: {
    readonly isOpenLoop?: true;
    readonly sliceable?: true;
    readonly params?: ScenarioSpec['params'];
  };
  readonly wraps?: string;
  readonly section?: { readonly longTrials?: true };
}

/** Runs two cases in virtual time, and returns the first. @param eventOf - gets the number of the attempt in its visit, and its length. */
async function run(eventOf: (nth: number, ms: number) => Event, setup: Setup = {}) {
  const { threads = 2, openMs = 500, oversubscribed = false } = setup;
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(Date, 'now').mockImplementation(() => nowMs);
  onTestFinished(() => void vi.restoreAllMocks());
  const cell = planned('work');
  const violations = (outcomes: readonly { errors: number }[]) => (outcomes[0].errors > 0 ? ['wrong'] : []);
  const scenario = { ...cell.scenario, spec: { ...cell.scenario.spec, ...setup.scenario, violations } };
  const placement = { ...cell.placement, cpus: [...Array(threads).keys()], oversubscribed };
  const subject = {
    ...cell.subject,
    spec: { ...cell.subject.spec, peer: { wraps: setup.wraps } as never },
  };
  const plan = planOf(['a', 'b'].map((id) => ({ ...cell, id, subject, scenario, placement })));
  const sections = plan.sections.map((section) => ({ ...section, spec: { ...section.spec, ...setup.section } }));
  const openCell = (): MeasuredCell => {
    let nth = 0;
    nowMs += openMs;
    const trial = async (ms: number): Promise<ThreadTrial[]> => {
      const { lost = 0, own = 0, background = 0, pauseMs = 0, isStopped, isComputing, errors = 0 } = eventOf(nth++, ms);
      if (isStopped) process.emit('SIGCONT');
      nowMs += ms + pauseMs;
      return placement.cpus.map((rank) => ({
        rank,
        role: 'worker',
        ops: rank === 0 ? (1e6 * ms * (1 - lost - own - background)) / OP_NS : 0,
        errors,
        failedTries: 0,
        sum: 0,
        items: 0,
        samples: new Int32Array(),
        times: {
          ...UNKNOWN_TIMES,
          runDelayNs: BigInt(1e6 * ms * background),
          cpuNs: BigInt(1e6 * (isComputing ? ms + pauseMs : ms)),
          startNs: 0n,
          endNs: BigInt(1e6 * (ms + pauseMs)),
        },
        loss: { lostNs: rank === threads - 1 ? 1e6 * ms * lost : 0, rivalNs: 1e6 * ms * background },
      }));
    };
    const report = { pinned: true, verified: true, reason: null, memory: null };
    return { threads, trial, move: () => trial(1), close: async () => Array(threads).fill(report) };
  };
  const settings = { ...SETTINGS, blocks: 1, trialMs: 52, sliceMs: 4, mostWarmupTrials: 0, ...setup.settings };
  const options = { openCell, hasBudget: settings.timed !== undefined };
  const [first] = await runPlan(
    { ...plan, sections },
    new Map(),
    settings,
    1,
    quiet,
    new AbortController().signal,
    options,
  );
  const slowdowns = first.trials.map(({ durationNs, ops }) => durationNs / ops / OP_NS);
  return { ...first, slowdowns, tookMs: nowMs };
}

const firstOnly = (event: Event) => (nth: number) => (nth === 0 ? event : {});
const SLICED: Setup = { scenario: { sliceable: true } };

test('a trial from which others took a CPU is replaced, and its violation counts', async () => {
  expect(await run(firstOnly({ lost: 0.5, errors: 1 }))).toMatchObject({
    slowdowns: [1],
    violations: new Set(['wrong']),
  });
});

test('a slow trial stays if nothing took its CPU', async () => {
  expect((await run(firstOnly({ own: 0.5 }))).slowdowns).toEqual([2]);
});

test('the least disturbed attempt counts, even if it is the slowest', async () => {
  const { slowdowns, trials } = await run((nth) => (nth === 1 ? { lost: 0.25, own: 0.5 } : { lost: 0.5 }));
  expect(slowdowns).toEqual([4]);
  expect(trials[0].loss?.lostNs).toBe(0.25 * trials[0].durationNs);
});

test('disturbed slices are left out, and repeated until half of the trial is undisturbed', async () => {
  expect(await run(firstOnly({ lost: 0.5 }), SLICED)).toMatchObject({ slowdowns: [1], trials: [{ slices: 12 }] });
  const mostly = await run((nth) => ({ lost: nth % 3 === 0 ? 0 : 0.5 }), SLICED);
  expect(mostly).toMatchObject({ slowdowns: [1], trials: [{ slices: 7 }] });
});

test('a long stall of the case itself stays in its trial, even if that slice is disturbed', async () => {
  const { trials } = await run(firstOnly({ lost: 1, pauseMs: 30 }), SLICED);
  expect(trials).toMatchObject([{ slices: 13, durationNs: 82e6 }]);
});

test.for([
  [0, 26],
  [30, 52],
])('if a user’s warm-up has stalled for %i ms, a repeat lasts %i ms', async ([pauseMs, repeatMs]) => {
  let attempts = 0;
  const eventOf = (nth: number, ms: number): Event => {
    if (ms === 52) return { lost: attempts++ < 2 ? 0.5 : 0 };
    return nth === 2 ? { pauseMs } : {};
  };
  const { trials } = await run(eventOf, {
    wraps: 'adapter',
    settings: { mostWarmupTrials: 20, warmupTrialMs: 5, fewestWarmupTrials: 10 },
  });
  expect(trials).toMatchObject([{ durationNs: 1e6 * repeatMs }]);
});

test('a short stop by a signal is lost time, unlike a sleep of the case', async () => {
  const stop = { pauseMs: 52, isStopped: true };
  expect((await run(firstOnly({ pauseMs: 52 }))).slowdowns).toEqual([2]);
  expect((await run(firstOnly(stop))).slowdowns).toEqual([1]);
  expect((await run(() => stop)).trials).toMatchObject([{ loss: { lostNs: 52e6 } }]);
});

test.for<Setup>([{ oversubscribed: true }, { scenario: { isOpenLoop: true } }, { section: { longTrials: true } }])(
  'with %j, only a pause of the process replaces a trial',
  async (setup) => {
    expect((await run(firstOnly({ lost: 0.5 }), setup)).slowdowns).toEqual([2]);
    expect((await run(firstOnly({ pauseMs: 60_000 }), setup)).slowdowns).toEqual([1]);
  },
);

test('a machine that always stalls still gets a result', async () => {
  expect((await run(() => ({ pauseMs: 60_000 }))).trials).toHaveLength(1);
});

test.for([{}, SLICED])('repeating stops early if one of 64 threads is always disturbed: %j', async (kind) => {
  const setup = { ...kind, threads: 64, settings: { blocks: 10 } };
  const idle = await run(() => ({}), setup);
  expect((await run(() => ({ lost: 0.5 }), setup)).tookMs - idle.tookMs).toBeLessThan(1100);
});

test('repeats lengthen a run by less than half, and keep its budget', async () => {
  const often = (nth: number): Event => ({ lost: nth < 4 ? 0.5 : 0 });
  const setup = { openMs: 48, settings: { blocks: 10 } };
  const { tookMs } = await run(often, setup);
  expect(tookMs).toBeGreaterThan(2400);
  expect(tookMs).toBeLessThan(3000);
  const timed = { ms: 2200, minBlocks: 10, maxBlocks: 10 };
  expect((await run(often, { ...setup, settings: { blocks: 10, timed } })).tookMs).toBeLessThan(timed.ms + 52);
});

test.for([
  ['object', 1],
  ['adapter', 2],
] as const)(
  'background threads slow an %s by %ix, since only that of a user can make garbage',
  async ([wraps, slowdown]) => {
    const scenario = { sliceable: true, params: { workNs: { default: 0, what: 'work', isWork: true } } } as const;
    const { slowdowns } = await run((nth) => ({ background: nth < 13 ? 0.5 : 0 }), { scenario, wraps });
    expect(slowdowns[0]).toBeCloseTo(slowdown);
  },
);
