/**
 * The atomic operations of a reader-writer lock. In the kernel dialect, and compiled into src/library/compiled.ts. Each function
 * also updates `holds`, the words of the caller's seat, right after its atomic operation (seats.ts).
 */
import type { i32, Words } from '../../contract.ts';
import { isReserved, OWN, READY } from '../control.ts';
import { isAwaited } from '../waiting/event.ts';

/** In the control block: the number of threads that read, or WRITING. The order of calls is up to their tickets. */
export const STATE: i32 = OWN;
const WRITING: i32 = -1;

/**
 * The words of a member's seat: how many of its calls read, and 1 if one writes. All calls of a thread share one read lock.
 * Plain accesses: only this thread uses them, until it has ended.
 */
export const READERS: i32 = 0;
export const WRITERS: i32 = 1;

/**
 * Unless the caller barges, the lock must not be reserved for a waiter. A thread that reads already always succeeds: the
 * writer waits for its sections, which cannot end while it blocks.
 */
export function acquireRead(control: Words, holds: Words, barges: boolean): boolean {
  const readers = holds[READERS]; // plain: see READERS
  if (readers === 0) {
    if (!barges && isReserved(control)) return false;
    let state: i32 = 0;
    // Ends with the lock or a writer; a failed exchange means that another thread has come or gone.
    for (;;) {
      // [acquire] sees the last writer's writes; pairs with releaseWrite's store
      const found = Atomics.compareExchange(control, STATE, state, (state + 1) | 0);
      if (found === state) break;
      if (found === WRITING) return false;
      state = found;
    }
  }
  holds[READERS] = readers + 1; // plain: see READERS
  return true;
}

export function acquireWrite(control: Words, holds: Words, barges: boolean): boolean {
  if (!barges && isReserved(control)) return false;
  // [acquire] follows all earlier sections; pairs with releaseRead's sub and releaseWrite's store
  if (Atomics.compareExchange(control, STATE, 0, WRITING) !== 0) return false;
  holds[WRITERS] = 1; // plain: see READERS
  return true;
}

/** Returns whether the caller must signal. */
export function releaseRead(control: Words, holds: Words): boolean {
  const readers = holds[READERS]; // plain: see READERS
  if (readers === 0) return false; // released when the thread began to exit
  // [seq-cst] ends the thread's last section, and precedes the load of the waiter bit; pairs with acquireWrite's exchange
  const isFree = readers === 1 && Atomics.sub(control, STATE, 1) === 1;
  holds[READERS] = readers - 1; // plain: see READERS
  return isFree && isAwaited(control, READY);
}

/** Returns whether the caller must signal. */
export function releaseWrite(control: Words, holds: Words): boolean {
  // [seq-cst] publishes the writes, and precedes the load of the waiter bit; pairs with the exchanges that acquire
  Atomics.store(control, STATE, 0);
  holds[WRITERS] = 0; // plain: see READERS
  return isAwaited(control, READY);
}
