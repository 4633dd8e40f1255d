/** When messages are due, and which ones a producer sends. */
import { describe, expect, test } from 'vitest';
import { createMessages } from '../../bench/messages/outbox.ts';
import { scheduleOf } from '../../bench/messages/schedule.ts';
import { sampleShape } from '../../src/user-modules/message-sample.ts';

const EVEN = { itemsPerSecond: 10_000, burstItems: 1, batchNs: 0, producers: 1, maxDelayNs: 0 };

// All times are in microseconds. `bursts` has the first three of each producer.
test.for([
  { params: {}, bursts: [[0, 100, 200]], messages: [0, 100, 200, 300, 400, 500] },
  { params: { burstItems: 4 }, bursts: [[0, 400, 800]], messages: [0, 0, 0, 0, 400, 400] },
  {
    params: { producers: 2 },
    bursts: [
      [0, 200, 400],
      [100, 300, 500],
    ],
    messages: [0, 100, 200, 300, 400, 500],
  },
  {
    params: { producers: 3, burstItems: 2, batchNs: 2e6 },
    bursts: [
      [0, 600, 1200],
      [200, 800, 1400],
      [400, 1000, 1600],
    ],
    messages: [0, 0, 200, 200, 400, 400],
  },
])('the schedule of 10,000 messages per second with $params', ({ params, bursts, messages }) => {
  const { burstDueNs, burstsDueBy, messageDueNs } = scheduleOf({ ...EVEN, ...params });
  expect(messages.map((_, nth) => messageDueNs(nth) / 1000)).toEqual(messages);
  for (const [producer, times] of bursts.entries()) {
    expect(times.map((_, nth) => burstDueNs(producer, nth) / 1000)).toEqual(times);
    expect(times.map((us) => burstsDueBy(producer, 1000 * us - 1))).toEqual([0, 1, 2]);
    expect(times.map((us) => burstsDueBy(producer, 1000 * us))).toEqual([1, 2, 3]);
  }
});

test.for([
  { params: { burstItems: 4 }, messagesInRow: 4, hasTimer: false },
  { params: { batchNs: 1e6 }, messagesInRow: 10, hasTimer: true },
  { params: { batchNs: 1e6, burstItems: 4 }, messagesInRow: 8, hasTimer: true },
  { params: { batchNs: 1e6, burstItems: 25 }, messagesInRow: 25, hasTimer: false },
  { params: { batchNs: 1e6, burstItems: 2, producers: 2 }, messagesInRow: 4, hasTimer: true },
  { params: { batchNs: 1e6, maxDelayNs: 1e6 }, messagesInRow: 1, hasTimer: false },
])('with $params, a producer sends $messagesInRow at a time', ({ params, ...expected }) => {
  expect(scheduleOf({ ...EVEN, ...params })).toMatchObject(expected);
});

describe('the producers’ messages', () => {
  function sentBy<T>(message: (i: number) => T, count: number, batch: number, producers = 1): T[][] {
    const shape = { ...sampleShape(message), count };
    const traffic = { shape, producers, messagesInRow: batch, isBatched: batch > 1, maxDelayMs: 0 };
    return Array.from({ length: producers }, (_, producer) => createMessages(message, traffic, producer) as T[]);
  }

  test('are the whole sample', () => {
    expect(sentBy((i) => i, 6, 1, 3)).toEqual([
      [0, 1],
      [2, 3],
      [4, 5],
    ]);
  });

  test('have no object in common, although the function repeats a list', () => {
    const list = [{ tags: ['a'] }, { tags: ['b'] }];
    const [sent] = sentBy((i) => ({ body: list[i % 2] }), 100, 50);
    expect(sent.slice(0, 3)).toEqual([0, 1, 0].map((at) => ({ body: list[at] })));
    expect(new Set(sent.map(({ body }) => body.tags)).size).toBe(100);
  });

  test('fill a batch that is longer than the sample with new objects', () => {
    const [sent] = sentBy((i) => ({ i }), 3, 7);
    expect(sent.map(({ i }) => i)).toEqual([0, 1, 2, 0, 1, 2, 0]);
    expect(new Set(sent).size).toBe(7);
  });

  test('have the values that a refilled buffer had at each call', () => {
    const samples = new Float32Array(4);
    expect(sentBy((i) => samples.fill(i), 4, 2)[0].map(([first]) => first)).toEqual([0, 1, 2, 3]);
  });
});
