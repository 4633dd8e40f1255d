/** The loops for a program's messages must fail a way that delivers anything but what was sent. */
import { describe, expect, test } from 'vitest';
import { AT_RATE, trialsOf, WAYS } from './message-trials.ts';

const SINGLY = { batch: 1, producers: 1 };
/** The consumer waits for the lost message until the trial's time limit. */
const LOST_AFTER_MS = 300;

const violationsOf = async (fault: string, params: Record<string, number>, timeoutMs?: number) =>
  (await trialsOf(`test/bench/faulty-ways/${fault}.ts`, 'log-records', params, timeoutMs)).violations;

describe.for([
  ['at full speed', SINGLY],
  ['in batches', { batch: 50, producers: 1 }],
  ['at a fixed rate', { ...AT_RATE, burstItems: 2 }],
] as const)('%s', ([, params]) => {
  test('a correct way passes', async () => {
    expect((await trialsOf(WAYS.posted, 'log-records', params)).violations).toEqual([]);
  });

  test.for(['repeats', 'reorders', 'changes'])('a way that %s messages fails', async (fault) => {
    expect((await violationsOf(fault, params)).join()).toMatch(/of the checked messages/);
  });

  test('a way that drops a message fails', async () => {
    await expect(violationsOf('drops', params, LOST_AFTER_MS)).rejects.toThrow(/consume/);
  });
});

test.for(['repeats', 'repeats-in-channel', 'changes'])('with two producers, the way that %s fails', async (fault) => {
  expect((await violationsOf(fault, { ...SINGLY, producers: 2 })).join()).toMatch(/of the checked messages/);
});

test.for([
  ['channel', { maxDelayNs: 1e6, producers: 2 }],
  ['posted', { burstItems: 2 }],
] as const)('%s passes if its messages may wait', async ([way, values]) => {
  const { violations, consumer } = await trialsOf(WAYS[way], 'log-records', { ...AT_RATE, batchNs: 1e6, ...values });
  expect(violations).toEqual([]);
  expect(consumer.ops).toBeLessThanOrEqual(500); // the last trial has 50 ms
});
