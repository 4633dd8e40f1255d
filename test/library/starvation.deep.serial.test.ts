/** No call starves, and none holds up the others. A test that fails here hangs. */
import { once as event } from 'node:events';
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { afterAll, describe, expect, onTestFinished, test } from 'vitest';
import {
  type AwaitOptions,
  latch,
  type Mutex,
  mutex,
  type RwLock,
  rwlock,
  type Semaphore,
  semaphore,
} from '../../src/library/index.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { inWorker, start } from './in-worker.ts';

type Lock = Mutex | Semaphore | RwLock;
type Method = 'run' | 'read' | 'write';

const run = (lock: Lock, method: Method, section: () => unknown) =>
  Reflect.get(lock, method).call(lock, section, TIMEOUT_MS);
const runAsync = (lock: Lock, method: Method, section: () => unknown, options?: AwaitOptions): Promise<unknown> =>
  Reflect.get(lock, `${method}Async`).call(lock, section, options);

/** How the others hold an object again and again, and how the call that must not starve takes it. */
const CONTESTS: [name: string, create: () => Lock, theirs: Method, mine: Method][] = [
  ['a writer among readers', rwlock, 'read', 'write'],
  ['a reader among writers', rwlock, 'write', 'read'],
  ['a writer among writers', rwlock, 'write', 'write'],
  ['a call of a mutex', mutex, 'run', 'run'],
  ['a call of a semaphore', () => semaphore(1), 'run', 'run'],
];

interface Order {
  readonly lock: Lock;
  readonly method: Method;
  /** `loop`: holds it for `ms` again and again. `busy`: makes an async call, and then does not return to its event loop. */
  readonly action: 'loop' | 'loop async' | 'busy';
  readonly ms: number;
  /** Sections so far; 1 to stop. */
  readonly state: Int32Array;
}

/** Two threads serve all tests. Each answers an order when it has stopped. */
const others = [0, 1].map(() =>
  start(undefined, (_, { open }) => {
    const port = process.getBuiltinModule('worker_threads').parentPort!;
    port.on('message', async ({ lock, method, action, ms, state }: Order) => {
      const call = (name: string, section: () => unknown) => Reflect.get(open(lock), name).call(open(lock), section);
      const begin = () => Atomics.add(state, 0, 1);
      if (action === 'busy') {
        const pending = call(`${method}Async`, () => {});
        await new Promise((resolve) => setTimeout(resolve, ms));
        begin();
        Atomics.wait(state, 1, 0);
        await pending;
      }
      while (Atomics.load(state, 1) === 0) {
        if (action === 'loop') call(method, () => begin() >= 0 && Atomics.wait(state, 1, 0, ms));
        else await call(`${method}Async`, () => begin() >= 0 && ms > 0 && new Promise((end) => setTimeout(end, ms)));
      }
      port.postMessage('stopped');
    });
  }),
);
await Promise.all(others.map((worker) => event(worker, 'message')));
afterAll(() => Promise.all(others.map((worker) => worker.terminate())));

/** Returns a function that resolves once the threads have begun a further section. */
function order(threads: number, what: Omit<Order, 'state'>): () => Promise<void> {
  const state = new Int32Array(new SharedArrayBuffer(8));
  const workers = others.slice(0, threads);
  for (const worker of workers) worker.postMessage({ ...what, state });
  onTestFinished(async () => {
    Atomics.store(state, 1, 1);
    Atomics.notify(state, 1);
    await Promise.all(workers.map((worker) => event(worker, 'message')));
  });
  return async () => {
    for (const before = Atomics.load(state, 0); Atomics.load(state, 0) === before; ) await sleep(1);
  };
}

const stayBusy = (ms: number) => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, ms);

describe.for(CONTESTS)('%s', ([, create, theirs, mine]) => {
  test.for([
    ['loop', 0],
    ['loop', 5],
    ['loop async', 0],
    ['loop async', 5],
  ] as const)('gets its turn, and gives it back, while two threads %s over sections of %i ms', async ([action, ms]) => {
    const lock = create();
    const nextSection = order(2, { lock, method: theirs, action, ms });
    let turns = 0;
    for (const call of [run, runAsync, run, runAsync]) {
      await nextSection();
      await call(lock, mine, () => turns++);
    }
    await nextSection();
    expect(turns).toBe(4);
  });

  test.for([0, 3])('gets its turn while calls of its own thread loop over sections of %i ms', async (ms) => {
    const lock = create();
    let isServed = false;
    const loops = [0, 1, 2].map(async (delayMs) => {
      await sleep(delayMs);
      while (!isServed) await runAsync(lock, theirs, () => ms > 0 && sleep(ms));
    });
    await sleep(5);
    await runAsync(lock, mine, () => {
      isServed = true;
    });
    await Promise.all(loops);
    expect(isServed).toBe(true);
  });

  test('gets its turn although its thread is mostly busy', async () => {
    const lock = create();
    await order(2, { lock, method: theirs, action: 'loop', ms: 2 })();
    let isServed = false;
    const served = runAsync(lock, mine, () => {
      isServed = true;
    });
    for (; !isServed; await turn()) stayBusy(30);
    await served;
  });

  test('holds up no other call while its thread is busy', async () => {
    const lock = create();
    // It waits long enough to reserve the object.
    await runAsync(lock, theirs, () => order(1, { lock, method: mine, action: 'busy', ms: 150 })());
    expect([run(lock, theirs, () => 1), await runAsync(lock, theirs, () => 2)]).toEqual([1, 2]);
  });

  test('holds up no other call after it was aborted', async () => {
    const lock = create();
    await runAsync(lock, theirs, () =>
      expect(runAsync(lock, mine, () => {}, { signal: AbortSignal.timeout(120) })).rejects.toThrow('timeout'),
    );
    await order(1, { lock, method: theirs, action: 'loop', ms: 1 })();
  });
});

test('a reservation outlasts its first lease for a thread that is busy for longer each time', async () => {
  const lock = mutex();
  await order(2, { lock, method: 'run', action: 'loop', ms: 2 })();
  let isServed = false;
  const served = lock.runAsync(() => {
    isServed = true;
  });
  for (; !isServed; await turn()) stayBusy(250);
  await served;
});

describe('a read that is nested in a read does not wait for a writer that waits for it', () => {
  const writers = {
    'of this thread': (lock: RwLock) => lock.writeAsync(() => {}),
    'of another thread': (lock: RwLock) => order(1, { lock, method: 'write', action: 'loop', ms: 1 })(),
  };

  test.for(Object.entries(writers))('a writer %s', async ([, write]) => {
    const [lock, unrelated] = [rwlock(), rwlock()];
    let written: Promise<unknown> | undefined;
    const innermost = async () => [lock.read(() => 1), await lock.readAsync(() => 2)];
    const reads = await lock.readAsync(async () => {
      written = write(lock);
      await sleep(20);
      return Promise.all([innermost(), lock.readAsync(innermost), unrelated.readAsync(innermost)]);
    });
    await written;
    expect(reads).toEqual(Array(3).fill([1, 2]));
  });

  test('even after the outermost read has ended', async () => {
    const lock = rwlock();
    const { inner } = await lock.readAsync(() => ({
      inner: lock.readAsync(() => sleep(20).then(() => lock.readAsync(() => 'read'))),
    }));
    expect(await Promise.all([inner, lock.writeAsync(() => 'written')])).toEqual(['read', 'written']);
  });
});

describe('a read that an earlier read waits for gets past a waiting writer', () => {
  test('from another thread, many times over', async () => {
    const lock = rwlock();
    let written: Promise<unknown> | undefined;
    const reads = await lock.readAsync(() => {
      written = lock.writeAsync(() => 'written');
      return inWorker(lock, (lock, { open }) => Array.from({ length: 100 }, () => open(lock).read(() => 1)).length);
    });
    expect([reads, await written]).toEqual([100, 'written']);
  });

  test('under a guard, with writers in two threads', async () => {
    const lock = rwlock();
    using guard = await lock.readGuardAsync();
    const written = order(2, { lock, method: 'write', action: 'loop', ms: 1 })();
    await sleep(50);
    expect(await lock.readAsync(() => 'read')).toBe('read');
    guard.release();
    await written;
  });
});

test('a writer gets its turn among overlapping reads that outlast its first reservation', async () => {
  const lock = rwlock();
  let isServed = false;
  const loops = [0, 170, 340].map(async (delayMs) => {
    await sleep(delayMs);
    while (!isServed) await lock.readAsync(() => sleep(500));
  });
  await sleep(400);
  isServed = await lock.writeAsync(() => true);
  await Promise.all(loops);
  expect(isServed).toBe(true);
});

test('an async writer gets its turn although its thread often blocks at another object', async () => {
  const [lock, never] = [rwlock(), latch(1)];
  await order(2, { lock, method: 'read', action: 'loop', ms: 20 })();
  let isServed = false;
  const served = lock.writeAsync(() => {
    isServed = true;
  });
  for (; !isServed; await turn()) never.wait(1);
  await served;
});
