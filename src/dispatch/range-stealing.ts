/**
 * Each thread gets an equal share in advance and takes its units one by one, from a line of its own. A thread that has
 * none left steals the second half of another's. Threads meet only at the end, so units may be short, and the job is
 * balanced all the same.
 *
 * Source: the schedule `static_steal` of LLVM's OpenMP runtime, which keeps the ends of a range in one word too.
 * Differences: a half instead of a quarter is stolen; the ends have 16 bits each, so above 65,535 units they count
 * blocks of 2^BITS units.
 *
 * Words:
 *   UNITS     number of units; on the same line BITS, and THREADS, constant after init. Constant during a job
 *   RANGES…   one line per thread: its blocks, from the first (high half) to the end (low half), empty if both are equal
 *
 * Line transfers: none per unit; two or more per theft, of which there are O(threads × log(units)).
 *
 * Thread contract: `start` from one thread while no other takes; each `self` belongs to one thread. Progress: lock-free:
 * a compare-and-swap fails only because another thread has taken blocks of the same range. Between a thief's two writes
 * the stolen blocks are in no range, and another thread may find nothing and end early: the thief executes them.
 * ABA: equal words hold the same blocks, and a block that is taken never returns to a range.
 */
import { LINE_WORDS } from '../atomics/layout.ts';
import type { DispatchSpec, i32, Words } from '../contract.ts';
import { firstOfShare } from './_shares.ts';

const UNITS: i32 = 0;
const BITS: i32 = 1;
const THREADS: i32 = 2;
const RANGES: i32 = LINE_WORDS;

const HALF: i32 = 16;
const MASK: i32 = 0xffff;

function rangeOf(thread: i32): i32 {
  return (RANGES + Math.imul(thread, LINE_WORDS)) | 0;
}

export function init(words: Words, threads: i32): void {
  words[THREADS] = threads; // plain: not shared yet
}

export function start(words: Words, units: i32): void {
  const threads = words[THREADS]; // plain: no thread takes during `start`, as below
  let bits: i32 = 0;
  while ((units - 1) >> bits >= MASK) bits = (bits + 1) | 0; // ends when the number of blocks fits in half a word
  words[UNITS] = units;
  words[BITS] = bits;
  const blocks = (units + (1 << bits) - 1) >> bits;
  let first: i32 = 0;
  for (let thread: i32 = 0; thread < threads; thread++) {
    const next = firstOfShare(blocks, threads, (thread + 1) | 0);
    words[rangeOf(thread)] = (first << HALF) | next;
    first = next;
  }
}

export function take(words: Words, self: i32, into: Words, at: i32): i32 {
  const mine = rangeOf(self);
  let range: i32 = Atomics.load(words, mine); // [relaxed] the compare-and-swap below confirms it
  // Ends with a block, or when the range is empty.
  while (!isEmpty(range)) {
    // LP. [relaxed] success alone makes the block belong to this thread; what publishes the job also publishes its data
    const found = Atomics.compareExchange(words, mine, range, (range + (1 << HALF)) | 0);
    if (found === range) return unitsOf(words, (range >> HALF) & MASK, into, at);
    range = found;
  }
  return steal(words, self, into, at);
}

function isEmpty(range: i32): boolean {
  return ((range >> HALF) & MASK) === (range & MASK);
}

/** Asks each other thread once. Takes the first of the stolen blocks, and makes the others this thread's range. */
function steal(words: Words, self: i32, into: Words, at: i32): i32 {
  const threads = words[THREADS]; // plain: constant after init
  for (let i: i32 = 1; i < threads; i++) {
    const next = (self + i) | 0;
    const victim = rangeOf(next < threads ? next : (next - threads) | 0);
    let range: i32 = Atomics.load(words, victim); // [relaxed] the compare-and-swap below confirms it
    // Ends with a theft, or when the victim's range is empty.
    while (!isEmpty(range)) {
      const first = (range >> HALF) & MASK;
      const end = range & MASK;
      const middle = (first + ((end - first) >> 1)) | 0;
      // LP. [relaxed] success alone makes the blocks from `middle` on belong to this thread
      const found = Atomics.compareExchange(words, victim, range, (first << HALF) | middle);
      if (found === range) {
        // [relaxed] this thread's range is empty, and no other thread changes an empty range
        Atomics.store(words, rangeOf(self), ((middle + 1) << HALF) | end);
        return unitsOf(words, middle, into, at);
      }
      range = found;
    }
  }
  return 0;
}

/** The last block may be shorter. */
function unitsOf(words: Words, block: i32, into: Words, at: i32): i32 {
  const bits = words[BITS]; // plain: constant during a job, as UNITS
  const first = block << bits;
  const left = (words[UNITS] - first) | 0;
  into[at] = first; // plain: the caller's own words
  return left < 1 << bits ? left : 1 << bits;
}

export default {
  kind: 'dispatch',
  name: 'range-stealing',
  title: 'Equal shares, with stealing',
  family: 'stealing',
  assigns: 'with-stealing',
  takes: 'unit',
  progress: 'lock-free',
  useWhen: 'units take less than a microsecond, or there are many threads',
  restrictions: [
    'in a job of more than 65,535 units, a thread claims several units at once',
    'a thread may end while another has units left',
  ],
  sources: [
    {
      who: 'LLVM',
      year: 2024,
      what: 'OpenMP runtime, kmp_dispatch.cpp, schedule static_steal',
      url: 'https://github.com/llvm/llvm-project/blob/main/openmp/runtime/src/kmp_dispatch.cpp',
    },
  ],
  layout: { UNITS, BITS, THREADS, RANGES },
  legend: { records: { range: { at: RANGES, length: LINE_WORDS } } },
  freeRunning: [],
  sizeWords: (threads) => (threads + 1) * LINE_WORDS,
  init,
  start,
  take,
} satisfies DispatchSpec;
