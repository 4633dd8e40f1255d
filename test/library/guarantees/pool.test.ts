/** What docs/reference/api.md promises for a pool's calls, options and lifetime. The slow tests cover more cases. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import type { Worker } from 'node:worker_threads';
import { afterAll, afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { type PoolOptions, pool, transfer } from '../../../src/library/index.ts';
import { settle } from './pending.ts';

const FUNCTIONS = new URL('pool-functions.ts', import.meta.url);

function createPool(options: PoolOptions) {
  const workers = pool(options);
  return { workers, calls: workers.module<typeof import('./pool-functions.ts')>(FUNCTIONS) };
}
type TestPool = ReturnType<typeof createPool>;

function poolForTest(options: PoolOptions): TestPool {
  const created = createPool(options);
  onTestFinished(() => created.workers.close({ force: true }));
  return created;
}

/** Starts a call that runs until it is released, and resolves once it has begun. */
async function hold({ calls }: TestPool, signal?: AbortSignal) {
  const words = new Int32Array(new SharedArrayBuffer(8));
  const result = calls.run('hold', words, { signal }).catch((error) => error);
  await Atomics.waitAsync(words, 0, 0).value; // pairs with the store and notify in hold()
  const release = (): void => {
    Atomics.store(words, 1, 1); // [relaxed] pairs with the wait in hold()
    Atomics.notify(words, 1);
  };
  return { result, release };
}

/** Leaves a thread in an aborted call that never ends. */
async function abandon(created: TestPool): Promise<void> {
  const abort = new AbortController();
  await hold(created, abort.signal);
  abort.abort();
  await settle();
}

describe('a pool of one thread', () => {
  const single = createPool({
    threads: 1,
    maxQueue: 8,
    workerData: 'data',
    env: { ...process.env, COLOUR: 'green' },
    execArgv: ['--no-deprecation'],
    resourceLimits: { stackSizeMb: 3 },
  });
  const { workers, calls } = single;
  afterAll(() => workers.close({ force: true }));

  test('passes its options to that thread', async () => {
    expect(await calls.run('settings')).toEqual(['data', 'green', ['--no-deprecation'], 3]);
  });

  test('runs waiting calls in order, one at a time, with the arguments that they had at the call', async () => {
    const { release } = await hold(single);
    const value = new Set<number>();
    const waiting = [calls.run('noteLater', value)];
    for (const item of [1, 2]) waiting.push(calls.run('note', value.add(item)));
    const broadcast = calls.broadcast('note', value.add(3), { replay: false });
    value.clear();
    release();
    await Promise.all([...waiting, broadcast]);
    expect(await calls.run('takeLog')).toEqual([[], [1], [1, 2], [1, 2, 3]].map((items) => new Set(items)));
  });

  test('never starts a waiting call that is aborted, and does not count it as pending', async () => {
    const { release } = await hold(single);
    const abort = new AbortController();
    const aborted = [1, 2, 3].map((item) => calls.run('note', item, { signal: abort.signal }));
    abort.abort();
    expect(workers.pending).toBe(1);
    release();
    await Promise.allSettled(aborted);
    expect(await calls.run('takeLog')).toEqual([]);
  });

  test('rejects the first call beyond threads + maxQueue without transferring its buffers, but no map', async () => {
    const accepted = Array.from({ length: 9 }, () => calls.run('thread'));
    const bytes = new ArrayBuffer(8);
    const [rejected, map] = [calls.run('note', transfer(bytes, [bytes])), calls.map('thread', [undefined])];
    await expect(rejected).rejects.toMatchObject({ name: 'QueueFullError' });
    expect(bytes.byteLength).toBe(8);
    await Promise.all([...accepted, map]);
  });

  test('copies the argument of a broadcast even if it is marked, and rejects the broadcast with its error', async () => {
    const bytes = new ArrayBuffer(8);
    await expect(calls.broadcast('fail', transfer(bytes, [bytes]), { replay: false })).rejects.toThrow('failed');
    expect(bytes.byteLength).toBe(8);
  });

  test('copies a typed array of items at the call, and rejects a result that `into` cannot hold', async () => {
    const items = Int8Array.of(1, 2, 3, 4);
    const map = calls.map('note', items, { chunk: 1 });
    items.fill(0);
    await map;
    expect(await calls.run('takeLog')).toEqual([1, 2, 3, 4]);
    const logs = workers.module(FUNCTIONS).map('takeLog', items, { into: items });
    await expect(logs).rejects.toMatchObject({ cause: { code: 'ERR_CROSSCORE_INVALID_ARGUMENT' } });
  });

  test('copies plain items, other items and unshared numbers at the call', async () => {
    const [plain, other, numbers] = [{ stocks: [1] }, { stocks: new Set([1]) }, Int8Array.of(1, 1)];
    const { release } = await hold(single);
    const maps = [
      calls.map('note', [plain, 0, other, plain]),
      workers.map(numbers, 'data:text/javascript,export default (n) => n', { into: new Int8Array(2) }),
    ];
    plain.stocks[0] = 2;
    other.stocks.add(2);
    numbers.fill(2);
    release();
    expect((await Promise.all(maps))[1]).toEqual(Int8Array.of(1, 1));
    expect(await calls.run('takeLog')).toEqual([{ stocks: [1] }, 0, { stocks: new Set([1]) }, { stocks: [1] }]);
  });

  test('lets concurrent maps take turns, in chunks of the given length', async () => {
    const { release } = await hold(single);
    const maps = ['aaaaaaaa', 'bbbb'].map((items) => calls.map('note', items, { chunk: 2 }));
    release();
    await Promise.all(maps);
    expect((await calls.run('takeLog')).join('')).toMatch(/^(aa){1,2}bbaabb(aa){1,2}$/);
  });
});

describe('with fake timers', () => {
  let started = 0;
  let newest: Worker;
  const countStart = (message: unknown): void => {
    started++;
    newest = (message as { worker: Worker }).worker;
  };
  beforeEach(() => {
    started = 0;
    subscribe('worker_threads', countStart);
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  });
  afterEach(() => {
    unsubscribe('worker_threads', countStart);
    vi.useRealTimers();
    vi.restoreAllMocks();
  });

  test('a broadcast starts all threads, and a call does not stay behind a running one', async () => {
    const created = poolForTest({ threads: 2 });
    expect(new Set(await created.calls.broadcast('thread', undefined, { replay: false })).size).toBe(2);
    const [, second] = [await hold(created), await hold(created)];
    const waiting = Promise.all([created.calls.run('thread'), created.calls.run('thread')]);
    second.release();
    expect(new Set(await waiting).size).toBe(1);
  });

  test('a new thread replays the broadcasts that ask for it, and takes the calls of one that has ended', async () => {
    const { calls } = poolForTest({ threads: 1, idleTimeoutMs: 1000 });
    await calls.broadcast('note', 'once', { replay: false });
    await calls.broadcast('note', 'always', { replay: true });
    const [exit, log] = [calls.run('exit'), calls.run('takeLog')];
    await expect(exit).rejects.toMatchObject({ code: 'ERR_CROSSCORE_THREAD_ENDED' });
    expect(await log).toEqual(['always']);

    vi.advanceTimersByTime(999);
    expect(await calls.run('takeLog')).toEqual([]);

    // The thread ends when it is idle, and its successor fails to repeat this broadcast.
    await calls.broadcast('failAgain', new Int32Array(new SharedArrayBuffer(4)), { replay: true });
    vi.advanceTimersByTime(1000);
    await once(newest, 'exit');
    await expect(calls.run('takeLog')).rejects.toMatchObject({ code: 'ERR_CROSSCORE_THREAD_START_FAILED' });
  });

  test('stuck threads are replaced after 3 s and then 6 s, and terminated 5 s after close()', async () => {
    const created = poolForTest({ threads: 1 });
    for (const delayMs of [3000, 6000]) {
      await abandon(created);
      const before = started;
      const waiting = created.calls.run('thread');
      vi.advanceTimersByTime(delayMs - 1);
      expect(started).toBe(before);
      vi.advanceTimersByTime(1);
      expect(started).toBe(before + 1);
      await waiting;
    }
    const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
    const closed = created.workers.close();
    vi.advanceTimersByTime(4999);
    expect(warn).not.toHaveBeenCalled();
    vi.advanceTimersByTime(1);
    expect(warn).toHaveBeenCalledOnce();
    await closed;
  });

  test.for([
    ['all', 2],
    ['any', 3],
  ] as const)("with replaceWhen: '%s', one stuck thread of two makes %i in all", async ([replaceWhen, threads]) => {
    const created = poolForTest({ threads: 2, replaceAfterMs: 1000, replaceWhen });
    const [running] = await Promise.all([hold(created), abandon(created)]);
    const waiting = Promise.allSettled([1, 2, 3].map(() => created.calls.run('thread')));
    vi.advanceTimersByTime(1000);
    expect(started).toBe(threads);

    void created.workers.close({ force: true });
    expect(await running.result).toMatchObject({ code: 'ERR_CROSSCORE_CLOSED' });
    await waiting;
  });

  test('close() finishes the pending calls, and their timers', async () => {
    const { workers, calls } = poolForTest({ threads: 1 });
    const word = new Int32Array(new SharedArrayBuffer(4));
    const pending = Promise.all([calls.run('thread'), calls.run('thread'), calls.run('setLater', word)]);
    const closed = workers.close();
    vi.advanceTimersByTime(60_000);
    await Promise.all([pending, closed]);
    expect(Atomics.load(word, 0)).toBe(1); // [relaxed] pairs with the store in setLater()
  });
});
