import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { semaphore } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

test('at most as many sections as there are permits run at once, in threads and in async calls', async () => {
  const permits = semaphore(2);
  const inside = new Int32Array(new SharedArrayBuffer(8)); // now, at most
  const work = inWorker({ permits, inside }, ({ permits, inside }, { open }) => {
    const mine = open(permits);
    for (let i = 0; i < 200; i++)
      mine.run(() => {
        const now = Atomics.add(inside, 0, 1) + 1;
        if (now > 2) Atomics.store(inside, 1, now);
        Atomics.sub(inside, 0, 1);
      });
  });
  const calls = Array.from({ length: 50 }, () =>
    permits.runAsync(async () => {
      const now = Atomics.add(inside, 0, 1) + 1;
      if (now > 2) Atomics.store(inside, 1, now);
      await turn();
      Atomics.sub(inside, 0, 1);
    }),
  );
  await Promise.all([work, ...calls]);
  expect([...inside]).toEqual([0, 0]);
  expect(permits.available).toBe(2);
});

test('with no permits at first, a thread acquires what another releases', async () => {
  const items = semaphore(0);
  const consumer = inWorker(items, (items, { open }) => {
    const mine = open(items);
    return [mine.acquire(), mine.acquire(), mine.acquire(1)];
  });
  items.release();
  items.release();
  expect(await consumer).toEqual([true, true, false]);
});

test('misuse is an error', async () => {
  const permits = semaphore(1);
  expect(() => permits.release()).toThrow('call release() once after each acquire()');
  expect(() => semaphore(-1)).toThrow('permits');
  expect(() => semaphore(1.5)).toThrow('permits');
  expect(() => permits.run((async () => {}) as () => never)).toThrow('runAsync()');
  expect(() =>
    permits.run(() => {
      throw new Error('mine');
    }),
  ).toThrow('mine');
  expect(permits.available).toBe(1);
  permits.acquire();
  expect(permits.acquire(0)).toBe(false);
  expect(() => permits.acquire(-1)).toThrow('timeout');
  await expect(permits.acquireAsync({ signal: AbortSignal.timeout(1) })).rejects.toThrow('timeout');
  permits.release();
  expect(permits.tryAcquire()).toBe(true);
});
