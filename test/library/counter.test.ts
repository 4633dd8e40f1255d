import { once } from 'node:events';
import { describe, expect, test } from 'vitest';
import combining from '../../src/atomics/counters/combining.ts';
import fetchAdd from '../../src/atomics/counters/fetch-add.ts';
import perThread from '../../src/atomics/counters/per-thread.ts';
import striped from '../../src/atomics/counters/striped.ts';
import { type Counter, counter } from '../../src/library/index.ts';
import { ADDERS } from '../../src/library/synchronizers/counter-totals.ts';
import { SEAT_WORDS } from '../../src/library/threads/seat-layout.ts';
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

test.for([perThread, striped])('a read of $name skips the shards that no thread has used', (algorithm) => {
  const count = counter({ threads: 8, algorithm: algorithm.name });
  count.add(5);
  algorithm.add(count.words, 7, 100);
  expect([count.value, algorithm.read(count.words)]).toEqual([5, 105]);
});

test.for([3, 64, 70])('a read of striped has the additions from each of %i seats', (threads) => {
  const count = counter({ threads, algorithm: 'striped' });
  const seats = count.seats[ADDERS];
  for (let seat = 0; seat < threads; seat++) {
    count.add(seat + 1);
    expect(count.value).toBe(((seat + 1) * (seat + 2)) / 2);
    count.leave();
    // The seat now seems to belong to a thread that is running, so the next addition takes another.
    seats[seat * SEAT_WORDS] = 1_000_000 + seat;
  }
});

test('a loop that only adds stays visible once it is optimized, and its sum outlasts its thread', async () => {
  const count = counter();
  count.add(0);
  const worker = start(count, (count, { open }) => {
    for (const mine = open(count); ; ) mine.add();
  });
  try {
    await expect.poll(() => count.value, { interval: 5, timeout: TIMEOUT_MS }).toBeGreaterThan(1e8);
  } finally {
    await worker.terminate();
  }
  count.leave();
  expect(count.value | 0).toBe(perThread.read(count.words));
});

test('misuse is an error', async () => {
  const count = counter({ threads: 1 });
  count.add();
  for (const amount of [0.5, '1', true, null, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 53 + 2])
    expect(() => count.add(amount as never)).toThrow('Expected an integer');
  expect(() => counter({ algorithm: 'plain' })).toThrow('loses additions');
  await expect(inWorker(count, (count, { open }) => open(count).add())).rejects.toThrow('counter({ threads })');
  expect(() => counter({ threads: 0 })).toThrow('threads');
  expect(() => counter({ algorithm: 'fast' })).toThrow("'fast'");
  expect(() => counter({ algorithm: ticket as never })).toThrow('algorithm of a counter, found one of a lock');
});

const ALGORITHMS = ['per-thread', 'fetch-add', 'striped', 'cas-loop', 'cas-backoff', 'locked', 'combining'];

describe.for([...ALGORITHMS, { ...fetchAdd, name: 'mine' }])('the sum is exact with %s', (algorithm) => {
  test('for additions of any size and sign', () => {
    const count = counter({ algorithm });
    const amounts = [0, 2 ** 10, 2 ** 20, 2 ** 24, 2 ** 24 + 1, 2 ** 31 - 1, 2 ** 31, 2 ** 32, 2 ** 40 + 1];
    let sum = 0;
    for (const sign of [1, -1, -1, 1])
      for (const amount of amounts) {
        for (let round = 0; round < 300; round++) {
          count.add(sign * amount);
          sum += sign * amount;
          if (count.value !== sum) expect(count.value).toBe(sum);
        }
        count.leave();
      }
    expect(count.value).toBe(0);
  });

  test('up to 2^53, and a read throws while it is beyond', () => {
    const count = counter({ algorithm });
    count.add(2 ** 53 - 1);
    count.add();
    expect(count.value).toBe(2 ** 53);
    count.add();
    expect(() => count.value).toThrow(/9007199254740993/);
    count.add(-2);
    expect(count.value).toBe(2 ** 53 - 1);
  });
});

describe.for(ALGORITHMS)('with %s', (algorithm) => {
  test('shares that fit in 32 bits add up beyond them', async () => {
    const count = counter({ algorithm });
    for (let i = 0; i < 1536; i++) count.add(2 ** 20);
    await inWorker(count, (count, { open }) => {
      for (let i = 0; i < 1536; i++) open(count).add(2 ** 20);
    });
    expect(count.value).toBe(3 * 2 ** 30);
  });

  test.for([2 ** 22 + 1, 2 ** 31 + 1])(
    'a reader sees only whole additions of %d, also after a termination',
    async (step) => {
      const count = counter({ algorithm });
      count.add(0);
      const worker = start({ count, step }, ({ count, step }, { open }) => {
        const mine = open(count);
        for (let i = 0; i < 2 ** 19; i++) mine.add(step);
      });
      const exited = once(worker, 'exit');
      let last = 0;
      const read = (): void => {
        const { value } = count;
        if (value < last || value % step !== 0) expect.fail(`${value} follows ${last}`);
        last = value;
      };
      try {
        await expect.poll(() => count.value, { interval: 1, timeout: TIMEOUT_MS }).not.toBe(0);
        for (let i = 0; i < 20_000; i++) read();
        // A thread that is terminated with this algorithm's lock would block readers.
        if (algorithm === 'locked') await exited;
      } finally {
        await worker.terminate();
      }
      read();
      count.add(step);
      expect(count.value).toBe(last + step);
    },
  );
});

test('additions go on after a thread was terminated with the lock of the algorithm', async () => {
  const count = counter({ algorithm: 'combining' });
  count.add(1);
  const worker = start(count, (count, { open }) => {
    const mine = open(count);
    mine.add(2);
    setInterval(() => mine, 1000); // A handle that is collected gives up its seat.
  });
  await expect.poll(() => count.value, { timeout: TIMEOUT_MS }).toBe(3);
  await expect.poll(() => count.words[combining.layout.LOCK], { timeout: TIMEOUT_MS }).toBe(0);
  count.words[combining.layout.LOCK] = 1;
  await worker.terminate();
  count.add(4);
  await inWorker(count, (count, { open }) => open(count).add(8));
  expect(count.value).toBe(15);
});
