/** What threads leave behind that are terminated, or exit, in the middle of something. */
import { once as event } from 'node:events';
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { channel, condition, type Mutex, mutex, once, ring } from '../../src/library/index.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { inWorker, start } from './in-worker.ts';

const soon = () => ({ signal: AbortSignal.timeout(TIMEOUT_MS) });

test('a thread that is terminated as unlock wakes it does not keep others waiting', async () => {
  const lock = mutex();
  lock.lock();
  const waits = (lock: Mutex) => start(lock, (lock, { open }) => open(lock).run(() => {}));
  const first = waits(lock);
  await sleep(200); // both sleep, this one first
  const second = waits(lock);
  await sleep(200);
  first.terminate();
  lock.unlock();
  await event(second, 'exit', soon());
  expect(lock.tryLock()).toBe(true);
});

test('a recoverable mutex is released even if the thread that started its holder has forgotten it', async () => {
  const begun = new Int32Array(new SharedArrayBuffer(4));
  const threads = (() => {
    const shared = { lock: mutex({ algorithm: 'recoverable' }), begun };
    const holder = start(shared, ({ lock, begun }, { open }) => {
      open(lock).lock();
      Atomics.store(begun, 0, 1);
      Atomics.wait(begun, 0, 1);
    });
    const waits = inWorker(shared, ({ lock, begun }, { open }) => {
      while (Atomics.load(begun, 0) === 0);
      open(lock).lock();
    });
    return { holder, waits };
  })();
  while (Atomics.load(begun, 0) === 0) await turn();
  setFlagsFromString('--expose-gc');
  for (let i = 0; i < 2; i++) {
    runInNewContext('gc')();
    await turn();
  }
  await threads.holder.terminate();
  await expect(threads.waits).rejects.toThrow('repair()');
});

test('a thread that awaits a condition learns that the data may be half changed', async () => {
  const changed = condition(mutex({ algorithm: 'recoverable' }));
  const waits = changed.mutex.runAsync(() => changed.waitAsync(() => false));
  const learns = expect(waits).rejects.toThrow('repair()');
  await inWorker(changed, (changed, { open }) => {
    const mine = open(changed);
    mine.mutex.lock();
    mine.notifyAll();
  });
  await learns;
});

test('a thread that exits with a mutex gives up all else that it had begun', async () => {
  const shared = { lock: mutex(), filled: once() };
  const exits = inWorker(shared, ({ lock, filled }, { open }) => {
    open(lock).lock();
    open(filled).run(() => process.exit());
  });
  await expect(exits).rejects.toThrow("algorithm: 'recoverable'");
  expect(await shared.filled.runAsync(() => {}, soon())).toBe(true);
});

test('an initialization whose thread is terminated is begun again', async () => {
  const filled = once();
  const begun = new Int32Array(new SharedArrayBuffer(4));
  const worker = start({ filled, begun }, ({ filled, begun }, { open }) => {
    open(filled).run(() => {
      Atomics.store(begun, 0, 1);
      Atomics.wait(begun, 0, 1);
    });
  });
  while (Atomics.load(begun, 0) === 0) await turn();
  expect(() => filled.run(() => {}, 1)).toThrow(expect.objectContaining({ name: 'TimeoutError' }));
  await worker.terminate();
  expect(filled.run(() => {})).toBe(true);
});

test.for([1, 2])('a message that was not finished hides no later ones: %i producers', async (producers) => {
  const jobs = channel<Uint8Array | string>({ capacity: 2 ** 25, producers });
  const bytes = new Uint8Array(8);
  structuredClone(bytes, { transfer: [bytes.buffer] });
  expect(() => jobs.send(bytes)).toThrow('detached');
  jobs.leave();
  for (let round = 0; round < 5; round++) {
    const worker = start(jobs, (jobs, { open }) => {
      for (const mine = open(jobs); ; ) mine.trySend(new Uint8Array(2 ** 21));
    });
    await jobs.receiveAsync();
    let hasEnded = false;
    const end = worker.terminate().then(() => {
      hasEnded = true;
    });
    for (; !hasEnded; await turn()) jobs.tryReceive();
    await end; // in the middle of a message
    while (jobs.size > 0) jobs.tryReceive();
    jobs.send('later');
    expect(jobs.tryReceive()).toBe('later');
    jobs.leave();
  }
});

test('items that were pushed before close arrive, even behind a batch that is not finished', async () => {
  const shared = { jobs: ring({ producers: 2, capacity: 2 ** 18 }), pushed: new Int32Array(new SharedArrayBuffer(4)) };
  const { jobs, pushed } = shared;
  const ones = start(shared, ({ jobs, pushed }, { open }) => {
    for (const mine = open(jobs); mine.push(1); ) pushed[0]++;
  });
  const zeros = start(shared, ({ jobs }, { open }) => {
    for (const mine = open(jobs), batch = new Int32Array(2 ** 16); ; ) mine.pushMany(batch);
  });
  const ended = [ones, zeros].map((worker) => event(worker, 'exit').catch(({ name }) => name));
  let sum = 0;
  while (pushed[0] === 0 || jobs.size <= 2 ** 16) sum += jobs.tryPop() ?? 0;
  jobs.close();
  for (const item of jobs) sum += item;
  expect(await Promise.all(ended)).toEqual(['Closed', 'Closed']);
  expect(sum - pushed[0]).toBeOneOf([0, 1]); // the last push was told that the ring is closed
});
