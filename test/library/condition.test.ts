import { expect, test } from 'vitest';
import { condition, mutex } from '../../src/library/index.ts';
import futex from '../../src/locks/futex.ts';
import { inWorker } from './in-worker.ts';

test('a thread and async calls wait for data under the mutex', async () => {
  const changed = condition(mutex());
  const stock = new Int32Array(new SharedArrayBuffer(4));
  const worker = inWorker({ changed, stock }, ({ changed, stock }, { open }) => {
    const mine = open(changed);
    const take = () => {
      mine.wait(() => stock[0] > 0);
      return stock[0]--;
    };
    return [mine.mutex.run(take), mine.mutex.run(take)];
  });
  const taken = [1, 2, 3].map(() =>
    changed.mutex.runAsync(async () => {
      await changed.waitAsync(() => stock[0] > 0);
      return stock[0]--;
    }),
  );
  for (let i = 0; i < 5; i++) {
    await changed.mutex.runAsync(() => stock[0]++);
    changed.notifyOne();
  }
  expect((await Promise.all([worker, ...taken])).flat()).toHaveLength(5);
  expect(stock[0]).toBe(0);
});

test('a section that ends before its waitAsync() leaves the mutex free', async () => {
  const changed = condition(mutex());
  const { mutex: lock } = changed;
  let isTrue = false;
  const waits: Promise<void>[] = [];
  const forget = () => void waits.push(changed.waitAsync(() => isTrue));
  lock.run(forget);
  await expect(waits[0]).rejects.toThrow('Await the call, inside runAsync()');
  await expect(lock.runAsync(forget)).rejects.toThrow('Await the call, inside runAsync()');
  isTrue = true;
  changed.notifyAll();
  for (const wait of waits) await expect(wait).rejects.toThrow('Await the call');
  expect(lock.isHeld).toBe(false);

  lock.lock(); // not a section: the caller unlocks
  const waited = changed.waitAsync(() => lock.isHeld && !isTrue);
  lock.run(() => {
    isTrue = false;
  });
  changed.notifyAll();
  await waited;
  expect(lock.isHeld).toBe(true);
  lock.unlock();
});

test('misuse is an error', async () => {
  const changed = condition(mutex());
  const { mutex: lock } = changed;
  expect(() => changed.wait(() => true)).toThrow('inside mutex.run()');
  await expect(changed.waitAsync(() => true)).rejects.toThrow('inside mutex.run()');
  expect(() => lock.run(() => (changed.wait as () => boolean)())).toThrow('needs a predicate function');
  expect(() => lock.run(() => changed.wait((async () => true) as never))).toThrow('async');
  expect(() => lock.run(() => changed.wait(() => false, -1))).toThrow('timeout');
  expect(lock.run(() => changed.wait(() => false, 1))).toBe(false);
  expect(() => condition(structuredClone(lock))).toThrow('open()');
  await expect(lock.runAsync(() => changed.waitAsync(() => false, { signal: AbortSignal.timeout(1) }))).rejects.toThrow(
    'timeout',
  );
  expect(lock.isHeld).toBe(false);
});

test('a condition whose mutex cannot be opened yet leaves no half-built handle', async () => {
  const changed = condition(mutex({ algorithm: { ...futex, name: 'mine' } }));
  const url = new URL('../../src/locks/futex.ts', import.meta.url).href;
  const outcome = await inWorker({ changed, url }, async ({ changed, url }, { open }) => {
    let message = '';
    try {
      open(changed);
    } catch (error) {
      ({ message } = error as Error);
    }
    const lock = open(changed.mutex, { ...(await import(url)).default, name: 'mine' });
    return [message, open(changed).mutex === lock];
  });
  expect(outcome).toEqual([expect.stringContaining("'mine'"), true]);
});
