/**
 * A semaphore's acquisition and release together with their records, because V8 can terminate a thread at the return of a
 * compiled function (seats.ts). semaphore.ts composes the same in JavaScript.
 */
import { tryAcquire } from '#subject';
import type { i32, Words } from '../../contract.ts';
import { isReserved, READY } from '../control.ts';
import { isAwaited } from '../waiting/event.ts';

/**
 * Takes a free permit. Unless the caller barges, the semaphore must not be reserved for a waiter either.
 *
 * @param kind - the word of `holds` that counts the permit.
 */
export function acquire(words: Words, control: Words, holds: Words, kind: i32, barges: boolean): boolean {
  if ((!barges && isReserved(control)) || !tryAcquire(words, 0)) return false;
  holds[kind] = (holds[kind] + 1) | 0; // plain: this thread's own, until it has ended
  return true;
}

/**
 * Returns one of the caller's permits. The result is 1 if the caller must signal, and -1 if no permit is in use, in which
 * case nothing has changed.
 *
 * @param free - starts at the algorithm's word PERMITS.
 * @param permits - the initial number. With 0, there is no maximum.
 */
export function release(free: Words, control: Words, holds: Words, kind: i32, permits: i32): i32 {
  if (permits > 0 && Atomics.load(free, 0) >= permits) return -1; // [seq-cst] pairs with the updates of PERMITS
  // [seq-cst] publishes the caller's writes, and precedes the load of the waiter bit; pairs with tryAcquire's exchange
  Atomics.add(free, 0, 1);
  holds[kind] = (holds[kind] - 1) | 0; // plain: as in acquire
  return isAwaited(control, READY) ? 1 : 0;
}
