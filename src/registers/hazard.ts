/**
 * Hazard pointers: a reader announces on its own line which copy it reads; a writer takes a copy that is neither the
 * newest nor announced by any thread. No thread waits for another.
 *
 * Source: Michael, "Hazard pointers: safe memory reclamation for lock-free objects", IEEE TPDS 15(6), 2004.
 * Differences: a fixed number of copies, large enough that one is always free, instead of lists of retired ones; a
 * reader leaves its hazard set after the read, so that it need not announce the same copy again: without writes, a read
 * stores nothing.
 *
 * Words (each group on its own line):
 *   ROOT         position of the newest copy; written by every writer
 *   VALUE_WORDS  words of the value; constant after init, like the next three, and on the line of ROOT, as every reader
 *                needs them
 *   STRIDE       distance between copies
 *   THREADS      number of threads
 *   HAZARDS      end of the copies and start of the hazards
 *   COPIES…      2 × THREADS, rounded up to whole lines, each with two words before its value:
 *     TAKEN      free-running: even while the copy is the newest or belongs to a writer, odd (FREE) while any writer
 *                may take it; written by the writer that takes the copy and by the one that replaces it
 *     padding    aligns all values to 8 bytes, which bulk copies need
 *   hazards…     one line per thread: position of the copy that it reads or has read last, or 0; written by that thread
 *
 * Thread contract: `self` is from 0 to `threads` - 1, unique to each thread.
 * Progress: lock-free. A reader retries only if a write was published between its load of ROOT and the one after its
 * announcement. A writer searches for a free copy. At any moment there is one: the newest is not free, and each other
 * thread blocks at most one copy by its hazard and one by a write in progress; this thread's own hazard does not count,
 * as it is not reading. So if a writer has searched all copies without success, some were announced or taken during the
 * search. That need not involve a concurrent write: a reader that loaded ROOT long ago may announce that copy just
 * before the writer checks it. But only a copy that has been replaced since that load can obstruct a writer in this
 * way, and before its next announcement the reader must load ROOT again and find another copy there. So each such
 * obstruction is paid for by a write since then, and a write pays once per reader. Threads that stop forever block no
 * further copies.
 * Reuse and ABA: a writer checks that a copy is FREE, then that no hazard holds it, and then takes it by a
 * compare-and-swap of the TAKEN value that it read first. If that succeeds, the copy was free all the while, so it was
 * never the newest, and a reader that announces it later finds another one at ROOT. A hazard left from an earlier read
 * protects like a new one: it was announced before the current load of ROOT, which is all that matters.
 * Wrap: the compare-and-swap is wrong only if that copy has been taken exactly 2^31 times, or a multiple, since TAKEN
 * was read.
 */
import { copyWords } from '../atomics/copy.ts';
import { LINE_WORDS } from '../atomics/layout.ts';
import type { i32, RegisterSpec, Words } from '../contract.ts';
import { wholeLines } from './_copy.ts';

const ROOT: i32 = 0;
const VALUE_WORDS: i32 = 1;
const STRIDE: i32 = 2;
const THREADS: i32 = 3;
const HAZARDS: i32 = 4;
const COPIES: i32 = LINE_WORDS;

// Relative to the copy.
const TAKEN: i32 = 0;
const VALUE: i32 = 2;

/** Set in TAKEN while no thread owns the copy. */
const FREE: i32 = 1;

export function init(words: Words, threads: i32, valueWords: i32): void {
  const stride = strideOf(valueWords);
  const end = (COPIES + Math.imul(threads << 1, stride)) | 0;
  words[ROOT] = COPIES; // plain: not shared yet, as all words here
  words[VALUE_WORDS] = valueWords;
  words[STRIDE] = stride;
  words[THREADS] = threads;
  words[HAZARDS] = end;
  // The first copy is the newest; all others are free.
  for (let copy = (COPIES + stride) | 0; copy < end; copy = (copy + stride) | 0) words[copy + TAKEN] = FREE;
}

function strideOf(valueWords: i32): i32 {
  return wholeLines((VALUE + valueWords) | 0);
}

function hazardOf(words: Words, self: i32): i32 {
  return (words[HAZARDS] + Math.imul(self, LINE_WORDS)) | 0; // plain: constant after init
}

export function readInto(words: Words, self: i32, into: Words, at: i32): i32 {
  const hazard = hazardOf(words, self);
  let announced: i32 = 0;
  // LP if the copy is announced already. [seq-cst] and [acquire] as in the loop.
  let copy = Atomics.load(words, ROOT);
  // Ends when the copy at ROOT is the announced one; each iteration but the first proves that a write was published
  // meanwhile. plain: only this thread writes its hazard.
  while (words[hazard] !== copy) {
    // [seq-cst] Dekker with writeFrom: the hazard before the load of ROOT here, ROOT before the loads of hazards there.
    // [release] after the reads of the previously announced copy; pairs with isHazard's [acquire] load.
    Atomics.store(words, hazard, copy);
    // LP if it is the last. [seq-cst] as above; [acquire] sees the copy, pairs with writeFrom's [release] exchange.
    copy = Atomics.load(words, ROOT);
    announced = (announced + 1) | 0;
  }
  copyWords(into, at, words, (copy + VALUE) | 0, words[VALUE_WORDS]); // plain: announced; constant after init
  return announced === 0 ? 0 : (announced - 1) | 0;
}

export function writeFrom(words: Words, self: i32, from: Words, at: i32): i32 {
  const stride = words[STRIDE]; // plain: constant after init
  let failed: i32 = 0;
  // Each thread starts at its own copy, so that writers do not collide at the first free one. plain: constant after
  // init.
  let copy = (COPIES + Math.imul(self << 1, stride)) | 0;
  // Ends at a copy that no thread reads or owns. A failed exchange proves that another writer took the copy; a full
  // search without success, that other threads took or announced copies meanwhile. Each announcement is paid for by a
  // write since its reader's load of ROOT.
  while (true) {
    // [acquire] it has been replaced; pairs with the [release] store of TAKEN below.
    const taken = Atomics.load(words, copy + TAKEN);
    if ((taken & FREE) !== 0 && !isHazard(words, self, copy)) {
      // [relaxed] success: the copy has not been taken since TAKEN was read, so no thread reads it, and this thread now
      // owns it.
      if (Atomics.compareExchange(words, copy + TAKEN, taken, (taken + 1) | 0) === taken) break;
      failed = (failed + 1) | 0;
    }
    copy = (copy + stride) | 0;
    if (copy === words[HAZARDS]) copy = COPIES; // plain: constant after init
  }
  // plain: owned by this thread; constant after init
  copyWords(words, (copy + VALUE) | 0, from, at, words[VALUE_WORDS]);
  // LP. [release] publishes the copy; [acquire] of the replaced one, to free it. [seq-cst] before later loads of
  // hazards, see readInto.
  const replaced = Atomics.exchange(words, ROOT, copy);
  // [release] free from now on, and no longer at ROOT; pairs with the [acquire] load of TAKEN above.
  // plain: the writer that took the copy wrote TAKEN last, and published it by the exchange.
  Atomics.store(words, replaced + TAKEN, (words[replaced + TAKEN] + 1) | 0);
  return failed;
}

/** Whether another thread reads this copy, or has read it last. */
function isHazard(words: Words, self: i32, copy: i32): boolean {
  const threads = words[THREADS]; // plain: constant after init
  for (let other: i32 = 0; other < threads; other++) {
    // [seq-cst] see readInto; [acquire] orders the thread's earlier reads before this write; pairs with readInto's
    // store of its hazard.
    if (other !== self && Atomics.load(words, hazardOf(words, other)) === copy) return true;
  }
  return false;
}

export default {
  kind: 'register',
  name: 'hazard',
  title: 'Hazard pointers: readers announce the copy that they read',
  family: 'reclamation',
  values: 'whole',
  readersWrite: 'own-line',
  readersMeetWriter: 'retry',
  writersWaitFor: 'nothing',
  progress: 'lock-free',
  useWhen: 'no thread may block another, however slow it is, and reads far outnumber writes',
  restrictions: [
    'per thread, two copies of the value and one line',
    'a writer checks the lines of all threads, several times if they hold many copies',
    'after every write, each reader must announce the new copy and check again',
    'the number of threads is fixed at init',
    '32-bit counts: a writer can overwrite a copy in use if it is paused while that copy is taken an exact multiple of 2^31 times',
  ],
  sources: [
    {
      who: 'Michael',
      year: 2004,
      what: 'Hazard pointers: safe memory reclamation for lock-free objects',
      url: 'https://doi.org/10.1109/TPDS.2004.8',
    },
  ],
  layout: { ROOT, VALUE_WORDS, STRIDE, THREADS, HAZARDS, TAKEN: COPIES + TAKEN },
  legend: {
    records: {
      copy: {
        at: COPIES,
        length: (words) => words[STRIDE],
        count: (words) => 2 * words[THREADS],
        words: { TAKEN, VALUE },
      },
      hazard: { at: (words) => words[HAZARDS], length: LINE_WORDS },
    },
    bits: { TAKEN: { FREE } },
    pointers: ['ROOT', 'hazard'],
  },
  freeRunning: ['TAKEN'],
  copies: (threads) => 2 * threads,
  sizeWords: (threads, valueWords) => COPIES + 2 * threads * strideOf(valueWords) + threads * LINE_WORDS,
  init,
  readInto,
  writeFrom,
} satisfies RegisterSpec;
