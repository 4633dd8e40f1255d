/** No call waits for long while others take what it waits for, again and again. */
import { setImmediate as turn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { channel, rwlock, semaphore } from '../../src/library/index.ts';
import { start } from './in-worker.ts';

/** Far longer than a fair turn takes, and far shorter than these calls waited without one. */
const soon = () => ({ signal: AbortSignal.timeout(5000) });

test('async sections that follow each other closely let another thread have its turn', async () => {
  const permits = semaphore(1);
  const worker = start(permits, async (permits, { open }) => {
    const mine = open(permits);
    for (;;) await mine.runAsync(() => new Promise((resolve) => setTimeout(resolve, 20)));
  });
  while (permits.available > 0) await turn();
  for (let i = 0; i < 5; i++) {
    await permits.acquireAsync(soon());
    permits.release();
    while (permits.available > 0) await turn();
  }
  await worker.terminate();
});

test('async readers whose sections overlap let a writer have its turn', async () => {
  const lock = rwlock();
  const worker = start(lock, (lock, { open }) => {
    const mine = open(lock);
    const read = async (): Promise<void> => {
      for (;;) await mine.readAsync(() => new Promise((resolve) => setTimeout(resolve, 10)));
    };
    read();
    setTimeout(read, 5);
  });
  for (let i = 0; i < 5; i++) {
    await new Promise((resolve) => setTimeout(resolve, 50));
    await lock.writeAsync(() => {}, soon());
  }
  await worker.terminate();
});

test('short messages leave room for a long one', async () => {
  const texts = channel<string>({ producers: 2, capacity: 4096 });
  const worker = start(texts, (texts, { open }) => {
    for (const mine = open(texts); ; ) mine.send('short');
  });
  const long = 'x'.repeat(400);
  const sent = texts.sendAsync(long, soon());
  for await (const text of texts) {
    if (text === long) break;
    for (const until = performance.now() + 0.2; performance.now() < until; ); // slower than the sender
  }
  await sent;
  await worker.terminate();
});

test('a semaphore that is always free lets the event loop go on', async () => {
  const permits = semaphore(1);
  let hasFired = false;
  setTimeout(() => {
    hasFired = true;
  }, 1);
  for (const until = performance.now() + 5000; !hasFired && performance.now() < until; )
    await permits.runAsync(() => {});
  expect(hasFired).toBe(true);
});

test('a thread goes on if the one that was woken in its place is busy', async () => {
  const permits = semaphore(0);
  const state = new Int32Array(new SharedArrayBuffer(8)); // 1: the first waits, and is busy; 1: stop
  const busy = start({ permits, state }, ({ permits, state }, { open }) => {
    open(permits).acquireAsync();
    setTimeout(() => {
      Atomics.store(state, 0, 1);
      while (Atomics.load(state, 1) === 0);
    }, 50);
  });
  while (Atomics.load(state, 0) === 0) await turn();
  const acquired = permits.acquireAsync(soon());
  permits.release();
  await acquired;
  Atomics.store(state, 1, 1);
  await busy.terminate();
});
