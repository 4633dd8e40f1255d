/**
 * A ring under a mutex: the baseline for the lock-free rings. Its batches are atomic.
 *
 * Source: the bounded buffer of Hoare, "Monitors: an operating system structuring concept", CACM 17(10), 1974; the lock
 * is src/locks/futex.ts.
 * Differences: a full or empty ring is reported, not waited for, so no condition variable is needed.
 *
 * Words (each group on its own line):
 *   LOCK…  the mutex, two lines
 *   HEAD   next slot to consume      TAIL  next slot to produce; both written by the holder of the mutex
 *   MASK   capacity - 1; constant after init
 *   SLOTS… the items
 *
 * Thread contract: any number of producers and consumers. Order: FIFO. Progress: blocking; a preempted holder blocks
 * all threads. The functions wait for the mutex, but never for an item or a slot.
 * Wrap: 0 <= TAIL - HEAD <= capacity <= 2^28, so 32-bit differences are always exact.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import { requireWords } from '../atomics/misuse.ts';
import type { i32, RingSpec, Words } from '../contract.ts';
import { init as initLock, LOCK_WORDS, lock, SPIN_TRIES, SPINS, unlock } from '../locks/futex.ts';
import { copyIn, copyOut } from './_copy.ts';

const HEAD: i32 = LOCK_WORDS;
const TAIL: i32 = LOCK_WORDS + 1;
const MASK: i32 = LOCK_WORDS + LINE_WORDS;
const SLOTS: i32 = LOCK_WORDS + 2 * LINE_WORDS;

export function init(words: Words, capacitySlots: i32, consumers: i32): void {
  initLock(words, 1);
  words[MASK] = (capacitySlots - 1) | 0; // plain: not shared yet
}

// plain: every access below is ordered by the mutex. LP: while it is held.

export function tryPush(words: Words, self: i32, value: i32): boolean {
  lock(words, self);
  const tail = words[TAIL];
  const mask = words[MASK];
  const isFree = ((tail - words[HEAD]) | 0) <= mask;
  if (isFree) {
    words[SLOTS + (tail & mask)] = value;
    words[TAIL] = (tail + 1) | 0;
  }
  unlock(words, self);
  return isFree;
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  requireWords(into);
  lock(words, self);
  const head = words[HEAD];
  const isFilled = head !== words[TAIL];
  if (isFilled) {
    into[at] = words[SLOTS + (head & words[MASK])];
    words[HEAD] = (head + 1) | 0;
  }
  unlock(words, self);
  return isFilled;
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  requireWords(from);
  if (count <= 0) return 0;
  lock(words, self);
  const tail = words[TAIL];
  const mask = words[MASK];
  const free = (mask + 1 - ((tail - words[HEAD]) | 0)) | 0;
  const n = free < count ? free : count;
  copyIn(words, SLOTS, mask, tail, from, at, n);
  words[TAIL] = (tail + n) | 0;
  unlock(words, self);
  return n;
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  requireWords(into);
  if (count <= 0) return 0;
  lock(words, self);
  const head = words[HEAD];
  const mask = words[MASK];
  const filled = (words[TAIL] - head) | 0;
  const n = filled < count ? filled : count;
  copyOut(words, SLOTS, mask, head, into, at, n);
  words[HEAD] = (head + n) | 0;
  unlock(words, self);
  return n;
}

export function size(words: Words): i32 {
  // [relaxed] [racy: HEAD] without the mutex, so that size does not slow other threads down: clamped and approximate.
  const head = Atomics.load(words, HEAD);
  const filled = (Atomics.load(words, TAIL) - head) | 0; // [relaxed] [racy: TAIL] as above
  const capacity = (words[MASK] + 1) | 0; // plain: constant after init
  return filled < 0 ? 0 : filled > capacity ? capacity : filled;
}

export function flush(words: Words, self: i32): void {} // every push is published at once

export default {
  kind: 'ring',
  name: 'mpmc-mutex',
  title: 'Ring under a mutex',
  family: 'mpmc',
  producers: 'many',
  consumers: 'many',
  delivery: 'once',
  overflow: 'reject',
  indexLines: 'shared',
  otherSide: 'lock',
  publishes: 'each',
  refusals: 'exact',
  batches: 'at-once',
  progress: 'blocking',
  useWhen: 'the simplest ring for several threads is wanted; mpmc-vyukov measured faster with a CPU for each thread',
  restrictions: ['every call may wait for the mutex'],
  sources: [
    { who: 'Hoare', year: 1974, what: 'Monitors: an operating system structuring concept, CACM 17(10)' },
    { who: 'Drepper', year: 2011, what: 'Futexes are tricky' },
  ],
  layout: { HEAD, TAIL, MASK, SLOTS },
  freeRunning: ['HEAD', 'TAIL'],
  tunables: {
    spins: { word: SPINS, default: SPIN_TRIES, min: 0, max: 1000000, what: 'spin iterations before parking' },
  },
  sizeWords: (capacitySlots) => SLOTS + capacitySlots,
  init,
  tryPush,
  tryPop,
  pushMany,
  popMany,
  size,
  flush,
} satisfies RingSpec;
