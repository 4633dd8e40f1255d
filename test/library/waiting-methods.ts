/** Every method that waits, with an object on which it has to: the table of contract.test.ts. */
import {
  type AwaitOptions,
  barrier,
  channel,
  condition,
  latch,
  mutex,
  once,
  type Ring,
  ring,
  rwlock,
  semaphore,
} from '../../src/library/index.ts';

/** Calls that wait for the same thing. Each releases any lock that it gets, and its result is `true` if it has proceeded. */
export interface Situation<H extends object = object> {
  create(): H;
  /** Makes calls wait, and returns the function that lets one proceed. It runs in another thread, without its closure. */
  obstruct(handle: H): () => unknown;
  /** After that function: whether no call has taken or added anything. It may use up the object. */
  isUntouched(handle: H): boolean;
  /** By name. Each is `false` or throws a TimeoutError after its timeout. */
  blocking: Record<string, (handle: H, timeoutMs?: number) => boolean>;
  async: Record<string, (handle: H, options?: AwaitOptions) => Promise<boolean>>;
  /** Each yields 7 first. */
  iterators?: Record<string, (handle: H, options?: AwaitOptions) => AsyncIterator<unknown>>;
}

const situation = <H extends object>(create: () => H, rest: Omit<Situation<H>, 'create'>) =>
  ({ create, ...rest }) as unknown as Situation;

function released(held: { release(): void }): true {
  held.release();
  return true;
}

const yes = (): boolean => true;
const is7 = (value: unknown): boolean => Number(value) === 7;

const RINGS = {
  'spsc-cached': () => ring({ capacity: 2 }),
  'mpmc-vyukov': () => ring({ capacity: 2, producers: 2, consumers: 2 }),
  typed: () => ring({ type: Int32Array, capacity: 2 }) as unknown as Ring,
  'typed and shared': () => ring({ type: Int32Array, capacity: 2, producers: 2, consumers: 2 }) as unknown as Ring,
};

const rings = Object.entries(RINGS).flatMap(([name, create]) => [
  [
    `empty ring, ${name}`,
    situation(create, {
      obstruct: (jobs) => () => jobs.push(7),
      isUntouched: (jobs) => jobs.tryPop() === 7 && jobs.size === 0,
      blocking: {
        pop: (jobs, ms) => jobs.pop(ms) === 7,
        popMany: (jobs, ms) => jobs.popMany(new Int32Array(4), ms) === 1,
      },
      async: {
        popAsync: (jobs, options) => jobs.popAsync(options).then(is7),
        popManyAsync: async (jobs, options) => (await jobs.popManyAsync(new Int32Array(4), options)) === 1,
      },
      iterators: {
        values: (jobs, options) => jobs.values(options),
        batches: (jobs, options) => jobs.batches(4, options),
      },
    }),
  ],
  [
    `full ring, ${name}`,
    situation(create, {
      obstruct(jobs) {
        while (jobs.tryPush(1));
        jobs.leave();
        return () => jobs.pop();
      },
      isUntouched: (jobs) => jobs.size === 1 && jobs.tryPush(1),
      blocking: {
        push: (jobs, ms) => jobs.push(7, ms),
        pushMany: (jobs, ms) => jobs.pushMany(Int32Array.of(7), ms) === 1,
      },
      async: {
        pushAsync: (jobs, options) => jobs.pushAsync(7, options).then(yes),
        pushManyAsync: (jobs, options) => jobs.pushManyAsync(Int32Array.of(7), options).then(yes),
      },
    }),
  ],
]);

const records = () => ring({ type: { x: 'f64' }, capacity: 2 });

function finished(slot: object | undefined, finish: () => void): boolean {
  if (slot !== undefined) finish();
  return slot !== undefined;
}

const inPlace = Object.entries({
  'empty ring of records': situation(records, {
    obstruct: (jobs) => () => jobs.push({ x: 7 }),
    isUntouched: (jobs) => jobs.tryPop()?.x === 7 && jobs.size === 0,
    blocking: { peek: (jobs, ms) => finished(jobs.peek(ms), () => jobs.release()) },
    async: { peekAsync: async (jobs, options) => finished(await jobs.peekAsync(options), () => jobs.release()) },
  }),
  'full ring of records': situation(records, {
    obstruct(jobs) {
      while (jobs.tryPush({ x: 1 }));
      jobs.leave();
      return () => jobs.pop();
    },
    isUntouched: (jobs) => jobs.size === 1 && jobs.tryPush({ x: 1 }),
    blocking: { reserve: (jobs, ms) => finished(jobs.reserve(ms), () => jobs.commit()) },
    async: { reserveAsync: async (jobs, options) => finished(await jobs.reserveAsync(options), () => jobs.commit()) },
  }),
});

const channels = [1, 2].flatMap((producers) => {
  const create = () => channel<number>({ capacity: 64, producers, consumers: producers });
  return [
    [
      `empty channel for ${producers}`,
      situation(create, {
        obstruct: (jobs) => () => jobs.send(7),
        isUntouched: (jobs) => jobs.tryReceive() === 7 && jobs.size === 0,
        blocking: {
          receive: (jobs, ms) => jobs.receive(ms) === 7,
          receiveMany: (jobs, ms) => is7(jobs.receiveMany(4, ms)),
        },
        async: {
          receiveAsync: (jobs, options) => jobs.receiveAsync(options).then(is7),
          receiveManyAsync: (jobs, options) => jobs.receiveManyAsync(4, options).then(is7),
        },
        iterators: {
          values: (jobs, options) => jobs.values(options),
          batches: (jobs, options) => jobs.batches(4, options),
        },
      }),
    ],
    [
      `empty channel of bytes for ${producers}`,
      situation(() => channel<Uint8Array>({ capacity: 64, producers, consumers: producers }), {
        obstruct: (jobs) => () => jobs.send(Uint8Array.of(7)),
        isUntouched: (jobs) => is7(jobs.tryReceive()) && jobs.size === 0,
        blocking: { receiveInto: (jobs, ms) => jobs.receiveInto(new Uint8Array(4), ms) === 1 },
        async: {
          receiveIntoAsync: async (jobs, options) => (await jobs.receiveIntoAsync(new Uint8Array(4), options)) === 1,
        },
      }),
    ],
    [
      `full channel for ${producers}`,
      situation(create, {
        obstruct(jobs) {
          while (jobs.trySend(1));
          jobs.leave();
          return () => {
            for (let left = 3; left > 0; left--) jobs.tryReceive();
            jobs.leave();
          };
        },
        isUntouched(jobs) {
          jobs.close();
          return ![...jobs].includes(7);
        },
        blocking: { send: (jobs, ms) => jobs.send(7, ms), sendMany: (jobs, ms) => jobs.sendMany([7], ms) === 1 },
        async: {
          sendAsync: (jobs, options) => jobs.sendAsync(7, options).then(yes),
          sendManyAsync: (jobs, options) => jobs.sendManyAsync([7], options).then(yes),
        },
      }),
    ],
  ];
});

const mutexes = ['futex', 'recoverable', 'mcs-park'].map((algorithm) => [
  `mutex, ${algorithm}`,
  situation(() => mutex({ algorithm }), {
    obstruct(lock) {
      lock.lock();
      return () => lock.unlock();
    },
    isUntouched: (lock) => lock.run(yes, 0),
    blocking: {
      lock: (lock, ms) => lock.lock(ms) && released({ release: () => lock.unlock() }),
      guard: (lock, ms) => released(lock.guard(ms)),
      run: (lock, ms) => lock.run(yes, ms),
    },
    async: {
      lockAsync: (lock, options) => lock.lockAsync(options).then(released),
      runAsync: (lock, options) => lock.runAsync(yes, options),
    },
  }),
]);

export const SITUATIONS: Record<string, Situation> = {
  ...Object.fromEntries([...rings, ...inPlace, ...channels, ...mutexes]),
  'rwlock with a writer': situation(rwlock, {
    obstruct(lock) {
      const guard = lock.writeGuard();
      return () => guard.release();
    },
    isUntouched: (lock) => lock.write(yes, 0),
    blocking: {
      read: (lock, ms) => lock.read(yes, ms),
      readGuard: (lock, ms) => released(lock.readGuard(ms)),
    },
    async: {
      readAsync: (lock, options) => lock.readAsync(yes, options),
      readGuardAsync: (lock, options) => lock.readGuardAsync(options).then(released),
    },
  }),
  'rwlock with a reader': situation(rwlock, {
    obstruct(lock) {
      const guard = lock.readGuard();
      return () => guard.release();
    },
    isUntouched: (lock) => lock.write(yes, 0),
    blocking: {
      write: (lock, ms) => lock.write(yes, ms),
      writeGuard: (lock, ms) => released(lock.writeGuard(ms)),
    },
    async: {
      writeAsync: (lock, options) => lock.writeAsync(yes, options),
      writeGuardAsync: (lock, options) => lock.writeGuardAsync(options).then(released),
    },
  }),
  semaphore: situation(() => semaphore(1), {
    obstruct(permits) {
      permits.acquire();
      return () => permits.release();
    },
    isUntouched: (permits) => permits.available === 1,
    blocking: {
      acquire: (permits, ms) => permits.acquire(ms) && released(permits),
      guard: (permits, ms) => released(permits.guard(ms)),
      run: (permits, ms) => permits.run(yes, ms),
    },
    async: {
      acquireAsync: (permits, options) => permits.acquireAsync(options).then(released),
      runAsync: (permits, options) => permits.runAsync(yes, options),
    },
  }),
  latch: situation(() => latch(1), {
    obstruct: (done) => () => done.countDown(),
    isUntouched: (done) => done.isOpen,
    blocking: { wait: (done, ms) => done.wait(ms) },
    async: { waitAsync: (done, options) => done.waitAsync(options).then(yes) },
  }),
  barrier: situation(() => barrier(2), {
    obstruct: (step) => () => void step.waitAsync(),
    // The other thread still waits, unless an arrival of this one was left over.
    isUntouched: (step) => step.wait(0),
    blocking: { wait: (step, ms) => step.wait(ms) },
    async: { waitAsync: (step, options) => step.waitAsync(options).then(yes) },
  }),
  once: situation(once, {
    obstruct(filled) {
      const { promise, reject } = Promise.withResolvers<void>();
      const failed = filled.runAsync(() => promise).catch(() => {});
      return () => {
        reject();
        return failed;
      };
    },
    isUntouched: (filled) => filled.run(() => {}, 0),
    blocking: { run: (filled, ms) => filled.run(() => {}, ms) },
    async: { runAsync: (filled, options) => filled.runAsync(() => {}, options) },
  }),
  condition: situation(() => ({ changed: condition(mutex()), flag: new Int32Array(new SharedArrayBuffer(4)) }), {
    obstruct:
      ({ changed, flag }) =>
      () => {
        Atomics.store(flag, 0, 1);
        changed.notifyAll();
      },
    isUntouched: ({ changed }) => changed.mutex.run(yes, 0),
    blocking: {
      wait: ({ changed, flag }, ms) => changed.mutex.run(() => changed.wait(() => Atomics.load(flag, 0) === 1, ms)),
    },
    async: {
      waitAsync: ({ changed, flag }, options) =>
        changed.mutex.runAsync(() => changed.waitAsync(() => Atomics.load(flag, 0) === 1, options)).then(yes),
    },
  }),
};
