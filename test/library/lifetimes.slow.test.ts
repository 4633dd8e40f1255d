/** What is released when a block or a thread ends. */
import { once as event } from 'node:events';
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import {
  barrier,
  channel,
  condition,
  counter,
  mutex,
  once,
  ring,
  rwlock,
  type Semaphore,
  semaphore,
} from '../../src/library/index.ts';
import { inWorker, start } from './in-worker.ts';

describe('using', () => {
  const [lock, permits, data] = [mutex(), semaphore(1), rwlock()];
  const isFree = {
    lock: () => !lock.isHeld,
    permits: () => permits.available === 1,
    data: () => {
      try {
        return data.write(() => true, 0);
      } catch {
        return false;
      }
    },
  };
  test.for([
    ['mutex.guard', () => lock.guard(), isFree.lock],
    ['mutex.lockAsync', () => lock.lockAsync(), isFree.lock],
    ['semaphore.guard', () => permits.guard(), isFree.permits],
    ['semaphore.acquireAsync', () => permits.acquireAsync(), isFree.permits],
    ['readGuard', () => data.readGuard(), isFree.data],
    ['readGuardAsync', () => data.readGuardAsync(), isFree.data],
    ['writeGuard', () => data.writeGuard(), isFree.data],
    ['writeGuardAsync', () => data.writeGuardAsync(), isFree.data],
  ] as const)('%s releases at the end of its block, even after a throw, and only once', async ([, acquire, isFree]) => {
    const throws = async () => {
      using _ = await acquire();
      throw new Error(`free: ${isFree()}`);
    };
    await expect(throws()).rejects.toThrow('free: false');
    expect(isFree()).toBe(true);
    const first = await acquire();
    first.release();
    {
      using _ = await acquire();
      first[Symbol.dispose]();
      expect(isFree()).toBe(false);
    }
    expect(isFree()).toBe(true);
  });

  test.for([
    ['mutex.guard', () => lock.guard(), () => lock.unlock(), isFree.lock],
    ['mutex.lockAsync', () => lock.lockAsync(), () => lock.unlock(), isFree.lock],
    ['semaphore.guard', () => permits.guard(), () => permits.release(), isFree.permits],
    ['semaphore.acquireAsync', () => permits.acquireAsync(), () => permits.release(), isFree.permits],
  ] as const)('after an early release, %s does not release for another task', async ([, acquire, release, isFree]) => {
    const stale = await acquire();
    release();
    {
      using _ = await acquire();
      stale.release();
      expect(isFree()).toBe(false);
    }
    expect(isFree()).toBe(true);
  });

  test('a guard holds its mutex again after a wait at a condition variable', async () => {
    const changed = condition(lock);
    {
      using _ = lock.guard();
      changed.wait(() => false, 1);
      let isChanged = false;
      const waiting = changed.waitAsync(() => isChanged);
      lock.guard().release();
      isChanged = true;
      changed.notifyAll();
      await waiting;
    }
    expect(lock.isHeld).toBe(false);
  });

  test("a handle gives up this thread's slots, closes nothing, and stays usable", async () => {
    const shared = {
      jobs: ring(),
      texts: channel(),
      lock: mutex({ threads: 1 }),
      count: counter({ threads: 1 }),
      step: barrier(1),
    };
    const useAll = (data: typeof shared, { open }: { open<T extends object>(data: T): T }) => {
      using stack = new DisposableStack();
      const all = open(data);
      for (const handle of Object.values(all)) stack.use(handle);
      all.jobs.push(1);
      all.texts.send(2);
      all.lock.run(() => all.count.add());
      all.step.wait();
      return [all.jobs.pop(), all.texts.receive(), all.count.value];
    };
    const here = () => useAll(shared, { open: (data) => data });
    expect([here(), await inWorker(shared, useAll), here()]).toEqual([1, 2, 3].map((count) => [1, 2, count]));
  });

  test('a handle does not give up an initialization that is still running', async () => {
    const filled = once();
    const { promise, resolve } = Promise.withResolvers<void>();
    const first = filled.runAsync(() => promise);
    filled[Symbol.dispose]();
    const second = filled.runAsync(() => {});
    resolve();
    expect([await first, await second]).toEqual([true, false]);
  });
});

describe('permits', () => {
  /** Resolves to a function that terminates the worker. */
  async function holder(permits: Semaphore, method: 'acquire' | 'guard') {
    const worker = start({ permits, method }, ({ permits, method }, { open }) => {
      open(permits)[method]();
      setInterval(() => {}, 1000);
    });
    await event(worker, 'message');
    return () => worker.terminate();
  }

  test.for(['acquire', 'guard'] as const)('the program may release what a dead worker took by %s()', async (method) => {
    const permits = semaphore(2);
    await (await holder(permits, method))();
    permits.release();
    expect(permits.available).toBe(2);
    expect(() => permits.release()).toThrow('No permit of 2 is in use');
  });

  test("releasing a dead worker's permit does not free one that is in use", async () => {
    const permits = semaphore(2);
    using _ = permits.guard();
    await (await holder(permits, 'acquire'))();
    permits.release();
    expect(permits.available).toBe(1);
  });

  test.for(['throw', 'exit'])('a permit from acquireAsync() is returned after a crash: %s', async (ending) => {
    const permits = semaphore(1);
    await inWorker({ permits, ending }, async ({ permits, ending }, { open }) => {
      await open(permits).acquireAsync();
      if (ending === 'exit') process.exit(1);
      throw new Error('a bug');
    }).catch(() => {});
    expect(await permits.runAsync(() => permits.available)).toBe(0);
  });

  test('a permit that another thread has released for a worker is not returned again when it dies', async () => {
    const permits = semaphore(1);
    const terminate = await holder(permits, 'acquire');
    permits.release();
    permits.acquire();
    await terminate();
    expect(permits.available).toBe(0);
  });

  test.for(['a message', 'a ring'])('a permit that may have gone with %s is not returned', async (way) => {
    const shared = { permits: semaphore(1), jobs: way === 'a ring' ? ring() : undefined };
    await inWorker(shared, (shared, { open }) => {
      const { permits, jobs } = open(shared);
      permits.acquire();
      if (jobs) jobs.push(1);
      else process.getBuiltinModule('worker_threads').parentPort!.postMessage('job');
      throw new Error('a bug');
    }).catch(() => {});
    await sleep(20);
    expect(shared.permits.available).toBe(0);
    shared.permits.release();
    expect(shared.permits.available).toBe(1);
  });

  /** A worker that has released a permit itself, and holds the next one. */
  async function habitualHolder(permits: Semaphore) {
    const worker = start(permits, (permits, { open }) => {
      const mine = open(permits);
      mine.acquire();
      mine.release();
      mine.acquire();
      setInterval(() => {}, 1000);
    });
    await event(worker, 'message');
    return worker;
  }

  test('the permit of a worker that releases its own is returned, and every later release returns one', async () => {
    const permits = semaphore(1);
    const worker = await habitualHolder(permits);
    await Promise.all([permits.acquireAsync(), worker.terminate()]);
    await inWorker(permits, (permits, { open }) => open(permits).release());
    expect(permits.available).toBe(1);
  });

  test("a supervisor that releases its dead worker's permit admits one waiter only", async () => {
    const permits = semaphore(1);
    const worker = await habitualHolder(permits);
    const waiter = permits.acquireAsync();
    await worker.terminate();
    permits.release();
    await waiter;
    await turn();
    expect(permits.available).toBe(0);
  });

  test('a supervisor may release that permit later, while another is in use', async () => {
    const permits = semaphore(2);
    const [living, dying] = [await habitualHolder(permits), await habitualHolder(permits)];
    await dying.terminate();
    await sleep(20);
    permits.release();
    expect(permits.available).toBe(1);
    await living.terminate();
  });

  test("after a crash, the parent's release for a new worker's job returns a permit", async () => {
    const permits = semaphore(1);
    await (await habitualHolder(permits)).terminate();
    await inWorker(permits, (permits, { open }) => open(permits).acquire());
    permits.release();
    expect(permits.available).toBe(1);
  });

  test('permits that serve as signals are not returned', async () => {
    const items = semaphore(0);
    items.release();
    await (await holder(items, 'acquire'))();
    expect(items.available).toBe(0);
  });

  test('a worker that finishes may leave its permit to another thread, also after an earlier one has crashed', async () => {
    const permits = semaphore(1);
    await (await holder(permits, 'guard'))();
    await inWorker(permits, (permits, { open }) => open(permits).acquire());
    expect(permits.available).toBe(0);
    permits.release();
    expect(permits.available).toBe(1);
  });
});
