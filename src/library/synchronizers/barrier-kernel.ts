/**
 * How a thread arrives at a barrier and polls there. In the kernel dialect, and compiled into src/library/compiled.ts. An arrival
 * is recorded in `seat`, the words of the caller's seat, right after its atomic operation (seats.ts).
 */
import { pause } from '../../atomics/pause.ts';
import type { i32, Words } from '../../contract.ts';
import { OWN, READY } from '../control.ts';
import { isAwaited } from '../waiting/event.ts';

/** The word of a party's seat that is 1 + the round in which it waits, or 0. Plain accesses: its own, until it has ended. */
export const WAITS_IN: i32 = 0;

/**
 * In the control block: the round, and in the low bits how many threads have arrived in it. They share a word so that a
 * thread can withdraw exactly until the last one has arrived. No round ends without every party, so its wrap is harmless.
 */
export const ARRIVALS: i32 = OWN;
const COUNT_BITS: i32 = 17;
export const COUNT_MASK: i32 = 0x1ffff;
const ROUND_MASK: i32 = 0x7fff;
/** After a party has crashed, the lowest id that a replacement can have; 0 once a round is complete. */
export const CRASHED: i32 = OWN + 1;
/** 1 after a thread has failed that had opened the barrier but never waited there; 0 once a round is complete. */
export const FAILED_EARLY: i32 = OWN + 2;

/** Returns whether the caller must signal: it has completed the round, and a thread may be asleep. */
export function arrive(control: Words, seat: Words, threads: i32): boolean {
  // [seq-cst] publishes this thread's writes, through later additions, to the load in poll
  const before = Atomics.add(control, ARRIVALS, 1);
  seat[WAITS_IN] = ((before >> COUNT_BITS) & ROUND_MASK) + 1; // plain: see WAITS_IN
  if ((((before & COUNT_MASK) + 1) | 0) !== threads) return false;
  nextRound(control, (before + 1) | 0);
  return isAwaited(control, READY);
}

/** Any thread that finds all arrived may call it, as the last one may be terminated before it does. */
export function nextRound(control: Words, arrivals: i32): void {
  // [relaxed] a store is a locked instruction, and these words are nearly always 0; all pair with isPartyMissing's loads
  if (Atomics.load(control, CRASHED) !== 0) Atomics.store(control, CRASHED, 0);
  if (Atomics.load(control, FAILED_EARLY) !== 0) Atomics.store(control, FAILED_EARLY, 0); // [relaxed] as above
  // [seq-cst] before the load of the waiter bit; pairs with the load in poll. Failure: another thread has done it.
  Atomics.compareExchange(control, ARRIVALS, arrivals, ((arrivals | COUNT_MASK) + 1) | 0);
}

/**
 * Polls until the caller's round is over, and clears its arrival. Returns the number of pauses that this took, or -1 if
 * `pauses` were not enough.
 */
export function poll(control: Words, seat: Words, pauses: i32): i32 {
  let paused: i32 = 0;
  const waitsIn = seat[WAITS_IN]; // plain: see WAITS_IN
  // [seq-cst] sees what all parties wrote before they arrived; pairs with nextRound's exchange. Ends after `pauses` at the latest.
  while (isInRound(Atomics.load(control, ARRIVALS), waitsIn)) {
    if (paused === pauses) return -1;
    pause();
    paused++;
  }
  seat[WAITS_IN] = 0; // plain: see WAITS_IN
  return paused;
}

/** Whether a value of ARRIVALS belongs to the round that a value of WAITS_IN names. */
export function isInRound(arrivals: i32, waitsIn: i32): boolean {
  return ((((arrivals >> COUNT_BITS) & ROUND_MASK) + 1) | 0) === waitsIn;
}
