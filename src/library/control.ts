/**
 * The control block: the words by which the handles of one object coordinate. It lies right behind the algorithm's words,
 * so that compiled functions reach both. In the kernel dialect.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import type { i32, Words } from '../contract.ts';

/** Increment it with any change to the layout or the meaning of shared words, those of the algorithms included. */
export const LAYOUT_VERSION: i32 = 7;

// The first cache line is read by every call and written only by calls that wait.

/** Two events of two words each (event.ts): a queue is no longer empty or a lock is free; a queue has room. */
export const READY: i32 = 0;
export const ROOM: i32 = 2;
/** 1 once a queue is closed. */
export const CLOSED: i32 = 4;
/** Not 0 once a thread has died and left the object in a state that cannot be repaired. */
export const BROKEN: i32 = 5;
/** The ticket whose reservation has lapsed for the moment, or 0 (ticket.ts). */
export const LAPSED: i32 = 6;
/** The ticket that the object is reserved for, or 0, and when that reservation expires (ticket.ts). */
export const RESERVED: i32 = 7;
export const EXPIRES: i32 = 8;
/** The event on which the senders of a full queue back off, and when the latest backoff ends (sender-backoff.ts). */
export const HALF_EMPTY: i32 = 10;
export const BACKOFF_ENDS: i32 = 12;
/** Whether a push that has raced with `close` is accepted (seal.ts). */
export const SEAL: i32 = 13;
/** The event on which receivers sleep during `maxDelayMs`: the queue is full or closed (receiver-delay.ts). */
export const OVERDUE: i32 = 14;

export const NEXT_TICKET: i32 = LINE_WORDS;
/** When a receiver last made room while a sender was backing off. */
export const LAST_RECEIVE: i32 = LINE_WORDS + 1;
/** For `requireClose`: how many more producers must end for that to be an error. Without the option, it starts at 0. */
export const PRODUCERS_LEFT: i32 = LINE_WORDS + 2;
/** From here on, each kind of object has words of its own. */
export const OWN: i32 = 2 * LINE_WORDS;

/** Whether a new call must queue behind a waiter instead of attempting at once. */
export function isReserved(control: Words): boolean {
  return Atomics.load(control, RESERVED) !== 0; // [relaxed] affects fairness only; pairs with the exchanges of Ticket
}
