/**
 * The shared words by which the main thread and the threads of a stress round communicate. In the kernel dialect, since
 * drivers import it in both backends.
 *
 * Control words (one region, shared by all threads of the round), each group on a line of its own:
 *   STOP       1: finish soon. Set by the main thread when time is up, or by a thread that has seen a violation
 *   ARRIVED    threads at the start line; CALLED_OFF or more: the round is cancelled
 *   PRODUCING  producers that have not ended
 *   LAST       the last episode, round or turn, if all threads must agree on it; 0: not yet known
 *   SHARED     plain data that the subject must order: SHARED … SHARED + SHARED_WORDS - 1
 *
 * Own words (one region per thread, which alone writes to it during the round): see below.
 */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32 } from '../../contract.ts';

export const STOP: i32 = 0;
export const ARRIVED: i32 = LINE_WORDS;
/** Greater than any number of threads. */
export const CALLED_OFF: i32 = 0x10000;
/** Always 0: the word next to ARRIVED on which early threads nap. */
export const ARRIVED_NAP: i32 = LINE_WORDS + 1;
export const PRODUCING: i32 = 2 * LINE_WORDS;
export const LAST: i32 = 3 * LINE_WORDS;
export const SHARED: i32 = 4 * LINE_WORDS;

/** The most threads per round. Each may use two lines of SHARED. */
export const MOST_THREADS: i32 = 32;
const SHARED_WORDS: i32 = 2 * LINE_WORDS * MOST_THREADS;
export const CONTROL_WORDS: i32 = SHARED + SHARED_WORDS;

/** State of the thread's random generator (drivers/_draw.ts); never 0. */
export const SEED: i32 = 0;
/** Maximum pauses between operations and within critical sections: 0, or a power of two minus 1. */
export const LINGER: i32 = 1;
/** Maximum items per call, a power of two. 1: use the functions for single items. */
export const BATCH: i32 = 2;
/** The initial value of the subject's counters. */
export const START: i32 = 3;
export const THREADS: i32 = 4;
/** 1: a consumer receives all of a producer's items in order; 0: other consumers may have taken some. */
export const GAPLESS: i32 = 5;
/** One operation in this many (a power of two) is a read; 0: none is. */
export const READ_EVERY: i32 = 6;
/** 1: all amounts are 1; 0: any amounts. */
export const ONES: i32 = 7;

/** Finished operations. The main thread polls it to detect progress. */
export const OPS: i32 = 16;
/** Started operations or items: if the thread is killed, between OPS and ASKED of them have taken effect. */
export const ASKED: i32 = 17;
/** Wrapping sum of the processed values. */
export const SUM: i32 = 18;
/** The first error that the thread has seen: one of the codes below; 0: none. */
export const WRONG: i32 = 19;
export const EXPECTED: i32 = 20;
export const FOUND: i32 = 21;
/** Items that this thread inserted minus those that it removed. */
export const INSIDE: i32 = 22;

/** Always 0: a word that the thread naps on (src/atomics/backoff.ts). */
export const NAP: i32 = 31;

/** Per producer: the lowest number that the consumer's next item may have. */
export const NEXT_OF: i32 = 2 * LINE_WORDS;
/** An item consists of its number in the producer's sequence and, in this many low bits, the producer's number. */
export const PRODUCER_BITS: i32 = 3;
export const MOST_PRODUCERS: i32 = 8;
/** Maximum items per producer. */
export const MOST_ITEMS: i32 = 0x0fffffff;

/** Buffer for items to push or popped items. */
export const SCRATCH: i32 = 4 * LINE_WORDS;
export const MOST_BATCH: i32 = 64;
export const OWN_WORDS: i32 = SCRATCH + MOST_BATCH + LINE_WORDS;

/** Codes for WRONG. */
export const OUT_OF_ORDER: i32 = 1;
export const WRONG_LENGTH: i32 = 2;
export const TORN: i32 = 3;
export const NOT_ALONE: i32 = 4;
export const TAKEN_OVER: i32 = 5;
/** Left a barrier too early; PASSED_EARLY and WOKE_EARLY are the same for turns of a signal and waits for a count. */
export const LEFT_EARLY: i32 = 6;
export const REFUSED: i32 = 7;
export const PASSED_EARLY: i32 = 8;
export const WOKE_EARLY: i32 = 9;
/** A unit was taken twice in one job, or left out in an earlier one. */
export const MISCOUNTED: i32 = 10;
