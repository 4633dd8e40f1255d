/**
 * A mutex that spins only as long as spinning has paid off recently, then parks. A waiting thread pauses for about a
 * microsecond between polls, so that the holder keeps the line and can reacquire the lock cheaply. On an AMD EPYC,
 * four times that pause gains a tenth with 100 ns inside the lock, but loses a fifth with 1 µs of work outside.
 *
 * Source: the three states of Drepper, "Futexes are tricky", 2011; the adaptive spin limit of HotSpot's ObjectMonitor
 * (Dice: longer after a spin that acquired the lock, shorter after one that did not). Differences: the limit counts
 * polls with a long back-off, not loop iterations (Anderson 1990 on back-off).
 *
 * Words (each on its own line):
 *   STATE     FREE, HELD or CONTENDED (_three-states.ts); written by every thread
 *   PATIENCE  polls that the next waiting thread makes; written by threads that have waited
 *   SPINS     upper limit for PATIENCE; constant after init
 *   SLEEPERS  threads that sleep, or are about to; on the line of SPINS
 *
 * Thread contract: only the holder calls `unlock`. Not reentrant.
 * Misuse: unlocking a free lock is detected. Unlocking a lock that another thread holds admits a second thread, and
 * locking twice deadlocks: the state does not record the holder.
 * Progress: blocking. Fairness: none; a running thread overtakes sleeping ones and those that back off.
 */
import { STAY_AWAY } from '../atomics/backoff.ts';
import { LINE_WORDS } from '../atomics/layout.ts';
import { pause } from '../atomics/pause.ts';
import { wake } from '../atomics/wait.ts';
import type { i32, LockSpec, Words } from '../contract.ts';
import { announceAndWait, CONTENDED, FOR_EVER, FREE, HELD } from './_three-states.ts';

const STATE: i32 = 0;
const PATIENCE: i32 = LINE_WORDS;
const SPINS: i32 = 2 * LINE_WORDS;
const SLEEPERS: i32 = 2 * LINE_WORDS + 1;

/**
 * Upper limit in polls, about 20 µs: the cost of a wake-up on the virtual machine of reports/gallery. The worst case
 * there is twice the best.
 */
const MOST_LOOKS: i32 = 16;
/** Lower limit: with 0, the lock could not notice that critical sections have become short again. */
const LEAST_LOOKS: i32 = 2;

/** Polls after the thread has announced itself, about 1.5 µs. */
const LAST_LOOKS: i32 = 30; // [explored as 1] affects timing only

export function init(words: Words, threads: i32): void {
  words[PATIENCE] = MOST_LOOKS; // plain: not shared yet
  words[SPINS] = MOST_LOOKS; // plain: not shared yet
}

export function lock(words: Words, self: i32): i32 {
  return tryLock(words, self) ? 0 : waitAndLock(words, self, FOR_EVER);
}

export function lockFor(words: Words, self: i32, timeoutUs: i32): boolean {
  if (tryLock(words, self)) return true;
  return timeoutUs > 0 && waitAndLock(words, self, timeoutUs) >= 0;
}

/** Spin, then park. Returns the number of failed attempts, including the caller's, or -1 on timeout. */
function waitAndLock(words: Words, self: i32, timeoutUs: i32): i32 {
  let failed: i32 = 1;
  const looks = patience(words);
  for (let look: i32 = 0; look < looks; look++) {
    stayAway();
    // [relaxed] load before the CAS, so that waiting threads do not take the line from the holder.
    if (Atomics.load(words, STATE) === FREE) {
      if (tryLock(words, self)) {
        learn(words, (looks + 1) | 0);
        return failed;
      }
      failed = (failed + 1) | 0;
    }
  }
  learn(words, (looks - (looks >> 2) - 1) | 0);
  const more = announceAndWait(words, STATE, SLEEPERS, LAST_LOOKS, timeoutUs);
  return more < 0 ? -1 : (failed + more) | 0;
}

function stayAway(): void {
  for (let i: i32 = 0; i < STAY_AWAY; i++) pause();
}

function patience(words: Words): i32 {
  const learnt = Atomics.load(words, PATIENCE); // [relaxed] a hint; any value that it has had will do
  const most = words[SPINS]; // plain: constant after init
  return learnt < most ? learnt : most;
}

/** If two threads write at once, one update is lost. PATIENCE is only a hint. */
function learn(words: Words, looks: i32): void {
  const kept: i32 = looks < LEAST_LOOKS ? LEAST_LOOKS : looks > MOST_LOOKS ? MOST_LOOKS : looks;
  // [relaxed] both: a hint; stored only on a change, so that its readers keep the line
  if (Atomics.load(words, PATIENCE) !== kept) Atomics.store(words, PATIENCE, kept);
}

export function unlock(words: Words, self: i32): boolean {
  // LP. [release] publishes the holder's writes; pairs with tryLock's [acquire] CAS and waitAndLock's [acquire]
  // exchange.
  const state = Atomics.exchange(words, STATE, FREE);
  if (state === CONTENDED) wake(words, STATE, 1);
  return state !== FREE;
}

export function tryLock(words: Words, self: i32): boolean {
  // LP. [acquire] success: the lock was free and this thread now holds it; pairs with unlock's [release] exchange.
  return Atomics.compareExchange(words, STATE, FREE, HELD) === FREE;
}

export default {
  kind: 'lock',
  name: 'adaptive',
  title: 'Adaptive mutex: spins while that pays off, then sleeps',
  family: 'parking',
  fairness: 'none',
  waiting: 'spin-then-park',
  sharedBy: 'many',
  detects: 'free-unlock',
  progress: 'blocking',
  useWhen: 'critical sections are short and throughput matters; with long ones it parks like any other mutex',
  restrictions: [
    'not starvation-free',
    'a waiting thread may notice a free lock up to 32 pauses late (a few microseconds)',
    'locking twice deadlocks',
  ],
  sources: [
    { who: 'Drepper', year: 2011, what: 'Futexes are tricky', url: 'https://www.akkadia.org/drepper/futex.pdf' },
    {
      who: 'Anderson',
      year: 1990,
      what: 'The performance of spin lock alternatives for shared-memory multiprocessors',
      url: 'https://doi.org/10.1109/71.80120',
    },
  ],
  layout: { STATE, PATIENCE, SPINS, SLEEPERS },
  legend: { values: { STATE: { FREE, HELD, CONTENDED } } },
  freeRunning: [],
  tunables: {
    spins: { word: SPINS, default: MOST_LOOKS, min: 0, max: MOST_LOOKS, what: 'maximum polls before parking' },
  },
  sizeWords: () => 3 * LINE_WORDS,
  init,
  lock,
  unlock,
  tryLock,
  lockFor,
} satisfies LockSpec;
