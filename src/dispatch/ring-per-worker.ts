/**
 * A ring per worker: thread 0 dispatches, and works too. Whenever it takes a unit, it first refills the rings of the
 * other threads, which get their units from there.
 *
 * Source: MCRingBuffer (Lee, Bu & Chandranmenon, IPDPS 2010) for the rings, which publish an index for several items.
 * Differences: a ring is refilled with as many units as `guided` would dispatch, and only when it has fewer left. So
 * rings are long during a job, and hold single units at its end.
 *
 * Words, five lines per thread:
 *   READ     units below are read; written by the thread. On the same line NAP, always 0, an address to sleep on
 *   WRITTEN  units below are in the ring; written by thread 0
 *   AT       the next unit to read, and SEEN, a copy of WRITTEN; private to the thread
 *   SLOTS…   numbers of units, or END, which stays until the next job
 * Thread 0 has no ring. Its lines hold NEXT, UNITS, SHIFT and THREADS, which no other thread accesses.
 *
 * Line transfers: three or four per refill.
 *
 * Thread contract: `start` and `take` with `self` 0 from one thread; each other `self` belongs to one thread. Progress:
 * blocking; a thread whose ring is empty waits until thread 0 takes its next unit.
 * Reuse: a refill finds fewer units left than it adds, and twice as many fit.
 */
import { relax, STAY_CLOSE } from '../atomics/backoff.ts';
import { LINE_WORDS } from '../atomics/layout.ts';
import type { DispatchSpec, i32, Words } from '../contract.ts';

const NEXT: i32 = 0;
const UNITS: i32 = 1;
const SHIFT: i32 = 2;
const THREADS: i32 = 3;

/** Relative to a thread's first word. */
const READ: i32 = 0;
const NAP: i32 = 1;
const WRITTEN: i32 = LINE_WORDS;
const AT: i32 = 2 * LINE_WORDS;
const SEEN: i32 = 2 * LINE_WORDS + 1;
const SLOTS: i32 = 3 * LINE_WORDS;
const CAPACITY: i32 = 2 * LINE_WORDS;
const RING_WORDS: i32 = SLOTS + CAPACITY;

/** With END, two refills fit. */
const MOST_AT_ONCE: i32 = LINE_WORDS - 1;

/** So that a refill comes before the ring is empty. A power of two. */
const TELL_EVERY: i32 = 16; // [explored as 2]

const END: i32 = -1;

function ringOf(thread: i32): i32 {
  return Math.imul(thread, RING_WORDS);
}

function slotAt(ring: i32, position: i32): i32 {
  return (ring + SLOTS + (position & (CAPACITY - 1))) | 0;
}

export function init(words: Words, threads: i32): void {
  let shift: i32 = 1;
  while (1 << shift < threads << 1) shift = (shift + 1) | 0; // ends at the first power of two that is large enough
  words[SHIFT] = shift; // plain: not shared yet
  words[THREADS] = threads;
  end(words);
}

export function start(words: Words, units: i32): void {
  const threads = words[THREADS]; // plain: no thread takes during `start`, as below
  for (let thread: i32 = 1; thread < threads; thread++) {
    const ring = ringOf(thread);
    words[ring + READ] = 0;
    words[ring + WRITTEN] = 0;
    words[ring + AT] = 0;
    words[ring + SEEN] = 0;
  }
  words[NEXT] = 0;
  words[UNITS] = units;
  if (units === 0) end(words);
}

export function take(words: Words, self: i32, into: Words, at: i32): i32 {
  const unit = self === 0 ? dispatch(words) : receive(words, ringOf(self));
  if (unit < 0) return 0;
  into[at] = unit; // plain: the caller's own words
  return 1;
}

/** Thread 0: refills all rings and returns the next unit, or -1. */
function dispatch(words: Words): i32 {
  const unit = words[NEXT]; // plain: private to thread 0, as UNITS and THREADS
  const units = words[UNITS];
  if (unit === units) return -1;
  const threads = words[THREADS];
  let next = (unit + 1) | 0;
  for (let thread: i32 = 1; thread < threads; thread++)
    next = (next + refill(words, ringOf(thread), next, (units - next) | 0)) | 0;
  words[NEXT] = next;
  if (next === units) end(words);
  return unit;
}

/** Returns how many of the `left` units from `first` on the ring got. */
function refill(words: Words, ring: i32, first: i32, left: i32): i32 {
  if (left === 0) return 0;
  const part = left >> words[SHIFT]; // plain: constant after init
  const count: i32 = part === 0 ? 1 : part < MOST_AT_ONCE ? part : MOST_AT_ONCE;
  const written = words[ring + WRITTEN]; // plain: only thread 0 writes it
  // [acquire] the thread has read the slots below READ; pairs with `receive`'s store
  if (((written - Atomics.load(words, ring + READ)) | 0) >= count) return 0;
  for (let i: i32 = 0; i < count; i++) words[slotAt(ring, (written + i) | 0)] = (first + i) | 0; // plain: published below
  Atomics.store(words, ring + WRITTEN, (written + count) | 0); // [release] publishes the slots; pairs with `awaitMore`'s loads
  return count;
}

/** No ring gets any more units. */
function end(words: Words): void {
  const threads = words[THREADS]; // plain: constant after init
  for (let thread: i32 = 1; thread < threads; thread++) {
    const ring = ringOf(thread);
    const written = words[ring + WRITTEN]; // plain: only thread 0 writes it
    words[slotAt(ring, written)] = END; // plain: published below
    Atomics.store(words, ring + WRITTEN, (written + 1) | 0); // [release] as in `refill`
  }
}

/** Other threads: waits for the next unit and returns it, or -1. */
function receive(words: Words, ring: i32): i32 {
  const at = words[ring + AT]; // plain: private to this thread, as SEEN
  let seen: i32 = words[ring + SEEN];
  if (at === seen) {
    seen = awaitMore(words, ring, at);
    words[ring + SEEN] = seen;
  }
  const unit = words[slotAt(ring, at)]; // plain: ordered by the load of WRITTEN
  if (unit === END) return -1;
  const next: i32 = (at + 1) | 0;
  words[ring + AT] = next;
  // [release] frees the slots below; pairs with `refill`'s load of READ
  if (next === seen || (next & (TELL_EVERY - 1)) === 0) Atomics.store(words, ring + READ, next);
  return unit;
}

/** Returns the new WRITTEN. */
function awaitMore(words: Words, ring: i32, at: i32): i32 {
  let paused: i32 = 0;
  let written: i32 = Atomics.load(words, ring + WRITTEN); // LP. [acquire] pairs with the stores of `refill` and `end`
  // Ends when thread 0 refills the ring, or ends the job.
  while (written === at) {
    paused = relax(words, (ring + NAP) | 0, paused, STAY_CLOSE);
    written = Atomics.load(words, ring + WRITTEN); // [acquire] as above
  }
  return written;
}

export default {
  kind: 'dispatch',
  name: 'ring-per-worker',
  title: 'A ring per worker',
  family: 'dispatcher',
  assigns: 'by-dispatcher',
  takes: 'unit',
  progress: 'blocking',
  isForTeaching: true,
  useWhen: 'for teaching and comparison only: it shows what a dispatching thread costs without messages',
  restrictions: [
    'thread 0 must take units like the others, and a long unit there delays all',
    'a preempted thread 0 blocks all threads',
  ],
  sources: [{ who: 'Lee, Bu & Chandranmenon', year: 2010, what: 'MCRingBuffer, IPDPS' }],
  layout: { NEXT, UNITS, SHIFT, THREADS },
  freeRunning: [],
  sizeWords: (threads) => threads * RING_WORDS,
  init,
  start,
  take,
} satisfies DispatchSpec;
