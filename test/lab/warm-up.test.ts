import { expect, test } from 'vitest';
import { Warmup } from '../../src/lab/measure/warm-up.ts';

const PLAN = { trialMs: 5, minTrials: 10, minMs: 50, pilotMs: 300, maxMs: 1500 };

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
