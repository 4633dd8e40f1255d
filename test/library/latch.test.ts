import { expect, test } from 'vitest';
import { latch, ring } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

test('threads that block and async calls wait until all tasks are done', async () => {
  const done = latch(4);
  const results = new Int32Array(new SharedArrayBuffer(8));
  const worker = inWorker({ done, results }, ({ done, results }, { open }) => {
    const mine = open(done);
    const isOpenEarly = mine.wait(0);
    results[0] = 7; // plain: the latch orders it
    mine.countDown();
    return [isOpenEarly, mine.wait(), results[1]];
  });
  expect(done.wait(0)).toBe(false);
  const waits = [done.waitAsync(), done.waitAsync()];
  results[1] = 8; // plain: the latch orders it
  done.countDown(3);
  await Promise.all(waits);
  expect(results[0]).toBe(7);
  expect(await worker).toEqual([false, true, 8]);
});

test('a thread that waits finds the items that an algorithm has withheld until then', async () => {
  const popped = new Int32Array(new SharedArrayBuffer(4));
  const shared = { numbers: ring({ algorithm: 'spsc-batched' }), pushed: latch(1), popped };
  const worker = inWorker(shared, (shared, { open }) => {
    const { numbers, pushed, popped } = open(shared);
    for (const number of [1, 2, 3]) numbers.push(number);
    pushed.countDown();
    Atomics.wait(popped, 0, 0); // neither a handle nor the event loop, which would publish them
  });
  await shared.pushed.waitAsync();
  shared.numbers.close();
  expect([...shared.numbers]).toEqual([1, 2, 3]);
  Atomics.store(popped, 0, 1);
  Atomics.notify(popped, 0);
  await worker;
});

test('misuse is an error', async () => {
  const done = latch(1);
  await expect(done.waitAsync({ signal: AbortSignal.abort(new Error('mine')) })).rejects.toThrow('mine');
  done.countDown();
  expect(() => done.countDown()).toThrow('with a higher count');
  expect(() => latch(2).countDown(0)).toThrow('tasks');
  expect(done.wait()).toBe(true);
  expect(() => latch(-1)).toThrow('count');
  expect(() => latch(undefined as never)).toThrow('count');
  expect(() => structuredClone(done).countDown()).toThrow(TypeError);
});
