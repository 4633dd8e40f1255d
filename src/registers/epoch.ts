/**
 * Epoch-based reclamation: a reader announces on its own line in which epoch it reads; a copy is overwritten only when
 * no thread reads in an epoch in which that copy was reachable.
 *
 * Source: Fraser, "Practical lock-freedom", PhD thesis, Cambridge 2004, section 5.2.3; the idea of a grace period is
 * from McKenney & Slingwine, "Read-copy update: using execution history to solve concurrency problems", PDCS 1998.
 * Differences: every write starts an epoch, so the number of the last write is the epoch and also identifies the newest
 * copy; copies are reused in turn instead of from a free list; one mutex for all writers.
 *
 * Words (each group on its own line):
 *   LOCK…        writers' mutex, two lines
 *   ROOT         number of the last write, which is the epoch; free-running, a write adds STEP; written by the holder
 *                of the mutex
 *   VALUE_WORDS  words of the value; constant after init, like the next three, and on the line of ROOT, as every reader
 *                needs them
 *   STRIDE       distance between copies
 *   THREADS      number of threads
 *   FIRST        the first copy
 *   NAP          always 0, an address to sleep on; on the same line
 *   READERS…     one line per thread: OUTSIDE 0, or, while it reads, an epoch with READING set; written by that thread
 *   copies…      COPIES of them, rounded up to whole lines; write w uses copy (w / STEP) modulo COPIES
 *
 * Thread contract: `self` is from 0 to `threads` - 1, unique to each thread.
 * Progress: a read is wait-free. A write is blocking: it waits for the previous writer, and for readers that started
 * before the last COPIES - 1 writes. A reader that stops forever during a read lets at most COPIES - 1 more writes
 * through, and then blocks all writers.
 * Reuse: a reader loads ROOT, announces that value, and loads ROOT again; the copy that it then reads belongs to the
 * announced epoch or a later one, as ROOT only increases. So any thread that may be reading the copy of write w has
 * announced w or an earlier number, and the writer that needs that copy waits for all of these. A reader that announces
 * after the writer has checked its line finds ROOT no older than at that check.
 * Wrap: writers wait for every announcement except the last COPIES - 1 epochs, so an old one never looks like a future
 * one. It looks recent only if the reader is descheduled between its first load of ROOT and its second one for a
 * multiple of 2^31 writes, less at most COPIES - 1.
 */
import { relax, STAY_CLOSE } from '../atomics/backoff.ts';
import { copyWords } from '../atomics/copy.ts';
import { LINE_WORDS } from '../atomics/layout.ts';
import { requireWords } from '../atomics/misuse.ts';
import type { i32, RegisterSpec, Words } from '../contract.ts';
import { init as initLock, LOCK_WORDS, lock, SPIN_TRIES, SPINS, unlock } from '../locks/futex.ts';
import { wholeLines } from './_copy.ts';

const ROOT: i32 = LOCK_WORDS;
const VALUE_WORDS: i32 = LOCK_WORDS + 1;
const STRIDE: i32 = LOCK_WORDS + 2;
const THREADS: i32 = LOCK_WORDS + 3;
const FIRST: i32 = LOCK_WORDS + 4;
const NAP: i32 = LOCK_WORDS + 5;
const READERS: i32 = LOCK_WORDS + LINE_WORDS;

/** A power of two, since ROOT wraps: the newest copy, the next one to write, and two for slow readers. */
const COPIES: i32 = 4;
/** Keeps the lowest bit free for READING. */
const STEP: i32 = 2;
/** The span of the epochs whose copies the next write leaves alone. */
const RECENT: i32 = STEP * (COPIES - 1);

const OUTSIDE: i32 = 0;
/** Distinguishes an announced epoch from OUTSIDE. */
const READING: i32 = 1;

export function init(words: Words, threads: i32, valueWords: i32): void {
  initLock(words, threads);
  words[VALUE_WORDS] = valueWords; // plain: not shared yet, as all words here
  words[STRIDE] = wholeLines(valueWords);
  words[THREADS] = threads;
  words[FIRST] = readerOf(threads);
}

function readerOf(self: i32): i32 {
  return (READERS + Math.imul(self, LINE_WORDS)) | 0;
}

function copyOf(words: Words, root: i32): i32 {
  return (words[FIRST] + Math.imul((root >> 1) & (COPIES - 1), words[STRIDE])) | 0; // plain: constant after init
}

export function readInto(words: Words, self: i32, into: Words, at: i32): i32 {
  requireWords(into);
  const reader = readerOf(self);
  const epoch = Atomics.load(words, ROOT); // [relaxed] an older value only makes writers wait longer
  // [seq-cst] Dekker with writeFrom: the announcement before the load of ROOT here, ROOT before the loads of
  // announcements there.
  Atomics.store(words, reader, epoch | READING);
  // LP. [seq-cst] as above; sees the copy, pairs with writeFrom's store of ROOT.
  const root = Atomics.load(words, ROOT);
  copyWords(into, at, words, copyOf(words, root), words[VALUE_WORDS]); // plain: announced; constant after init
  // [release] after the reads of the copy; pairs with awaitReader's [acquire] load
  Atomics.store(words, reader, OUTSIDE);
  return 0;
}

export function writeFrom(words: Words, self: i32, from: Words, at: i32): i32 {
  requireWords(from);
  const failed = lock(words, self);
  const next = (words[ROOT] + STEP) | 0; // plain: only the holder of the mutex writes ROOT
  awaitReaders(words, (next - RECENT) | 0);
  // plain: no thread reads this copy; constant after init
  copyWords(words, copyOf(words, next), from, at, words[VALUE_WORDS]);
  // LP. [seq-cst] before later writers' loads of the announcements, see readInto. [release] publishes the copy.
  Atomics.store(words, ROOT, next);
  unlock(words, self);
  return failed;
}

/** Returns when each thread has been seen outside, or in an epoch from `oldest` to the current one. */
function awaitReaders(words: Words, oldest: i32): void {
  const threads = words[THREADS]; // plain: constant after init
  for (let self: i32 = 0; self < threads; self++) awaitReader(words, readerOf(self), oldest);
}

function awaitReader(words: Words, reader: i32, oldest: i32): void {
  let paused: i32 = 0;
  // Ends when that thread has finished its current read.
  while (true) {
    // [seq-cst] see readInto; [acquire] orders that thread's reads before this write; pairs with readInto's stores of
    // its line.
    const announced = Atomics.load(words, reader);
    const ahead = (announced - oldest) | 0;
    if (announced === OUTSIDE || (ahead >= 0 && ahead < RECENT)) return;
    paused = relax(words, NAP, paused, STAY_CLOSE);
  }
}

export default {
  kind: 'register',
  name: 'epoch',
  title: 'Epoch-based reclamation: readers announce their epoch',
  family: 'reclamation',
  values: 'whole',
  readersWrite: 'own-line',
  readersMeetWriter: 'go-on',
  writersWaitFor: 'place',
  progress: 'blocking',
  useWhen:
    'read time must not depend on writers, writers may wait for a slow reader, and the number of copies must not grow with threads',
  restrictions: [
    'every read makes two stores to its own line, even without writers',
    'a preempted reader blocks writers after a few more writes, but no other reader',
    'one writer at a time, and each write checks the lines of all threads',
    'the number of threads is fixed at init',
    '32-bit epochs: a read can be torn if it is paused for a multiple of 2^31 writes, or for up to three writes fewer',
  ],
  sources: [
    {
      who: 'McKenney & Slingwine',
      year: 1998,
      what: 'Read-copy update: using execution history to solve concurrency problems, PDCS 1998',
    },
    {
      who: 'Fraser',
      year: 2004,
      what: 'Practical lock-freedom, section 5.2.3 (epoch-based reclamation)',
      url: 'https://www.cl.cam.ac.uk/techreports/UCAM-CL-TR-579.html',
    },
  ],
  layout: { ROOT, VALUE_WORDS, STRIDE, THREADS, FIRST, NAP, READERS },
  legend: {
    records: {
      reader: { at: READERS, length: LINE_WORDS, count: (words) => words[THREADS] },
      copy: { at: (words) => words[FIRST], length: (words) => words[STRIDE] },
    },
    values: { reader: { OUTSIDE } },
    bits: { reader: { READING } },
  },
  freeRunning: ['ROOT'],
  tunables: {
    spins: { word: SPINS, default: SPIN_TRIES, min: 0, max: 1000000, what: 'spin iterations before a writer parks' },
  },
  copies: () => COPIES,
  sizeWords: (threads, valueWords) => READERS + threads * LINE_WORDS + COPIES * wholeLines(valueWords),
  init,
  readInto,
  writeFrom,
} satisfies RegisterSpec;
