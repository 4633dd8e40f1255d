import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { rwlock } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';

test('no thread reads while another writes, in threads that block and in async calls', async () => {
  const lock = rwlock();
  const data = new Int32Array(new SharedArrayBuffer(8)); // equal outside of writes
  const worker = inWorker({ lock, data }, ({ lock, data }, { open }) => {
    const mine = open(lock);
    let torn = 0;
    for (let i = 0; i < 2000; i++) {
      if (mine.read(() => data[0] !== data[1])) torn++;
      mine.write(() => {
        data[0]++;
        data[1]++;
      });
    }
    return torn;
  });
  const writes = Array.from({ length: 20 }, () =>
    lock.writeAsync(async () => {
      data[0]++;
      await turn();
      data[1]++;
    }),
  );
  const reads = Array.from({ length: 20 }, () => lock.readAsync(() => expect(data[0]).toBe(data[1])));
  await Promise.all([...writes, ...reads]);
  expect(await worker).toBe(0);
  expect([...data]).toEqual([2020, 2020]);
});

test('readers share the lock, and those that never leave it free for long let a writer have it', async () => {
  const lock = rwlock();
  const state = new Int32Array(new SharedArrayBuffer(8)); // readers inside; 1: stop
  const workers = [1, 2].map(() =>
    inWorker({ lock, state }, ({ lock, state }, { open }) => {
      const mine = open(lock);
      const read = (): void => {
        Atomics.add(state, 0, 1);
        // Each waits for the other: they would not end if readers excluded each other.
        for (let i = 0; i < 1e4 && Atomics.load(state, 0) < 2; i++);
        Atomics.sub(state, 0, 1);
      };
      while (Atomics.load(state, 1) === 0) mine.read(read);
    }),
  );
  await lock.readAsync(async () => {
    while (Atomics.load(state, 0) < 2) await turn();
  });
  await lock.writeAsync(() => {
    expect(state[0]).toBe(0);
    Atomics.store(state, 1, 1);
  });
  await Promise.all(workers);
});

test('misuse is an error', async () => {
  const lock = rwlock();
  expect(lock.read(() => lock.read(() => 7))).toBe(7);
  expect(() => lock.read(() => lock.write(() => {}))).toThrow('a blocking write would deadlock');
  expect(() => lock.write(() => lock.read(() => {}))).toThrow('a blocking read would deadlock');
  expect(() => lock.write((async () => {}) as () => never)).toThrow('writeAsync()');
  const writeInTime = (): Promise<void> => inWorker(lock, (lock, { open }) => open(lock).write(() => {}, 1));
  await lock.readAsync(async () => {
    expect(() => lock.write(() => {})).toThrow('a blocking write would deadlock');
    await expect(writeInTime()).rejects.toThrow('timed out after 1 ms');
    await expect(lock.writeAsync(() => {}, { signal: AbortSignal.timeout(1) })).rejects.toThrow('timeout');
  });
  expect(lock.write(() => 8)).toBe(8);
});
