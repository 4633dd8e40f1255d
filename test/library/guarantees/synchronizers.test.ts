/** What docs/reference/api.md promises for locks and the other synchronizers, as far as one thread can show it. */
import { afterEach, describe, expect, test, vi } from 'vitest';
import { barrier, condition, counter, latch, mutex, once, semaphore } from '../../../src/library/index.ts';
import { arrive } from '../../../src/library/synchronizers/barrier-kernel.ts';
import { Latch } from '../../../src/library/synchronizers/latch.ts';
import { seatedThreads } from '../../../src/library/threads/seats.ts';
import { isPending, settle } from './pending.ts';

afterEach(() => void vi.restoreAllMocks());

describe('a guard', () => {
  test('releases its permit at the end of `using`, and only once', () => {
    const permits = semaphore(3);
    permits.guard();
    {
      using _guard = permits.guard();
    }
    expect(permits.available).toBe(2);
    const guard = permits.guard();
    guard.release();
    guard.release();
    expect(permits.available).toBe(2);
  });

  test('leaves a later acquisition alone after unlock() or release()', async () => {
    const [lock, permits] = [mutex(), semaphore(1)];
    const guards = [lock.guard(), await permits.acquireAsync()];
    lock.unlock();
    permits.release();
    lock.lock();
    permits.acquire();
    for (const guard of guards) guard.release();
    expect([lock.isHeld, permits.available]).toEqual([true, 0]);
    lock.unlock();
  });

  test('still releases its mutex after a wait at a condition', () => {
    const changed = condition(mutex());
    const guard = changed.mutex.guard();
    changed.wait(() => false, 0);
    guard.release();
    expect(changed.mutex.isHeld).toBe(false);
  });
});

describe('a condition', () => {
  test.for(['notifyAll', 'notifyOne'] as const)(
    'wakes its waiters at %s, which test their predicates',
    async (name) => {
      const changed = condition(mutex());
      let stock = 0;
      const waiting = changed.mutex.runAsync(() => changed.waitAsync(() => stock > 0));
      await settle();
      changed[name]();
      expect(await isPending(waiting)).toBe(true);
      stock = 1;
      changed[name]();
      expect(await isPending(waiting)).toBe(false);
    },
  );

  test('times out after its total time, however often it is notified', () => {
    const changed = condition(mutex());
    let sleeps = 0;
    const startSeconds = process.uptime();
    vi.spyOn(process, 'uptime').mockImplementation(() => startSeconds + 0.03 * sleeps);
    vi.spyOn(Atomics, 'wait').mockImplementation(() => {
      sleeps++;
      changed.notifyAll();
      return 'ok';
    });
    expect(changed.mutex.run(() => changed.wait(() => sleeps === 10, 100))).toBe(false);
    expect(sleeps).toBe(4);
  });
});

test('a latch wakes the waiters of all threads', async () => {
  const done = latch(1);
  // Each handle sleeps by itself, as that of another thread would.
  const waiting = Promise.all([done, new Latch({ ...done })].map((handle) => handle.waitAsync()));
  await settle();
  done.countDown();
  expect(await isPending(waiting)).toBe(false);
});

test('a latch counts several tasks at once, and rejects more than are left', async () => {
  const done = latch(3);
  const waiting = done.waitAsync();
  await settle();
  expect(() => done.countDown(4)).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_INVALID_STATE' }));
  done.countDown(3);
  expect(await isPending(waiting)).toBe(false);
});

test('a failed initialization is tried again, and leave() does not end a running one', async () => {
  const setup = once();
  const fail = (): void => {
    throw new Error('failed');
  };
  expect(() => setup.run(fail)).toThrow('failed');
  await expect(setup.runAsync(fail)).rejects.toThrow('failed');
  const { promise, resolve } = Promise.withResolvers<void>();
  const first = setup.runAsync(() => promise);
  setup.leave();
  const second = setup.runAsync(() => {});
  resolve();
  expect([await first, await second]).toEqual([true, false]);
});

test('an initialization does not run if another thread completes its own right after the first check', () => {
  const setup = once();
  const { load } = Atomics;
  const spy = vi.spyOn(Atomics, 'load').mockImplementation((words, at) => {
    spy.mockRestore();
    const value = load(words, at);
    setup.run(() => {});
    return value;
  });
  expect(setup.run(() => {})).toBe(false);
});

test('a counter keeps its sum after leave(), and takes a slot again', () => {
  const total = counter();
  total.add(5);
  total.leave();
  total.add(2);
  expect([total.value, seatedThreads(total.seats[1]).length]).toEqual([7, 1]);
});

describe('a barrier of two', () => {
  const arriveElsewhere = ({ control }: { control: Int32Array }) => arrive(control, new Int32Array(1), 2);

  test('withdraws an arrival at its abort, so that the other thread keeps waiting', async () => {
    const [step, abort] = [barrier(2), new AbortController()];
    const waiting = step.waitAsync({ signal: abort.signal });
    abort.abort();
    arriveElsewhere(step);
    await expect(waiting).rejects.toBe(abort.signal.reason);
    expect(step.wait(0)).toBe(true);
  });

  test('lets a call pass if the last thread has arrived before the abort', async () => {
    const [step, abort] = [barrier(2), new AbortController()];
    const waiting = step.waitAsync({ signal: abort.signal });
    await settle();
    arriveElsewhere(step);
    abort.abort();
    await expect(waiting).resolves.toBeUndefined();
  });

  test('keeps the arrival of a waiting thread that calls leave()', async () => {
    const [step, abort] = [barrier(2), new AbortController()];
    const waiting = step.waitAsync({ signal: abort.signal });
    await settle();
    step.leave();
    expect(await isPending(waiting)).toBe(true);
    abort.abort();
    await expect(waiting).rejects.toBe(abort.signal.reason);
  });
});
