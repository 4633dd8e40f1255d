/**
 * The shared words by which the main thread controls a cell's threads, and by which they report. In the kernel dialect,
 * since scenario loops import them.
 *
 * Control (one region, shared by all): each word that several threads write has a cache line of its own.
 *   STOP       0 run, 1 stop: written by the main thread, polled by loops every few hundred operations
 *   TRIAL      number of the trial to run, or EXIT; written by the main thread
 *   ARRIVED    threads at the start line of this trial
 *   STARTED    number of the trial that may start; written by the last to arrive
 *   PRODUCING  producers that have not finished; consumers drain until it is 0 and the structure is empty
 *   FINISHED   threads that have written their outcome
 *   EVENT      two words of an eventcount (src/atomics/eventcount.ts), for scenarios whose threads may park
 *   GATHERED   number of the trial in which all threads now take part, and since when (src/lab/harness/gather.ts)
 *   GUARDED    a line of words that the subject protects: plain data of the critical section
 *   SLOT       byte offset of the subject's words in this trial, if threads have to move (GO_TO)
 *   OPS_PER_MS the speed of the previous trial, after DURATION_US (src/lab/harness/sampling.ts)
 *
 * Own words (one region per thread, which alone writes to it, except for GO_TO): see below.
 */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32 } from '../../contract.ts';

export const STOP: i32 = 0;
export const TRIAL: i32 = LINE_WORDS;
/** The last value of TRIAL: the visit is over. */
export const EXIT: i32 = -1;
export const ARRIVED: i32 = 2 * LINE_WORDS;
export const STARTED: i32 = 3 * LINE_WORDS;
export const PRODUCING: i32 = 4 * LINE_WORDS;
export const FINISHED: i32 = 5 * LINE_WORDS;
export const EVENT: i32 = 6 * LINE_WORDS;
export const GUARDED: i32 = 7 * LINE_WORDS;
export const GATHERED: i32 = 8 * LINE_WORDS;
export const GATHERED_NS: i32 = GATHERED + 1;
export const SLOT: i32 = 9 * LINE_WORDS;
/** 1 while the main thread wakes the threads of a trial. */
export const WAKING: i32 = SLOT + 1;
/** When the start line opened, by `nowUs` of task.ts. */
export const STARTED_US: i32 = SLOT + 2;
/** The length of the trial, for a scenario that `endsItself`. */
export const DURATION_US: i32 = SLOT + 3;
export const CONTROL_WORDS: i32 = 10 * LINE_WORDS;

/** Parameters of the scenario, written once before the first trial: PARAM … PARAM + 15. */
export const PARAM: i32 = 0;

/** The trial's outcome, zeroed before it: see ThreadOutcome in contract.ts. */
export const OPS: i32 = 16;
export const ERRORS: i32 = 17;
export const FAILED_TRIES: i32 = 18;
export const SUM: i32 = 19;
export const ITEMS: i32 = 20;
export const SAMPLES_TAKEN: i32 = 21;
/** Nanoseconds from the role's start until all threads took part and operations began to count. */
export const LATE_NS: i32 = 22;
/** How many of the words from COUNTS on hold counts. */
export const COUNTS_KEPT: i32 = 23;
// The next three words belong to item-count.ts.
/** The harness writes these two: see ThreadAccount in lost-time.ts. */
export const SPENT_US: i32 = 27;
export const START_SLEEPS: i32 = 28;

/** Written by the main thread before a trial: 1 + the CPU to move to, with the subject's words at SLOT; 0: stay. */
export const GO_TO: i32 = 29;

/** A word that the thread naps on (src/atomics/backoff.ts): 0, or 1 if it skips its naps (naps.ts). */
export const NAP: i32 = 30;

/** The thread's progress: 2 · trial - 1 at the start line of a trial, 2 · trial after its end. */
export const STAGE: i32 = 31;

/** Scratch space for the thread: items to push, popped items, a scenario's private state. */
export const SCRATCH: i32 = 2 * LINE_WORDS;
export const SCRATCH_WORDS: i32 = 4096;

/** Latency samples in nanoseconds; the oldest are overwritten first. The capacity is a power of two. */
export const SAMPLES: i32 = SCRATCH + SCRATCH_WORDS;
export const SAMPLES_CAPACITY: i32 = 32768;

/** How often each of a scenario's outcomes occurred in the trial. Not zeroed before it. */
export const COUNTS: i32 = SAMPLES + SAMPLES_CAPACITY;
export const COUNTS_CAPACITY: i32 = 256;
export const OWN_WORDS: i32 = COUNTS + COUNTS_CAPACITY;

/**
 * Operations between two polls of STOP, minus 1, so that polling costs well below 1 % of the measured time. A failed
 * attempt also polls.
 */
export const LOOK_MASK: i32 = 255; // [simulated as 0] in a `steadyState` scenario
