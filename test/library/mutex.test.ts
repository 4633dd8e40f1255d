import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { ALGORITHMS } from '../../src/library/compiled.ts';
import { type Mutex, mutex } from '../../src/library/index.ts';
import { SEAT_WORDS } from '../../src/library/threads/seat-layout.ts';
import { findSeat, seatedThreads } from '../../src/library/threads/seats.ts';
import { inWorker } from './in-worker.ts';

const locks = ALGORITHMS.map(({ spec }) => spec)
  .filter((spec) => spec.kind === 'lock')
  .filter(({ sharedBy }) => sharedBy === 'many');

test('no section is lost, with any algorithm, in a thread that blocks and in async calls beside it', async () => {
  const shared = locks.map(({ name }) => ({ lock: mutex({ algorithm: name, threads: 2 }), name }));
  const sums = new Int32Array(new SharedArrayBuffer(4 * locks.length));
  const work = inWorker({ shared, sums }, ({ shared, sums }, { open }) => {
    for (const [at, { lock }] of shared.entries()) {
      const mine: Mutex = open(lock);
      for (let i = 0; i < 500; i++) mine.run(() => sums[at]++);
    }
  });
  for (const [at, { lock }] of shared.entries()) {
    if (locks[at].tryLock)
      await Promise.all(
        Array.from({ length: 5 }, () =>
          lock.runAsync(async () => {
            const seen = sums[at];
            await turn();
            sums[at] = seen + 1;
          }),
        ),
      );
    else for (let i = 0; i < 5; i++) lock.run(() => sums[at]++);
  }
  await work;
  expect(Object.fromEntries(locks.map(({ name }, at) => [name, sums[at]]))).toEqual(
    Object.fromEntries(locks.map(({ name }) => [name, 505])),
  );
});

test('async calls of one thread acquire in their order, and one that is aborted leaves the queue', async () => {
  const lock = mutex();
  const order: number[] = [];
  const abort = new AbortController();
  const calls = [0, 1, 2, 3].map((nth) =>
    lock.runAsync(
      async () => {
        expect(lock.tryLock()).toBe(false);
        await turn();
        order.push(nth);
      },
      nth === 2 ? { signal: abort.signal } : {},
    ),
  );
  abort.abort(new Error('mine'));
  await expect(calls[2]).rejects.toThrow('mine');
  await Promise.all(calls.toSpliced(2, 1));
  expect(order).toEqual([0, 1, 3]);
});

test('a worker that never leaves the mutex free for long lets an async call have it', async () => {
  const lock = mutex({ algorithm: 'ticket' });
  const state = new Int32Array(new SharedArrayBuffer(8)); // 1: begun; 1: stop
  const workers = [1, 2].map(() =>
    inWorker({ lock, state }, ({ lock, state }, { open }) => {
      const mine = open(lock);
      while (Atomics.load(state, 1) === 0) mine.run(() => Atomics.store(state, 0, 1));
    }),
  );
  while (Atomics.load(state, 0) === 0) await turn();
  await lock.runAsync(() => Atomics.store(state, 1, 1));
  await Promise.all(workers);
});

test('a thread that ends while it holds the mutex is reported, and a recoverable one can be repaired', async () => {
  const endHolding = (lock: Mutex): Promise<void> => inWorker(lock, (lock, { open }) => void open(lock).lock());
  await expect(endHolding(mutex())).rejects.toThrow("algorithm: 'recoverable'");
  const lock = mutex({ algorithm: 'recoverable' });
  await endHolding(lock);
  expect(() => lock.run(() => {})).toThrow('repair()');
  await expect(lock.lockAsync()).rejects.toThrow('repair()');
  let repairs = 0;
  for (let i = 0; i < 2; i++) lock.repair(() => void repairs++);
  expect(repairs).toBe(1);
  expect(lock.run(() => 7)).toBe(7);
});

test('a thread that ends gives up its place, even if its handle was collected before', async () => {
  const lock = mutex({ threads: 1 });
  const use = (): Promise<void> =>
    inWorker(lock, async (lock, { open }) => {
      (() => open(lock).run(() => {}))();
      await new Promise(setImmediate); // a WeakRef keeps its target until the event loop turns
      (await import('node:v8')).setFlagsFromString('--expose-gc');
      (await import('node:vm')).runInNewContext('gc')();
    });
  await use();
  await use();
  expect(lock.tryLock()).toBe(true);
});

test('misuse is an error', async () => {
  const lock = mutex({ threads: 1 });
  expect(() => lock.unlock()).toThrow('does not hold');
  lock.lock();
  expect(() => lock.lock()).toThrow('already holds the mutex');
  expect(() => lock.run(() => {})).toThrow('already holds the mutex');
  expect(() => lock.leave()).toThrow('run()');
  const errors = await inWorker(lock, (lock, { open }) => {
    const { unlock, tryLock } = open(lock);
    return [unlock, tryLock].map((call) => {
      try {
        return call.call(open(lock));
      } catch (error) {
        return String(error);
      }
    });
  });
  expect(errors).toMatchObject([/does not hold/, /thread limit of 1/].map((text) => expect.stringMatching(text)));
  lock.unlock();
  expect(() => lock.run((async () => {}) as () => never)).toThrow('runAsync()');
  expect(() =>
    lock.run(() => {
      throw new Error('mine');
    }),
  ).toThrow('mine');
  expect(lock.isHeld).toBe(false);
  expect(() => structuredClone(lock).lock()).toThrow(TypeError);
  expect(() => mutex({ algorithm: 'fast' })).toThrow("'fast'");
  expect(() => mutex({ algorithm: 'hmcs' }).tryLock()).toThrow('can only block');
  expect(() => mutex({ threads: 0 })).toThrow('threads');
});

test('the first threads record their holds on separate cache lines, and every seat can still be taken', () => {
  const lock = mutex({ threads: 12 });
  const [, seats] = lock.seats;
  const taken = Array.from({ length: 12 }, (_, other) => {
    lock.run(() => {});
    const seat = findSeat(seats);
    lock.leave();
    seats[SEAT_WORDS * seat] = 1000 + other; // as if another thread had it
    expect(seatedThreads(seats)).toHaveLength(other + 1);
    return seat;
  });
  expect(taken).toEqual([0, 8, 4, 2, 6, 10, 1, 3, 5, 7, 9, 11]);
  expect(() => lock.lock()).toThrow('mutex({ threads })');
});
