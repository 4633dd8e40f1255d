/** Cancellation, closing and the lifetime of a pool's threads. */
import { execFile } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { getEventListeners, once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { type Pool, type PoolOptions, pool } from '../../src/library/pool/pool.ts';
import { TIMEOUT_MS } from '../timeout.ts';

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
  const reason = expect.objectContaining({
    code: 'ERR_CROSSCORE_CLOSED',
    message: expect.stringContaining('closed with force'),
  });
  expect(await maps).toEqual(Array(3).fill({ status: 'rejected', reason }));
  expect(warn).not.toHaveBeenCalled();
});

test('wrong options are errors that leave the pool open', async () => {
  const workers = poolForTest({ threads: 1 });
  await expect(workers.close(true as never)).rejects.toThrow('write close({ force: true })');
  await expect(workers.close({ force: 'no' as never })).rejects.toThrow("found 'no'");
  await expect(workers.map([1], HELD, { onProgress: 1 as never })).rejects.toThrow('onProgress to be a function');
  await expect(workers.map([1], HELD, { signal: new AbortController() as never })).rejects.toThrow('{ signal }');
  await expect(workers.close({ froce: true } as never)).rejects.toThrow('found froce');
  expect(() => pool({ closeTimeoutMs: -1 })).toThrow('Expected closeTimeoutMs to be a whole number');
  expect(await workers.map([1], HELD)).toEqual([1]);
});

const THREAD = 'data:text/javascript,import { threadId } from "node:worker_threads"; export default () => threadId';
const threadOf = (workers: Pool) => workers.run<number>(0, THREAD);

/** The threads that start during the test. */
function startedThreads(): Worker[] {
  const started: Worker[] = [];
  const onStart = (worker: unknown) => void started.push((worker as { worker: Worker }).worker);
  subscribe('worker_threads', onStart);
  onTestFinished(() => void unsubscribe('worker_threads', onStart));
  return started;
}

test.for([
  [undefined, 2999],
  [Number.POSITIVE_INFINITY, 1e10],
])('with replaceAfterMs %s, work waits for the thread of an abandoned item', async ([replaceAfterMs, elapsedMs]) => {
  const workers = poolForTest({ threads: 1, replaceAfterMs });
  const first = await threadOf(workers);
  const running = await abandon(workers);
  const later = Promise.all([
    threadOf(workers),
    workers.map([0], THREAD),
    workers.broadcast(0, THREAD, { replay: false }),
  ]);
  await vi.advanceTimersByTimeAsync(elapsedMs!);
  running.release();
  expect((await later).flat()).toEqual([first, first, first]);
});

test("with replaceWhen: 'any', work gets all its threads although only some are stuck", async () => {
  const [workers, started] = [poolForTest({ threads: 3, replaceAfterMs: 1, replaceWhen: 'any' }), startedThreads()];
  await abandon(workers);
  await abandon(workers);
  await vi.advanceTimersByTimeAsync(1e6);
  expect(started).toHaveLength(2);
  await Promise.all([0, 1, 2].map(() => threadOf(workers)));
  expect(started).toHaveLength(5);
  expect(() => poolForTest({ replaceWhen: 'some' as never })).toThrow("'all' or 'any'");
});

test('no thread is replaced while no work waits, or while another one can take it', async () => {
  const [workers, started] = [poolForTest({ threads: 2 }), startedThreads()];
  await abandon(workers);
  await abandon(workers);
  await vi.advanceTimersByTimeAsync(1e6);
  expect(started).toHaveLength(2);

  const [other, pending] = [poolForTest({ threads: 2 }), held()];
  await abandon(other);
  const maps = Promise.all([other.map([pending.item], HELD), other.map([1, 2, 3], HELD)]);
  await vi.advanceTimersByTimeAsync(1e6);
  pending.release();
  expect([await maps, started.length]).toEqual([[['finished'], [1, 2, 3]], 4]);
});

test('a map that was queued behind an item that never ends is served after that item is aborted', async () => {
  const [workers, running, abort] = [poolForTest({ threads: 1 }), held(), new AbortController()];
  const aborted = workers.map([running.item], HELD, { signal: abort.signal }).catch(() => {});
  const queued = workers.map([1, 2, 3], HELD);
  await running.begun();
  abort.abort();
  await aborted;
  await vi.advanceTimersByTimeAsync(3000);
  expect(await queued).toEqual([1, 2, 3]);
});

test('no call is sent behind an aborted one whose predecessors have unread replies', async () => {
  const [workers, running, abort] = [poolForTest({ threads: 1 }), held(), new AbortController()];
  const blocked = `data:text/javascript,export default () => { Atomics.notify(globalThis.begun.fill(1), 0); for (;;); }`;
  await workers.run(running.item.begun, 'data:text/javascript,export default (word) => { globalThis.begun = word }');
  await Promise.all(Array.from({ length: 2000 }, (_, i) => workers.run(i, HELD))); // so that it takes many at once
  const before = workers.run(2, HELD);
  const aborted = workers.run(0, blocked, { signal: abort.signal }).catch(() => {});
  Atomics.wait(running.item.begun, 0, 0, TIMEOUT_MS); // pairs with the notify above; blocks, so that no reply is read
  abort.abort();
  const later = workers.run(3, HELD);
  await Promise.all([before, aborted]);
  await vi.advanceTimersByTimeAsync(3000);
  expect(await later).toBe(3);
});

test('once all threads are stuck, all are replaced', async () => {
  const workers = poolForTest({ threads: 2 });
  await abandon(workers);
  await abandon(workers, held(true));
  await vi.advanceTimersByTimeAsync(3000);
  const both = [held(), held()];
  const map = workers.map([both[0].item, both[1].item], HELD);
  for (const one of both) await one.begun();
  for (const one of both) one.release();
  expect(await map).toEqual(['finished', 'finished']);
});

test('a broadcast replaces the one stuck thread that it waits for', async () => {
  const workers = poolForTest({ threads: 2 });
  const before = await workers.broadcast<number>(0, THREAD, { replay: false });
  await abandon(workers);
  const after = workers.broadcast<number>(0, THREAD, { replay: false });
  await vi.advanceTimersByTimeAsync(3000);
  expect((await after).map((id) => before.includes(id)).sort()).toEqual([false, true]);
});

test('endless items never wedge the pool or fail other work, and each replacement takes twice as long', async () => {
  const [workers, started] = [poolForTest({ threads: 1 }), startedThreads()];
  for (const [round, delayMs] of [3000, 6000, 12_000].entries()) {
    await abandon(workers, held(true));
    const bystander = workers.map([round], HELD);
    await vi.advanceTimersByTimeAsync(delayMs - 1);
    expect(started).toHaveLength(round + 1);
    await vi.advanceTimersByTimeAsync(1);
    expect(await bystander).toEqual([round]);
  }
});

test('a replaced thread finishes its item and exits, and takes no more work', async () => {
  const [workers, started] = [poolForTest({ threads: 1 }), startedThreads()];
  const running = await abandon(workers);
  await vi.advanceTimersByTimeAsync(3000);
  const replacement = await threadOf(workers);
  const exited = once(started[0], 'exit');
  running.release();
  expect([await exited, running.hasFinished(), await threadOf(workers)]).toEqual([[0], true, replacement]);
});

test('a thread ends after idleTimeoutMs without a task, and by default never', async () => {
  const [timed, kept, started] = [poolForTest({ threads: 1, idleTimeoutMs: 100 }), poolForTest({}), startedThreads()];
  const ids = [await threadOf(timed), await threadOf(kept)];
  await vi.advanceTimersByTimeAsync(99);
  const running = held();
  const map = timed.map([running.item], HELD);
  await vi.advanceTimersByTimeAsync(1e6);
  running.release();
  await map;
  await vi.advanceTimersByTimeAsync(99);
  expect(await threadOf(timed)).toBe(ids[0]);

  vi.advanceTimersByTime(100);
  await once(started[0], 'exit');
  expect([await threadOf(timed), await threadOf(kept)]).toEqual([started[2].threadId, ids[1]]);
});

test('after an idle timeout, each call starts one thread, which replays broadcasts first', async () => {
  const [workers, started] = [poolForTest({ threads: 3, idleTimeoutMs: 100 }), startedThreads()];
  const log = 'data:text/javascript,const all = []; export default (entry) => all.push(entry) && all';
  await workers.broadcast('set-up', log, { replay: true });
  const exits = started.map((worker) => once(worker, 'exit'));
  await vi.advanceTimersByTimeAsync(100);
  await Promise.all(exits);
  const first = workers.run('first', log);
  expect(started).toHaveLength(4);
  const second = workers.run(0, THREAD);
  expect(started).toHaveLength(5);
  expect(await first).toEqual(['set-up', 'first']);
  await second;
});

test('a broadcast reaches as many threads as the pool may have, also while they time out', async () => {
  const workers = poolForTest({ threads: 2, idleTimeoutMs: 100 });
  const before = await workers.broadcast(0, THREAD, { replay: false });
  vi.advanceTimersByTime(100);
  expect(new Set(await workers.broadcast(0, THREAD, { replay: false }))).toEqual(new Set(before));
});

test.for(['SIGTERM', 0, null, new Event('abort')])('close() may be a listener that is passed %s', async (argument) => {
  const workers = poolForTest({ threads: 1 });
  await workers.close(argument as never);
  await expect(workers.run(1, HELD)).rejects.toHaveProperty('code', 'ERR_CROSSCORE_CLOSED');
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
  const program = fileURLToPath(new URL('pool/dropped.mjs', import.meta.url));
  const { stdout, stderr } = await promisify(execFile)(process.execPath, ['--expose-gc', program], { timeout: 50_000 });
  expect([stdout, stderr]).toEqual(['finished,2,3\n', '']);
});
