/** Baselines for users' objects that bench/objects has no counterpart of: semaphores, and async methods. */

import {
  type Barrier,
  barrier,
  type Guard,
  type Mutex,
  mutex,
  open,
  type Ring,
  type RwLock,
  ring,
  rwlock,
  type Semaphore,
  semaphore,
} from '../../src/library/index.ts';
import type { Adapter } from '../../src/user-modules/adapter.ts';

const release = (guard: Guard): void => guard.release();

export const blockingSemaphore: Adapter<Semaphore> = {
  kind: 'semaphore',
  create: ({ permits }) => semaphore(permits),
  open(shared) {
    const permits = open(shared);
    return { acquire: () => permits.acquire(), release: () => permits.release() };
  },
};

export const asyncSemaphore: Adapter<Semaphore> = {
  ...blockingSemaphore,
  open(shared) {
    const permits = open(shared);
    return { acquire: () => permits.acquireAsync(), release };
  },
};

export const asyncMutex: Adapter<Mutex> = {
  kind: 'lock',
  create: ({ threads }) => mutex({ threads: threads + 1 }),
  open(shared) {
    const lock = open(shared);
    return { lock: () => lock.lockAsync(), unlock: release };
  },
};

export const asyncRwLock: Adapter<RwLock> = {
  kind: 'rwlock',
  create: () => rwlock(),
  open(shared) {
    const lock = open(shared);
    return {
      readLock: () => lock.readGuardAsync(),
      readUnlock: release,
      writeLock: () => lock.writeGuardAsync(),
      writeUnlock: release,
    };
  },
};

export const asyncBarrier: Adapter<Barrier> = {
  kind: 'barrier',
  create: ({ threads }) => barrier(threads),
  open(shared) {
    const step = open(shared);
    return { wait: () => step.waitAsync() };
  },
};

export const asyncRing: Adapter<Ring> = {
  kind: 'queue',
  create: ({ capacity }) => ring({ capacity }),
  open(shared) {
    const queue = open(shared);
    return { push: (item) => queue.pushAsync(item), pop: () => queue.popAsync() };
  },
};

export const asyncSharedRing: Adapter<Ring> = {
  ...asyncRing,
  create: ({ capacity }) => ring({ capacity, algorithm: 'mpmc-vyukov' }),
};
