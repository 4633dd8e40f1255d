/** Subjects that several labs pick. */
import type { AnySubject, LockSpec } from '../contract.ts';

/** For baselines and other particular algorithms. A class of algorithms is picked by descriptor, so that new ones join it. */
export function named(...names: readonly string[]): (subject: AnySubject) => boolean {
  return ({ name }) => names.includes(name);
}

export const isCachedPair = named('spsc-cached');
export const isPlainTicket = named('ticket');
export const isSharedAdd = named('fetch-add');

/** One of the library's objects, such as `mutex()` or `ring(spsc-adaptive)`, called as a program calls it. */
export function isObject({ peer }: AnySubject): boolean {
  return peer?.wraps === 'object';
}

/** A user's object or scenario in ordinary JavaScript. */
export function isAdapter({ peer }: AnySubject): boolean {
  return peer?.wraps === 'adapter';
}

/** A lock to be used, by several threads. */
export function isSharedLock(lock: LockSpec): boolean {
  return lock.sharedBy === 'many' && lock.control === undefined;
}

/** A FIFO queue whose threads spin; not NUMA-aware. */
export function isPlainQueue(lock: LockSpec): boolean {
  return isSharedLock(lock) && lock.family === 'queue' && lock.fairness === 'fifo' && lock.waiting === 'spin';
}
