/** The ways to enter the critical section of a lock, semaphore or reader-writer lock. */
import type { MethodName } from './adapter.ts';

export interface Access {
  readonly enter: MethodName;
  readonly leave: MethodName;
  /** Of both methods. `leave` also gets the guard. */
  readonly args: readonly number[];
  /** Whether a falsy result of `enter` means that it has not entered. */
  readonly mayFail?: boolean;
  /** The weights of all threads inside must not exceed the limit. */
  readonly weight: number;
  readonly limit: number;
  /** The sentence if they do. */
  conflict(thread: string): string;
}

export const LOCK: Access = {
  enter: 'lock',
  leave: 'unlock',
  args: [],
  weight: 1,
  limit: 1,
  conflict: (thread) => `Mutual exclusion is violated: ${thread} enters the critical section while it is occupied.`,
};

const MAX_READERS = 2 ** 16;

export const WRITE: Access = {
  ...LOCK,
  enter: 'writeLock',
  leave: 'writeUnlock',
  weight: MAX_READERS,
  limit: MAX_READERS,
};

export const READ: Access = {
  ...WRITE,
  enter: 'readLock',
  leave: 'readUnlock',
  weight: 1,
  conflict: (thread) => `A reader, ${thread}, enters the critical section while a writer is in it.`,
};

/** Takes `weight` of a semaphore's `limit` permits. */
export function permitsOf(weight: number, limit: number): Access {
  const tooMany = (thread: string): string => `When ${thread} enters, more than the ${limit} permits are held.`;
  const conflict = limit === 1 ? LOCK.conflict : tooMany;
  return weight === 1
    ? { enter: 'acquire', leave: 'release', args: [], weight, limit, conflict }
    : { enter: 'acquireMany', leave: 'releaseMany', args: [weight], weight, limit, conflict };
}

export function attempt(access: Access, enter: MethodName): Access {
  return { ...access, enter, mayFail: true };
}
