import { expect, test } from 'vitest';
import { LossMeter, type ThreadAccount } from '../../../src/lab/harness/lost-time.ts';

const TRIAL_MS = 50;
const ns = (ms: number): bigint => BigInt(1e6 * ms);

function thread({ cpuMs = TRIAL_MS, delayMs = 0, sleeps = 0, startSleeps = 0, cpu = 0 }): ThreadAccount {
  const times = {
    startNs: 0n,
    endNs: ns(TRIAL_MS),
    cpuNs: ns(cpuMs),
    runDelayNs: ns(delayMs),
    voluntarySwitches: BigInt(sleeps),
    involuntarySwitches: 0n,
    migrations: 0n,
    cpu: BigInt(cpu),
  };
  return { times, spentNs: 1e6 * cpuMs, startSleeps };
}

/** Returns a function that runs one trial of a visit, and gives the milliseconds that its first thread lost. */
function visit() {
  let [processNs, stealTicks, nowNs] = [0, 0, 0];
  const read = () => `cpu0 0 0 0 0 0 0 0 ${stealTicks}\ncpu1 0 0 0 0 0 0 0 0\n`;
  const meter = new LossMeter(
    read,
    () => processNs,
    () => nowNs,
  );
  return (threads: ThreadAccount[], { helperMs = 0, stolenMs = 0 } = {}) => {
    meter.prepare(TRIAL_MS);
    meter.start();
    processNs += threads.reduce((sum, { spentNs }) => sum + spentNs, 1e6 * helperMs);
    nowNs += 1e6 * TRIAL_MS;
    stealTicks += stolenMs / 10;
    const losses = meter.stop(threads);
    return losses && Math.round(losses[0].lostNs / 1e6);
  };
}

const DELAYED = thread({ cpuMs: 30, delayMs: 20 });

test('a wait for the CPU is lost, unless threads of this process can explain it', () => {
  expect(visit()([DELAYED, thread({ cpu: 1 })])).toBe(20);
  expect(visit()([DELAYED], { helperMs: 15 })).toBe(5);
  expect(visit()([DELAYED], { helperMs: 60 })).toBe(0);
  expect(visit()([DELAYED, thread({ cpuMs: 20, delayMs: 30 })])).toBe(0);
});

test('a wait before the timed part is no loss', () => {
  expect(visit()([thread({ delayMs: 20 })])).toBe(0);
});

test('a delay that leaves only a fragment of the trial is a loss', () => {
  const late = thread({ cpuMs: 1, delayMs: 49 });
  expect(visit()([{ ...late, times: { ...late.times, startNs: ns(49) } }])).toBeGreaterThan(1);
});

test('sleeps and their usual wake-up latency are the case’s own cost', () => {
  expect(visit()([thread({ cpuMs: 1, sleeps: 3 })])).toBe(0);
  const trial = visit();
  expect(trial([thread({ cpuMs: 10, delayMs: 10, sleeps: 1000 })])).toBe(0);
  expect(trial([thread({ cpuMs: 4, delayMs: 34, sleeps: 400 })])).toBe(28);
});

test('steal time shows in the clock of a thread that never sleeps, and else in the counter of its CPU', () => {
  expect(visit()([thread({ cpuMs: 43, sleeps: 1, startSleeps: 1 })], { helperMs: 60 })).toBe(7);
  expect(visit()([thread({ cpuMs: 10, sleeps: 3 })], { stolenMs: 20 })).toBe(20);
  expect(visit()([thread({ cpuMs: 10, sleeps: 3, cpu: 1 })], { stolenMs: 20 })).toBe(0);
});

test('steal time counts once, and if the clock runs on, all but the counter’s last step is certain', () => {
  expect(visit()([thread({ cpuMs: 20 })], { stolenMs: 30 })).toBe(30);
  expect(visit()([thread({})], { stolenMs: 30 })).toBe(20);
  expect(visit()([thread({})], { stolenMs: 10 })).toBe(0);
  expect(visit()([DELAYED], { stolenMs: 20 })).toBe(20);
});

test('without the run-queue delay or an exact clock, the loss is unknown', () => {
  expect(visit()([thread({ cpuMs: 30, delayMs: -1 })])).toBeNull();
  expect(visit()([{ ...DELAYED, spentNs: 0 }])).toBeNull();
});
