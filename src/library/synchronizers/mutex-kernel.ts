/**
 * A lock algorithm together with the checks around each call, as in ring-kernel.ts. Each function also updates `held`, the
 * words of the caller's seat, because V8 can terminate a thread at the return of a compiled function (seats.ts).
 */
import { tryLock, unlock } from '#subject';
import type { i32, Words } from '../../contract.ts';
import { isReserved, READY } from '../control.ts';
import { isAwaited } from '../waiting/event.ts';

/** Acquires the lock if it is free. Unless the caller barges, it must not be reserved for a waiter either. */
export function acquire(words: Words, control: Words, held: Words, self: i32, barges: boolean): boolean {
  if ((!barges && isReserved(control)) || !tryLock(words, self)) return false;
  held[0] = 1; // plain: this thread's own, until it has ended
  return true;
}

/** Returns whether the caller must signal. */
export function release(words: Words, control: Words, held: Words, self: i32): boolean {
  unlock(words, self);
  held[0] = 0; // plain: as in acquire
  return isAwaited(control, READY);
}
