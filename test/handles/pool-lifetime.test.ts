/** Cancellation, closing and the lifetime of a pool's threads. */
import { execFile } from 'node:child_process';
import { getEventListeners } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { type Pool, type PoolOptions, pool } from '../../src/handles/pool/pool.ts';

const HELD = new URL('pool/held.mjs', import.meta.url);
const word = () => new Int32Array(new SharedArrayBuffer(4));

// No timer fires unless a test advances the clock: all else must work without one.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval'] }));
afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

function poolForTest(options: PoolOptions): Pool {
  const workers = pool(options);
  onTestFinished(() => workers.close({ force: true }));
  return workers;
}

/** An item that runs until it is released. */
function held(awaitsForever = false) {
  const item = { begun: word(), gate: word(), finished: word(), awaitsForever };
  return {
    item,
    begun: () => Atomics.waitAsync(item.begun, 0, 0).value, // pairs with the notify in held.mjs
    hasFinished: () => Atomics.load(item.finished, 0) === 1, // [relaxed] pairs with the addition in held.mjs
    release() {
      Atomics.store(item.gate, 0, 1); // [relaxed] pairs with the wait in held.mjs
      Atomics.notify(item.gate, 0);
    },
  };
}

/** Aborts a map while its item runs. */
async function abandon(workers: Pool, running = held()) {
  const abort = new AbortController();
  const map = workers.map([running.item], HELD, { signal: abort.signal });
  await running.begun();
  abort.abort();
  await expect(map).rejects.toBe(abort.signal.reason);
  return running;
}

const warnings = () => vi.spyOn(process, 'emitWarning').mockImplementation(() => {});

test('close() lets a pending map finish, however long it takes', async () => {
  const [workers, running] = [poolForTest({ threads: 1 }), held()];
  const map = workers.map([running.item, 1, 2], HELD);
  const closed = workers.close();
  await running.begun();
  await vi.advanceTimersByTimeAsync(1e9);
  running.release();
  await closed;
  expect(await map).toEqual(['finished', 1, 2]);
  expect(vi.getTimerCount()).toBe(0);
});

test.for([
  [undefined, 4999],
  [Number.POSITIVE_INFINITY, 1e10],
])('close() with a timeout of %s lets the item of an aborted map finish', async ([closeTimeoutMs, elapsedMs]) => {
  const workers = poolForTest({ threads: 1, closeTimeoutMs });
  const running = await abandon(workers);
  const closed = workers.close();
  await vi.advanceTimersByTimeAsync(elapsedMs!);
  running.release();
  await closed;
  expect(running.hasFinished()).toBe(true);
});

test.for([false, true])('close() terminates an item that never ends after the timeout (async: %s)', async (isAsync) => {
  const [workers, warn] = [poolForTest({ threads: 1 }), warnings()];
  await abandon(workers, held(isAsync));
  const closed = workers[Symbol.asyncDispose]();
  await vi.advanceTimersByTimeAsync(5000);
  await closed;
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.stringContaining('raise closeTimeoutMs'));
});

test('a forced close rejects running and queued maps, and ends an earlier close()', async () => {
  const [workers, running, warn] = [poolForTest({ threads: 1 }), held(), warnings()];
  const maps = Promise.allSettled([[running.item], [1], [2]].map((items) => workers.map(items, HELD)));
  await running.begun();
  await Promise.all([workers.close(), workers.close({ force: true })]);
  const reason = expect.objectContaining({ message: expect.stringContaining('closed with force') });
  expect(await maps).toEqual(Array(3).fill({ status: 'rejected', reason }));
  expect(warn).not.toHaveBeenCalled();
});

test('wrong options are errors that leave the pool open', async () => {
  const workers = poolForTest({ threads: 1 });
  await expect(workers.close(true as never)).rejects.toThrow('write close({ force: true })');
  await expect(workers.close({ force: 'no' as never })).rejects.toThrow("found 'no'");
  await expect(workers.map([1], HELD, { onProgress: 1 as never })).rejects.toThrow('onProgress to be a function');
  await expect(workers.map([1], HELD, { signal: new AbortController() as never })).rejects.toThrow('{ signal }');
  expect(() => pool({ closeTimeoutMs: -1 })).toThrow('Expected closeTimeoutMs to be a whole number');
  expect(await workers.map([1], HELD)).toEqual([1]);
});

test('a map that was queued behind an item that never ends is served once that item is aborted', async () => {
  const [workers, running, abort] = [poolForTest({ threads: 1 }), held(), new AbortController()];
  const aborted = workers.map([running.item], HELD, { signal: abort.signal }).catch(() => {});
  const queued = workers.map([1, 2, 3], HELD);
  await running.begun();
  abort.abort();
  await aborted;
  expect(await queued).toEqual([1, 2, 3]);
});

test('later maps have all their threads while items of aborted maps run', async () => {
  const workers = poolForTest({ threads: 2 });
  await abandon(workers);
  await abandon(workers, held(true));
  const both = [held(), held()];
  const map = workers.map([both[0].item, both[1].item], HELD);
  for (const one of both) await one.begun();
  for (const one of both) one.release();
  expect(await map).toEqual(['finished', 'finished']);
});

test('with all threads abandoned, maps wait, then are rejected, and are served again when one is free', async () => {
  const workers = poolForTest({ threads: 1 });
  const [first, second] = [await abandon(workers), await abandon(workers)];
  const waiting = workers.map([1], HELD);
  await vi.advanceTimersByTimeAsync(2999);
  first.release();
  expect(await waiting).toEqual([1]);

  await abandon(workers);
  const stalled = expect(workers.map([2], HELD)).rejects.toThrow('All 2 threads of the pool still run items');
  await vi.advanceTimersByTimeAsync(3000);
  await stalled;
  await expect(workers.map([3], HELD)).rejects.toThrow('All 2 threads');

  second.release();
  let results: unknown;
  while (!results) results = await workers.map([4], HELD).catch(() => setImmediate());
  expect(results).toEqual([4]);
});

test('a spare thread does not raise the number of items that run at a time', async () => {
  const workers = poolForTest({ threads: 1 });
  const [first, second] = [await abandon(workers), await abandon(workers)];
  first.release();
  second.release();
  const module = `data:text/javascript,export default async (running) => {
    const others = Atomics.add(running, 0, 1);
    await new Promise(setImmediate);
    Atomics.sub(running, 0, 1);
    return others;
  }`;
  expect(new Set(await workers.map(Array(500).fill(word()), module, { chunk: 1 }))).toEqual(new Set([0]));
});

test('no item starts after a failure, even before the pool has heard of it', async () => {
  const [workers, later, other] = [poolForTest({ threads: 1 }), held(), held()];
  later.release();
  other.release();
  const failed = workers.map([{ throws: 'no' }, later.item], HELD, { chunk: 1 }); // both are sent at once
  await expect(failed).rejects.toThrow('item 0 failed: no');
  await workers.map([other.item], HELD);
  await workers.close();
  expect([later.hasFinished(), other.hasFinished()]).toEqual([false, true]);
});

test('80,000 queued maps share one listener of their signal, and are all rejected by it', async () => {
  const [workers, running, abort] = [poolForTest({ threads: 1 }), held(), new AbortController()];
  const { signal } = abort;
  const maps = Array.from({ length: 80_000 }, () => workers.map([running.item], HELD, { signal }).catch((e) => e));
  expect(getEventListeners(signal, 'abort')).toHaveLength(1);
  abort.abort();
  expect(new Set(await Promise.all(maps))).toEqual(new Set([signal.reason]));
  expect(getEventListeners(signal, 'abort')).toHaveLength(0);
});

test('the threads of a dropped pool end, after its pending maps', async () => {
  const program = new URL('pool/dropped.mjs', import.meta.url).pathname;
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ['--expose-gc', program], { timeout: 50_000 });
  expect([stdout, stderr]).toEqual(['finished,2,3\n', '']);
});
