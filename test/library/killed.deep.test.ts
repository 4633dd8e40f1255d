/** A thread is terminated at a random point of a tight loop. Afterwards the object works, or it reports an error. */
import { once as event } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { ALGORITHMS } from '../../src/library/compiled.ts';
import { barrier, type Channel, channel, mutex, type Ring, ring, rwlock, semaphore } from '../../src/library/index.ts';
import { inProcess } from './in-process.ts';
import { start } from './in-worker.ts';

/** A fault in one line of a call shows in about one kill of ten. */
const KILLS = 30;
const REPORTED = /items may be lost|left while it held a mutex|held the write lock/;

const LOCKS = ALGORITHMS.filter(({ spec, kernel }) => spec.kind === 'lock' && kernel).map(({ spec }) => spec.name);

interface Loop<H> {
  create(): H;
  /** The methods that the thread calls in turn, each with an item or a section. */
  readonly methods: readonly string[];
  verify(handle: H): unknown;
}

const loop = <H extends object>(create: () => H, methods: string[], verify: (handle: H) => unknown): Loop<object> => ({
  create,
  methods,
  verify,
});

function verifyQueue(queue: Ring | Channel): void {
  const take = () => ('send' in queue ? queue.receive(0) : queue.pop(0));
  while (take() !== undefined);
  for (let item = 0; item < 100; item++)
    expect(['send' in queue ? queue.send(item, 0) : queue.push(item, 0), take()]).toEqual([true, item]);
}

const ringLoop = (algorithm: string, producers: number) =>
  loop(() => ring({ algorithm, producers, capacity: 8 }), ['tryPush', 'tryPop'], verifyQueue);

const LOOPS: Record<string, Loop<object>> = {
  'spsc-cached': ringLoop('spsc-cached', 1),
  'spsc-fastforward': ringLoop('spsc-fastforward', 1),
  'mpmc-vyukov': ringLoop('mpmc-vyukov', 2),
  'typed ring': loop(
    () => ring({ type: Float64Array, producers: 2, consumers: 2, capacity: 8 }) as unknown as Ring,
    ['tryPush', 'tryPop'],
    (queue) => {
      expect(queue.closed).toBe(false);
      verifyQueue(queue);
    },
  ),
  channel: loop(() => channel({ producers: 2, capacity: 256 }), ['trySend', 'tryReceive'], verifyQueue),
  mutex: loop(mutex, ['run'], (lock) => lock.run(() => {})),
  semaphore: loop(
    () => semaphore(2),
    ['run'],
    (permits) => expect(permits.available).toBe(2),
  ),
  reader: loop(rwlock, ['read'], (lock) => lock.write(() => {}, 0)),
  writer: loop(rwlock, ['write'], (lock) => lock.write(() => {}, 0)),
  barrier: loop(
    () => barrier(1),
    ['wait'],
    (step) => expect(step.wait(0)).toBe(true),
  ),
};

describe.for(['compiled', 'JavaScript'])('%s', (form) => {
  test.for(Object.entries(LOOPS))('%s', async ([, { create, methods, verify }]) => {
    for (let kill = 0; kill < KILLS; kill++) {
      const handle = create();
      // Without its WebAssembly memory, a handle runs the algorithm in JavaScript.
      const data = form === 'compiled' ? handle : { ...handle, memory: undefined };
      const worker = start({ data, methods }, ({ data, methods }, { open }) => {
        const mine = open(data);
        const calls = methods.map((name) => Reflect.get(mine, name).bind(mine, /^try|^wait/.test(name) ? 1 : () => {}));
        for (const call of calls) call();
        setImmediate(() => {
          for (;;) for (const call of calls) call();
        });
      });
      await event(worker, 'message');
      await sleep(1 + (kill % 3) * 5); // before and after V8 has optimized the loop
      await worker.terminate();
      try {
        verify(handle);
      } catch (error) {
        if (!REPORTED.test((error as Error).message)) throw error;
      }
    }
  });
});

test('a channel survives a thread that is terminated while V8 optimizes its kernel', { timeout: 300_000 }, () =>
  inProcess(new URL('killed-at-tier-up.ts', import.meta.url), 'killAtTierUp', [100], 300_000),
);

test.for([...LOCKS, 'semaphore'])('%s loses nothing to a termination while V8 optimizes its kernel', (algorithm) =>
  inProcess(new URL('killed-at-tier-up.ts', import.meta.url), 'killHolderAtTierUp', [algorithm, KILLS]),
);

test.for(['read', 'write'])('a rwlock loses nothing to a termination while V8 optimizes its %s', (method) =>
  inProcess(new URL('killed-at-tier-up.ts', import.meta.url), 'killInRwLockAtTierUp', [method, KILLS]),
);

test.for([1, 2])('barrier(%i) keeps no arrival of a thread that is terminated while V8 optimizes it', (threads) =>
  inProcess(new URL('killed-at-tier-up.ts', import.meta.url), 'killAtBarrierAtTierUp', [threads, KILLS]),
);

test('a thread that calls process.exit() with a mutex ends, even if it catches the error', async () => {
  const lock = mutex();
  const worker = start(lock, (lock, { open }) => {
    open(lock).lock();
    setInterval(() => {}, 1000);
    try {
      process.exit();
    } catch {}
  });
  expect(await new Promise((resolve) => worker.on('error', () => {}).on('exit', resolve))).toBe(1);
  expect(() => lock.lock()).toThrow(REPORTED);
});
