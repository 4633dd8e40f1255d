/** The words that the threads of a round share besides the user's object. Each has a cache line of its own. */
import { LINE_WORDS } from '../../../atomics/layout.ts';
import { MOST_THREADS } from '../protocol.ts';

/** The threads meet between bursts: how many have arrived, and how many meetings are over. */
export const ARRIVED = 0;
export const MEETINGS = LINE_WORDS;
/** Set when the round is to end. */
export const STOP = 2 * LINE_WORDS;
/** The last meeting, once it is known. */
export const LAST_MEETING = 3 * LINE_WORDS;
/** Stays 0: threads nap on it. */
export const NAP = 4 * LINE_WORDS;
/** The weights of the threads in a critical section. */
export const INSIDE = 5 * LINE_WORDS;
/** A plain counter that the lock protects. */
export const SECTIONS = 6 * LINE_WORDS;
/** What that counter should be. */
export const WRITES = 7 * LINE_WORDS;
/** What the waiters of a condition variable wait for. */
export const TOKENS = 8 * LINE_WORDS;
/** What a counter should hold. */
export const ADDED = 9 * LINE_WORDS;
/** The bursts of additions that have ended, summed over the threads. */
export const FINISHED_BURSTS = ADDED + 1;

const THREAD_LINES = 10 * LINE_WORDS;

/** How many operations a thread has completed. */
export function operationsAt(thread: number): number {
  return THREAD_LINES + thread * LINE_WORDS;
}

/** The number of the barrier episode that it has entered last. */
export function episodeAt(thread: number): number {
  return operationsAt(thread) + 1;
}

/** 1 while it is in a burst. */
export function busyAt(thread: number): number {
  return operationsAt(thread) + 2;
}

export const MAX_BURST = 32;
/** That one producer pushes in a burst. */
export const MAX_ITEMS = MAX_BURST * MOST_THREADS;

/** The burst in which an item was last popped. */
export function poppedAt(producer: number, nth: number): number {
  return operationsAt(MOST_THREADS) + producer * MAX_ITEMS + nth;
}

export function createControl(threads: number): Int32Array {
  return new Int32Array(new SharedArrayBuffer(4 * poppedAt(threads, 0)));
}
