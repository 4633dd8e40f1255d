/** A lock algorithm together with the checks around each call, as in ring-kernel.ts. */
import { tryLock, unlock } from '#subject';
import type { i32, Words } from '../../contract.ts';
import { isReserved, READY } from '../control.ts';
import { isAwaited } from '../waiting/event.ts';

/** Acquires the lock if it is free and not reserved for a waiter. */
export function acquire(words: Words, control: Words, self: i32): boolean {
  return !isReserved(control) && tryLock(words, self);
}

/** Returns whether the caller must signal. */
export function release(words: Words, control: Words, self: i32): boolean {
  unlock(words, self);
  return isAwaited(control, READY);
}
