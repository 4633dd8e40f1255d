/**
 * A database of account balances: immutable versions behind one mutable root pointer. All its state is in `words`, which
 * the threads share. `self` is the caller's index, from 0 to threads - 1. The handout has the specification.
 */
import { LINE_WORDS } from '../../../../../src/atomics/layout.ts';
import { pause } from '../../../../../src/atomics/pause.ts';
import type { i32, RegisterSpec, Words } from '../../../../../src/contract.ts';

/** No transfer may take an account below this balance. */
const MIN_BALANCE: i32 = -100;

// #omit Your constants, as in `const NAME: i32 = 2 * LINE_WORDS;`, and helper functions go here.
/** The current version. A version is named by the index of its first word. */
const ROOT: i32 = 0;
/** Constant after init, so plain reads are safe. */
const THREADS: i32 = LINE_WORDS;
const ACCOUNTS: i32 = LINE_WORDS + 1;
/** One hazard pointer per thread, each on its own cache line. Then come threads + 1 versions for each thread. */
const HAZARDS: i32 = 2 * LINE_WORDS;
const NONE: i32 = 0;

function hazardOf(thread: i32): i32 {
  return (HAZARDS + thread * LINE_WORDS) | 0;
}

function versionOf(threads: i32, accounts: i32, owner: i32, nth: i32): i32 {
  return (hazardOf(threads) + Math.imul(Math.imul(owner, threads + 1) + nth, accounts)) | 0;
}

/** Returns the current version, which is not reused until this thread changes its hazard pointer. */
function protect(words: Words, self: i32): i32 {
  // Repeats only if another thread has committed.
  while (true) {
    const version = Atomics.load(words, ROOT); // [relaxed] validated below
    Atomics.store(words, hazardOf(self), version); // [seq-cst] before the next load; pairs with isProtected's load
    if (Atomics.load(words, ROOT) === version) return version; // [seq-cst] pairs with the commits; LP of a read
  }
}

function release(words: Words, self: i32): void {
  Atomics.store(words, hazardOf(self), NONE); // [release] pairs with isProtected's load
}

function isProtected(words: Words, version: i32): boolean {
  for (let thread: i32 = 0; thread < words[THREADS]; thread++) {
    if (Atomics.load(words, hazardOf(thread)) === version) return true; // [seq-cst] pairs with protect and release
  }
  return false;
}

/**
 * Returns a version that no thread can read. Call it after protect: only the owner publishes a version, so none of this
 * thread's versions but the protected one can be current. It has one more than there are hazard pointers.
 */
function allocate(words: Words, self: i32): i32 {
  const threads = words[THREADS];
  let nth: i32 = 0;
  while (isProtected(words, versionOf(threads, words[ACCOUNTS], self, nth))) nth = nth === threads ? 0 : (nth + 1) | 0;
  return versionOf(threads, words[ACCOUNTS], self, nth);
}
// #end

/** How many words the database needs for 1 to 64 threads and 1 to 1,024 accounts. */
export function sizeWords(threads: i32, accounts: i32): i32 {
  // #hole return the size of your memory layout
  return versionOf(threads, accounts, threads, 0);
  // #end
}

/** Makes zeroed words a database in which every balance is 0. Runs once, before the words are shared. */
export function init(words: Words, threads: i32, accounts: i32): void {
  // #hole initialize the database
  words[THREADS] = threads; // plain: not shared yet, like the next two
  words[ACCOUNTS] = accounts;
  words[ROOT] = versionOf(threads, accounts, 0, 0);
  // #end
}

/** A read-only transaction: copies the balance of each account i to `into[at + i]`. */
export function readAll(words: Words, self: i32, into: Words, at: i32): void {
  // #hole read a consistent snapshot without blocking
  const version = protect(words, self);
  for (let i: i32 = 0; i < words[ACCOUNTS]; i++) into[at + i] = words[version + i]; // plain: protected
  release(words, self);
  // #end
}

/** A write-only transaction: sets the balance of each account i to `from[at + i]`. */
export function writeAll(words: Words, self: i32, from: Words, at: i32): void {
  // #hole replace all balances atomically
  protect(words, self);
  const fresh = allocate(words, self);
  for (let i: i32 = 0; i < words[ACCOUNTS]; i++) words[fresh + i] = from[at + i]; // plain: not published yet
  Atomics.store(words, ROOT, fresh); // LP. [seq-cst] pairs with protect's loads. Nothing was read, so nothing conflicts.
  release(words, self);
  // #end
}

/** Moves `amount` from `payer` to `payee`. If that would take `payer` below MIN_BALANCE, changes nothing and returns false. */
export function transfer(words: Words, self: i32, payer: i32, payee: i32, amount: i32): boolean {
  // #hole transfer the amount atomically, or decline
  // Repeats only if another thread has committed.
  while (true) {
    const current = protect(words, self);
    // plain: here and below, `current` is protected and `next` is not published yet
    if (((words[current + payer] - amount) | 0) < MIN_BALANCE) {
      release(words, self);
      return false;
    }
    const next = allocate(words, self);
    for (let i: i32 = 0; i < words[ACCOUNTS]; i++) words[next + i] = words[current + i];
    words[next + payer] -= amount;
    words[next + payee] += amount;
    // LP. [seq-cst] pairs with protect's loads. `current` is still protected, so success means no commit in between.
    if (Atomics.compareExchange(words, ROOT, current, next) === current) break;
    pause();
  }
  release(words, self);
  return true;
  // #end
}

// The rest connects your database to the grader and the labs. Apart from `layout`, leave it as it is.

export function readInto(words: Words, self: i32, into: Words, at: i32): i32 {
  readAll(words, self, into, at);
  return 0;
}

export function writeFrom(words: Words, self: i32, from: Words, at: i32): i32 {
  writeAll(words, self, from, at);
  return 0;
}

export default {
  layout: {
    // #omit Traces name words after your constants. If they miss one, list it here, as in `FIRST, SECOND,`.
    ROOT,
    THREADS,
    ACCOUNTS,
    HAZARDS,
    // #end
  },
  kind: 'register',
  name: '14.1-one-pointer-database',
  title: 'Your database of exercise 14.1',
  family: 'exercise',
  values: 'whole',
  readersWrite: 'own-line',
  readersMeetWriter: 'retry',
  writersWaitFor: 'place',
  progress: 'blocking',
  useWhen: 'for teaching and comparison only',
  restrictions: ['at most 64 threads', 'retries are not counted'],
  sources: [{ who: 'crosscore', year: 2026, what: 'exercise 14.1' }],
  freeRunning: [],
  copies: (threads) => Math.round((sizeWords(threads, 1024) - sizeWords(threads, 512)) / 512),
  sizeWords,
  init,
  readInto,
  writeFrom,
  transfer,
} satisfies RegisterSpec & { transfer: typeof transfer };
