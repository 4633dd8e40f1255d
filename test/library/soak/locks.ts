/** Mutexes, semaphores and reader-writer locks: no more threads are inside than may be, and all is free afterwards. */
import assert from 'node:assert/strict';
import { setImmediate as turn } from 'node:timers/promises';
import { type Mutex, mutex, type RwLock, rwlock, type Semaphore, semaphore } from '../../../src/library/index.ts';
import {
  anyOptions,
  anyTimeout,
  type Episode,
  oneOf,
  type Part,
  sharedInts,
  THREADS,
  unlessCancelled,
} from './episode.ts';

const CALLS = 100;
/** Async calls that a thread makes at once. */
const TASKS = 2;

interface Shared {
  readonly lock: Mutex | Semaphore | RwLock;
  /** The weight that may be `inside`. A writer weighs all of it, and any other call 1. */
  readonly limit: number;
  readonly inside: Int32Array;
  /** 1 once the victim has released a permit. Before that, the library takes its permit for one that it has handed over. */
  readonly hasReleased: Int32Array;
}

const BROKEN = /left while it held a mutex|held the write lock/;

async function call({ lock, limit, inside }: Shared, { self, victim, random }: Part, isAsync: boolean) {
  const writes = 'write' in lock && random.below(3) === 0;
  const weight = writes ? limit : 1;
  const counted = self === victim ? 0 : weight; // a killed thread never leaves
  const enter = (): void => {
    const others = Atomics.add(inside, 0, counted); // pairs with the updates of other threads
    assert(others + weight <= limit, `more than ${limit} are inside`);
  };
  const leave = (): void => void Atomics.sub(inside, 0, counted); // as above
  const section = (): void => {
    enter();
    for (let i = random.below(3000); i > 0; i--);
    leave();
  };
  const asyncSection = async (): Promise<void> => {
    enter();
    await (random.below(2) ? turn() : undefined);
    leave();
  };
  const [run, runAsync, guard, guardAsync] = (
    !('write' in lock)
      ? ['run', 'runAsync', 'guard', 'lock' in lock ? 'lockAsync' : 'acquireAsync']
      : writes
        ? ['write', 'writeAsync', 'writeGuard', 'writeGuardAsync']
        : ['read', 'readAsync', 'readGuard', 'readGuardAsync']
  ).map((name) => Reflect.get(lock, name).bind(lock));
  if (random.below(2)) return isAsync ? runAsync(asyncSection, anyOptions(random)) : run(section, anyTimeout(random));
  using _ = isAsync ? await guardAsync(anyOptions(random)) : guard(anyTimeout(random));
  if (isAsync) await asyncSection();
  else section();
}

export const locks: Episode<Shared> = {
  create(random, victim) {
    const permits = 1 + random.below(2);
    // A killed thread would stay in the queue of a queue lock.
    const algorithm = oneOf(random, ['futex', 'recoverable', ...(victim < 0 ? ['mcs-park', 'adaptive'] : [])]);
    const makers = [
      () => ({ lock: mutex({ algorithm }), limit: 1 }),
      () => ({ lock: semaphore(permits), limit: permits }),
      () => ({ lock: rwlock(), limit: THREADS * TASKS }),
    ];
    return {
      ...oneOf<() => Pick<Shared, 'lock' | 'limit'>>(random, makers)(),
      inside: sharedInts(1),
      hasReleased: sharedInts(1),
    };
  },
  // The load pairs with the store in run.
  mayKill: ({ lock, hasReleased }) => !('available' in lock) || Atomics.load(hasReleased, 0) === 1,
  async run(shared, part) {
    if ('available' in shared.lock && part.self === part.victim) {
      shared.lock.acquire();
      shared.lock.release();
      Atomics.store(shared.hasReleased, 0, 1); // pairs with the load in mayKill
    }
    for (let calls = 0; calls < CALLS; calls++) {
      const isAsync = part.random.below(2) === 0;
      const tasks = Array.from({ length: isAsync ? TASKS : 1 }, () =>
        call(shared, part, isAsync).catch(unlessCancelled),
      );
      for (const outcome of await Promise.allSettled(tasks)) {
        if (outcome.status === 'fulfilled') continue;
        if (part.victim >= 0 && BROKEN.test(outcome.reason.message)) return;
        if (part.victim < 0 || !outcome.reason.message.includes('repair()')) throw outcome.reason;
        (shared.lock as Mutex).repair(() => {});
      }
    }
  },
  verify({ lock, limit }, victim) {
    try {
      if ('available' in lock) assert.equal(lock.available, limit);
      else if ('write' in lock) lock.write(() => {}, 0);
      else lock.repair(() => {});
    } catch (error) {
      if (victim < 0 || !BROKEN.test((error as Error).message)) throw error;
    }
  },
};
