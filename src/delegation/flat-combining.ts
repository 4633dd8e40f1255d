/**
 * Flat combining: each thread publishes its operation, and the thread that acquires the lock executes all of them. The
 * object stays in one CPU's cache for a whole session.
 *
 * Source: Hendler, Incze, Shavit & Tzafrir, "Flat combining and the synchronization-parallelism tradeoff", SPAA 2010.
 * Differences: the publication list is an array with one record per thread, so that records need no enqueuing and no
 * ageing; a combiner continues as long as a pass finds more than one request, for at most PASSES passes; threads nap
 * after about 100 µs.
 *
 * Words (each group on its own line):
 *   LOCK     FREE 0, HELD 1: a combiner is active
 *   THREADS  number of records; constant after init, like the next
 *   PASSES   maximum passes of a combiner over the records
 *   NAP      always 0, an address to sleep on; on the line of THREADS
 *   OBJECT…  the object, see _object.ts; accessed only by the combiner
 *   RECORDS… one line per thread:
 *     REQUEST  the requested operation, or 0: none. The thread sets it, the combiner clears it
 *     VALUE    the operation's argument, later replaced by the result; belongs to the thread while REQUEST is 0,
 *              otherwise to the combiner
 *
 * Line transfers per operation: its record to the combiner and back. The result is on the record's line, which the
 * combiner must own anyway to clear REQUEST. LOCK and the object move only when another thread becomes the combiner.
 *
 * Thread contract: `self` is from 0 to `threads` - 1, unique to each thread.
 * Misuse: two threads with one number lose operations; a number that is too large writes past the end of the structure.
 * Progress: blocking; a preempted combiner blocks all threads. Fairness: a pass serves each record at most once, so a
 * pending request is served by the next pass that starts.
 * No thread waits forever: a request that the last pass has missed stays pending; its thread then finds the lock free
 * and combines itself.
 * Reuse and ABA: only its thread sets REQUEST, once per operation, and only after it has been cleared.
 */
import { relax, STAY_CLOSE } from '../atomics/backoff.ts';
import { LINE_WORDS } from '../atomics/layout.ts';
import type { DelegationSpec, i32, Words } from '../contract.ts';
import { ADD, COUNT, DEQUEUE, ENQUEUE, NO_OPERATION, OBJECT_WORDS, POP, PUSH, run, WORK } from './_object.ts';

const LOCK: i32 = 0;
const THREADS: i32 = LINE_WORDS;
const PASSES: i32 = LINE_WORDS + 1;
const NAP: i32 = LINE_WORDS + 2;
const OBJECT: i32 = 2 * LINE_WORDS;
const RECORDS: i32 = OBJECT + OBJECT_WORDS;

/** Relative to a record. */
const REQUEST: i32 = 0;
const VALUE: i32 = 1;

const FREE: i32 = 0;
const HELD: i32 = 1;

/** Enough to serve threads that ask again at once in the same session; few, since the combiner's own caller waits. */
const DEFAULT_PASSES: i32 = 8;

export function init(words: Words, threads: i32): void {
  words[THREADS] = threads; // plain: not shared yet
  words[PASSES] = DEFAULT_PASSES; // plain: not shared yet
}

export function execute(words: Words, self: i32, operation: i32, argument: i32): i32 {
  const mine = recordOf(self);
  words[mine + VALUE] = argument; // plain: there is no request, so no combiner reads it
  // [release] publishes VALUE; pairs with serveRecord's [acquire] load.
  Atomics.store(words, mine + REQUEST, operation);
  let paused: i32 = 0;
  // Ends when a combiner has served the request: this thread, which serves all pending ones, or another.
  // [acquire] sees the result; pairs with serveRecord's [release] store.
  while (Atomics.load(words, mine + REQUEST) !== NO_OPERATION) {
    if (!tryCombine(words)) paused = relax(words, NAP, paused, STAY_CLOSE);
  }
  return words[mine + VALUE]; // plain: the request is cleared, so the record belongs to this thread again
}

function recordOf(self: i32): i32 {
  return (RECORDS + Math.imul(self, LINE_WORDS)) | 0;
}

/** Execute all pending operations, including the caller's. `false`: another thread is combining. */
function tryCombine(words: Words): boolean {
  // [relaxed] load before the exchange, so that waiting threads share the line.
  if (Atomics.load(words, LOCK) !== FREE) return false;
  // Success: the lock was free and this thread now holds it. [acquire] sees the object; pairs with the [release] store
  // of FREE below.
  if (Atomics.compareExchange(words, LOCK, FREE, HELD) !== FREE) return false;
  let passes = words[PASSES]; // plain: constant after init
  // Ends after the last pass, or after one that finds at most one request: more would rarely arrive in time for another
  // pass.
  while (passes > 0) passes = serveAll(words) > 1 ? (passes - 1) | 0 : 0;
  Atomics.store(words, LOCK, FREE); // [release] publishes the object; pairs with the [acquire] exchange above
  return true;
}

/** One pass. Returns the number of operations executed. */
function serveAll(words: Words): i32 {
  const threads = words[THREADS]; // plain: constant after init
  let served: i32 = 0;
  // Ends at the last record.
  for (let self: i32 = 0; self < threads; self++) served = (served + serveRecord(words, recordOf(self))) | 0;
  return served;
}

function serveRecord(words: Words, record: i32): i32 {
  const operation = Atomics.load(words, record + REQUEST); // [acquire] sees VALUE; pairs with execute's [release] store
  if (operation === NO_OPERATION) return 0;
  // LP in `run`. plain: with a request pending, the record belongs to the combiner, like the object.
  words[record + VALUE] = run(words, OBJECT, operation, words[record + VALUE]);
  // [release] publishes the result; pairs with execute's [acquire] load.
  Atomics.store(words, record + REQUEST, NO_OPERATION);
  return 1;
}

export default {
  kind: 'delegation',
  name: 'flat-combining',
  title: 'Flat combining: the lock holder runs all pending operations',
  family: 'combining',
  runs: 'one-of-the-callers',
  waiting: 'spin',
  progress: 'blocking',
  useWhen:
    'several threads need short operations on one object at once, and no thread can be dedicated to serving them',
  restrictions: [
    'with few CPUs, a plain mutex can be faster, most of all for very short operations',
    'each thread needs a number of its own',
    'a combiner works for other threads while its own caller waits',
    'a preempted combiner blocks all threads',
    'a pass checks the records of all threads, active or not',
  ],
  sources: [
    {
      who: 'Hendler, Incze, Shavit & Tzafrir',
      year: 2010,
      what: 'Flat combining and the synchronization-parallelism tradeoff, SPAA',
      url: 'https://doi.org/10.1145/1810479.1810540',
    },
  ],
  layout: { LOCK, THREADS, PASSES, NAP, OBJECT, COUNT: OBJECT + COUNT, RECORDS },
  legend: {
    records: { record: { at: RECORDS, length: LINE_WORDS, words: { REQUEST, VALUE } } },
    values: { LOCK: { FREE, HELD }, REQUEST: { NO_OPERATION, ADD, WORK, ENQUEUE, DEQUEUE, PUSH, POP } },
  },
  freeRunning: ['COUNT'],
  tunables: {
    passes: {
      word: PASSES,
      default: DEFAULT_PASSES,
      min: 1,
      max: 1000000,
      what: 'maximum passes of a combiner over the records',
    },
  },
  sizeWords: (threads) => RECORDS + threads * LINE_WORDS,
  init,
  execute,
} satisfies DelegationSpec;
