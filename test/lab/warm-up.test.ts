import { expect, test } from 'vitest';
import type { Backend, Params, ScenarioSpec } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { Warmup } from '../../src/lab/measure/warm-up.ts';
import { objectsOf } from '../../src/lab/objects.ts';
import { SETTINGS } from '../../src/lab/plan/settings.ts';
import { warmupMs, warmupPlan } from '../../src/lab/plan/warm-up-plan.ts';

const PLAN = {
  trialMs: 5,
  minTrials: 10,
  minMs: 50,
  pilotMs: 300,
  maxMs: 1500,
  goal: { trials: 0, calls: 0 },
  early: null,
};

function warmUp(costAt: (ms: number) => number, coldMs?: number, trialMs = 5) {
  const warmup = new Warmup(PLAN, coldMs);
  let ms = 0;
  for (; !warmup.isOver; ms += trialMs) warmup.add(trialMs, costAt(ms));
  return { ms, coldMs: warmup.coldMs, isSpeedingUp: warmup.isSpeedingUp };
}

test('the pilot sees past a plateau of slow code, and later visits outlast it', () => {
  const plateau = (ms: number) => (ms < 120 ? 10 : 1);
  expect(warmUp(plateau)).toEqual({ ms: 300, coldMs: 120, isSpeedingUp: false });
  expect(warmUp(plateau, 120).ms).toBe(180);
});

test('one fast trial does not end the cold period, and a later stall does not extend it', () => {
  expect(warmUp((ms) => ({ 20: 1, 150: 50 })[ms] ?? (ms < 80 ? 3 : 1)).coldMs).toBe(80);
});

test('code that is fast at once gets the minimum, in fewer trials if these are slow', () => {
  expect(warmUp(() => 1).coldMs).toBe(0);
  expect([5, 40].map((trialMs) => warmUp(() => 1, 0, trialMs).ms)).toEqual([50, 80]);
});

test('a pilot goes on while the code speeds up, and says so if that never ends', () => {
  const late = warmUp((ms) => (ms < 220 ? 2 : 1));
  expect(late).toMatchObject({ coldMs: 220, isSpeedingUp: false });
  expect(late.ms).toBeGreaterThan(400);
  expect(warmUp((ms) => 1 / (ms + 1))).toMatchObject({ ms: 1500, isSpeedingUp: true });
});

const SHORT_FIRST = { ...PLAN, early: { trials: 4, params: { insideNs: 20 } } };

test('the fast trials with short work do not hide the cold ones after them', () => {
  const warmup = new Warmup(SHORT_FIRST);
  for (const cost of [...Array(4).fill(1), ...Array(16).fill(30), ...Array(40).fill(10)]) warmup.add(5, cost);
  expect(warmup.coldMs).toBe(100);
});

test.each([20, 200, 2000])('a pilot whose trials with short work take %i ms has a cold time', (trialMs) => {
  const warmup = new Warmup(SHORT_FIRST);
  while (!warmup.isOver) warmup.add(trialMs, 1);
  expect([warmup.coldMs, warmup.isSpeedingUp]).toEqual([Math.max(40, trialMs), false]);
});

test.each([
  [5, [20, 20, 20, 20, 1000, 1000, 1000, 1000, 1000, 1000]],
  [20, [20, 20, 1000, 1000]],
])('a warm-up in trials of %i ms ends with the real work', (trialMs, expected) => {
  const warmup = new Warmup(SHORT_FIRST, 0);
  const lengths: number[] = [];
  while (!warmup.isOver) {
    lengths.push(warmup.earlyParams?.insideNs ?? 1000);
    warmup.add(trialMs, 1);
  }
  expect(lengths).toEqual(expected);
});

const registry = await discover();
const locks = [...registry.ofKind('lock'), ...(await objectsOf('lock')).subjects];
const NO_WORK = { threads: 32, insideNs: 0, outsideNs: 0, longEvery: 0, longUs: 0 };

function planLock(backend: Backend, work: Params, changes: Partial<ScenarioSpec> = {}, name = 'ticket') {
  const { path, spec } = registry.scenario('lock', 'contended');
  const subject = locks.find((lock) => lock.spec.name === name)!;
  const scenario = { path, spec: { ...spec, ...changes } };
  return warmupPlan(SETTINGS.default, { backend, subject, scenario, params: { ...NO_WORK, ...work } });
}

test('JavaScript with work first warms up with short work, a library in additional trials', () => {
  expect(planLock('js', { insideNs: 1000 })).toMatchObject({
    early: { trials: 10, params: { ...NO_WORK, insideNs: 20 } },
    minTrials: 22,
  });
  expect(planLock('js', { insideNs: 1000 }, {}, 'mutex()')).toMatchObject({ early: { trials: 10 }, minTrials: 43 });
  expect(planLock('js', {})).toMatchObject({ early: null, minTrials: 22 });
  expect(planLock('wasm', { insideNs: 1000 })).toMatchObject({ early: null, minTrials: 4 });
});

test('work is shortened only as the scenario allows', () => {
  const earlyNs = (changes: Partial<ScenarioSpec>) =>
    planLock('js', { insideNs: 1000 }, changes).early?.params.insideNs;
  expect(earlyNs({ params: { insideNs: { default: 500, what: '', isWork: true, word: 0, min: 500 } } })).toBe(500);
  expect(earlyNs({ warmupParams: () => ({ insideNs: 300 }) })).toBe(300);
  expect(earlyNs({ refuses: () => 'the work is too short' })).toBeUndefined();
});

test.each([
  ['the pilot waits for its calls', { trialMs: 5, callMs: 0.01 }, 1000],
  ['the pilot of slow calls takes its longest time', { trialMs: 100, callMs: 100 }, 1500],
  ['a later visit omits goals that are out of reach', { trialMs: 100, callMs: 100, coldMs: 100 }, 150],
  ['a later visit waits for its trials', { trialMs: 20, callMs: 20, coldMs: 0 }, 320],
  ['code that settled slowly waits for its calls again', { trialMs: 5, callMs: 0.01, coldMs: 100 }, 1000],
])('%s', (_, pace, ms) => {
  expect(warmupMs({ ...PLAN, goal: { trials: 16, calls: 100_000 } }, pace)).toBe(ms);
});
