/**
 * An event: how a thread sleeps until a condition may have become true. All objects wait in this way. In the kernel dialect.
 *
 * Source: Reed & Kanodia's eventcount (CACM 22(2), 1979) with the waiter bit of Drepper's "Futexes are tricky" (2011);
 * exclusive and non-exclusive waiters as in the wait queues of Linux.
 *
 *   waiter:     loop { epoch = prepare(event, kind); if (attempt()) break; sleep while the kind's word is `epoch` }
 *   signaller:  change the condition; signal(event)
 *
 * Words: one futex word for each kind of waiter. Bit 0 is the waiter bit, the other bits are the epoch.
 *   SHARED     a signal wakes all of these. Async calls wait here: their thread may be busy when its wake-up arrives.
 *              Waiters of both kinds set this word's bit, so that a signal without waiters costs one load
 *   EXCLUSIVE  a signal wakes one of these. They all wait for the same condition, and block their threads
 *
 * Why no wake-up is lost. All accesses are sequentially consistent. A waiter sets the bits and then attempts; a signaller
 * changes the condition and then loads the bit of SHARED. If the attempt misses the change, that load follows the waiter's
 * `prepare`, and there are two cases:
 *   1. The bit is set. The signaller clears it and wakes, then does the same on EXCLUSIVE, whose bit was set earlier. A
 *      waiter that is not asleep yet does not go to sleep: the engine compares its word with the epoch under a lock.
 *   2. A bit is clear, or the exchange fails. Then another signaller has changed that word since, and wakes as in case 1.
 *      Whoever it wakes prepares and attempts again, to which the same argument applies.
 * On SHARED this covers every waiter. On EXCLUSIVE it covers one, who stands in for the others: if its attempt fails, so
 * would theirs, and the bits are set for the next change; if it stops waiting for any reason while others could proceed,
 * it signals again (wait.ts). A thread that dies with a signal unsent or unused is made up for by `wakeAll` (shared.ts).
 *
 * Wrap: a waiter oversleeps only if exactly 2^31 signals fall between its `prepare` and its sleep.
 */
import { EVERYBODY } from '../../atomics/eventcount.ts';
import { wake } from '../../atomics/wait.ts';
import type { i32, Words } from '../../contract.ts';

/** Relative to the event. */
export const SHARED: i32 = 0;
export const EXCLUSIVE: i32 = 1;

export const WAITER_BIT: i32 = 1;
const NEXT_EPOCH: i32 = 2;

/** Announces a wait. Returns the value to sleep on if the next attempt fails. Needs no cancellation. */
export function prepare(control: Words, event: i32, kind: i32): i32 {
  // [seq-cst] Dekker: the bit before the attempt; pairs with the loads of isAwaited and notify
  const epoch = Atomics.or(control, event + kind, WAITER_BIT) | WAITER_BIT;
  if (kind === EXCLUSIVE) Atomics.or(control, event + SHARED, WAITER_BIT); // [seq-cst] as above
  return epoch;
}

/** Whether `signal` has anything to do: for compiled functions, which leave the rare wake-up to their caller. */
export function isAwaited(control: Words, event: i32): boolean {
  // [seq-cst] Dekker: the condition before this load; pairs with prepare's or
  return (Atomics.load(control, event + SHARED) & WAITER_BIT) !== 0;
}

/** The protocol's `signal`, which the objects call through spin.ts. Returns how many waiters it has woken. */
export function wakeWaiters(control: Words, event: i32): i32 {
  if (!isAwaited(control, event)) return 0;
  const woken = notify(control, (event + SHARED) | 0, EVERYBODY);
  return (woken + notify(control, (event + EXCLUSIVE) | 0, 1)) | 0;
}

function notify(control: Words, word: i32, count: i32): i32 {
  const seen = Atomics.load(control, word); // [seq-cst] Dekker: the condition before this load; pairs with prepare's or
  if ((seen & WAITER_BIT) === 0) return 0;
  // [seq-cst] adding 1 clears the bit and advances the epoch; pairs with the comparison in a sleep. Failure: another
  // thread has changed the word since, and wakes.
  return Atomics.compareExchange(control, word, seen, (seen + 1) | 0) === seen ? wake(control, word, count) : 0;
}

/** Wakes every waiter of a futex word, whatever its bit says. */
export function wakeAll(control: Words, word: i32): void {
  Atomics.add(control, word, NEXT_EPOCH); // [seq-cst] pairs with the comparison in a sleep
  wake(control, word, EVERYBODY);
}
