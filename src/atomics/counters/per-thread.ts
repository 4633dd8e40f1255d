/**
 * One cell per thread, written only by that thread: adding needs no atomic operation, and a reader sums the cells.
 *
 * Source: McKenney, "Is parallel programming hard, and, if so, what can you do about it?", section 5.2 (statistical
 * counters). Differences: the cells are in one array with a tunable stride, so that false sharing can be produced on
 * purpose.
 *
 * Words (each group on its own line):
 *   THREADS        number of cells; constant after init
 *   STRIDE_BYTES   distance between cells; constant after init; on the line of THREADS
 *   CELLS…         one per thread, with 256 bytes reserved for each, the largest stride; written only by that thread
 *
 * Thread contract: `self` is from 0 to `threads` - 1, unique to each thread.
 * Misuse: two threads with one number lose additions, as in plain.ts; a number that is too large writes past the end of
 * the structure.
 * Progress: wait-free.
 * Plain stores: a cell has one writer, so no addition is lost, and aligned 32-bit stores never tear (ECMA-262 and
 * WebAssembly guarantee it). The memory models leave open *when* other threads see a store. A reader that has
 * synchronized with the adding threads (joined them, or seen a flag that they set atomically) sees all additions; any
 * other reader may see old values, and only the adding thread's next atomic operation forces a compiler to write the
 * latest one. An atomic store would not make reads exact either, and would cost as much as a shared counter: about 10
 * ns per call in JavaScript.
 * Reads: exact without concurrent additions if the reader has synchronized with the adding threads; otherwise
 * approximate.
 * Wrap: cells and sum are modulo 2^32; compare counts by difference.
 */
import type { CounterSpec, i32, Words } from '../../contract.ts';
import { LINE_WORDS } from '../layout.ts';

const THREADS: i32 = 0;
const STRIDE_BYTES: i32 = 1;
const CELLS: i32 = LINE_WORDS;

const DEFAULT_STRIDE_BYTES: i32 = 4 * LINE_WORDS;
const RESERVED_WORDS: i32 = 2 * LINE_WORDS;
const WIDEST_STRIDE_BYTES: i32 = 4 * RESERVED_WORDS;

export function init(words: Words, threads: i32): void {
  words[THREADS] = threads; // plain: not shared yet
  words[STRIDE_BYTES] = DEFAULT_STRIDE_BYTES; // plain: not shared yet
}

export function add(words: Words, self: i32, amount: i32): i32 {
  const at = cellAt(words, self);
  words[at] = (words[at] + amount) | 0; // LP. plain: only this thread writes the cell; for its readers see above
  return 0;
}

function cellAt(words: Words, self: i32): i32 {
  return (CELLS + Math.imul(self, words[STRIDE_BYTES] >> 2)) | 0; // plain: constant after init
}

export function read(words: Words): i32 {
  let sum: i32 = 0;
  const threads = words[THREADS]; // plain: constant after init
  // Ends at the last cell.
  for (let self: i32 = 0; self < threads; self++) {
    // No LP. [relaxed] races with add's plain store, see above; atomic, so that no compiler hoists the load out of a
    // loop
    sum = (sum + Atomics.load(words, cellAt(words, self))) | 0;
  }
  return sum;
}

export default {
  kind: 'counter',
  name: 'per-thread',
  title: 'Per-thread counter with plain stores',
  family: 'sharded',
  updates: 'exact',
  cells: 'per-thread',
  reads: 'quiescent',
  progress: 'wait-free',
  useWhen: 'numbered threads add constantly, and the total is needed only at the end or approximately',
  restrictions: [
    'each thread needs a number of its own: threads that share one lose additions',
    'a read is exact only after the reader has synchronized with the adding threads; before that it may be stale',
    'a read costs one load, and often a line transfer, per thread',
    '256 bytes reserved per thread',
  ],
  sources: [
    {
      who: 'McKenney',
      year: 2023,
      what: 'Is parallel programming hard, and, if so, what can you do about it?, section 5.2',
      url: 'https://arxiv.org/abs/1701.00854',
    },
  ],
  layout: { THREADS, STRIDE_BYTES, CELLS },
  legend: { records: { cell: { at: CELLS, length: (words) => words[STRIDE_BYTES] / 4 } } },
  freeRunning: ['CELLS'],
  tunables: {
    strideBytes: {
      word: STRIDE_BYTES,
      default: DEFAULT_STRIDE_BYTES,
      min: 4,
      max: WIDEST_STRIDE_BYTES,
      what: 'bytes between cells, a multiple of 4',
    },
  },
  sizeWords: (threads) => CELLS + threads * RESERVED_WORDS,
  init,
  add,
  read,
} satisfies CounterSpec;
