import { expect, test } from 'vitest';
import perThread from '../../src/atomics/counters/per-thread.ts';
import { type Counter, counter } from '../../src/handles/index.ts';
import ticket from '../../src/locks/ticket.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { inWorker, start } from './in-worker.ts';

test('no addition is lost, with any algorithm', async () => {
  const counters = ['per-thread', 'fetch-add', 'striped'].map((algorithm) => counter({ threads: 2, algorithm }));
  const work = inWorker(counters, (counters, { open }) => {
    for (const each of counters) {
      const mine: Counter = open(each);
      for (let i = 0; i < 1000; i++) mine.add();
    }
  });
  for (const each of counters) for (let i = 0; i < 1000; i++) each.add(-2);
  await work;
  expect(counters.map(({ value }) => value)).toEqual([-1000, -1000, -1000]);
});

test('a read skips the shards that no thread has used, and the words stay those of the algorithm', () => {
  const count = counter({ threads: 8 });
  count.add(5);
  perThread.add(count.words, 7, 100);
  expect([count.value, perThread.read(count.words)]).toEqual([5, 105]);
});

test('a loop that only adds stays visible once it is optimized, and its sum outlasts its thread', async () => {
  const count = counter();
  count.add(0);
  const worker = start(count, (count, { open }) => {
    for (const mine = open(count); ; ) mine.add();
  });
  try {
    await expect.poll(() => count.value >>> 0, { interval: 5, timeout: TIMEOUT_MS }).toBeGreaterThan(1e8);
  } finally {
    await worker.terminate();
  }
  count.leave();
  expect(count.value).toBe(perThread.read(count.words));
});

test('misuse is an error', async () => {
  const count = counter({ threads: 1 });
  count.add();
  expect(() => count.add(0.5)).toThrow('32-bit integer');
  expect(() => count.add('1' as never)).toThrow('32-bit integer');
  await expect(inWorker(count, (count, { open }) => open(count).add())).rejects.toThrow('counter({ threads })');
  expect(() => counter({ threads: 0 })).toThrow('threads');
  expect(() => counter({ algorithm: 'fast' })).toThrow("'fast'");
  expect(() => counter({ algorithm: ticket as never })).toThrow('algorithm of a counter, found one of a lock');
});
