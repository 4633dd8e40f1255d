/**
 * `park` without its waiter count: every advance calls `wake`, whether or not a thread sleeps. A control that shows
 * what the count saves.
 *
 * Source: Reed & Kanodia, "Synchronization with eventcounts and sequencers", CACM 22(2), 1979, for the operations. The
 * only difference from park.ts is the missing WAITERS. V8 protects the waiter lists of all words of a process with one
 * mutex, so an advance also contends with threads that sleep or wake on unrelated words.
 *
 * Words:
 *   COUNT  free-running: the number of advances; written by every thread that advances
 *
 * Thread contract: any thread may advance or wait; `self` is not used. A count to wait for is at most 2^31 - 1 ahead.
 * Misuse: waiting for a count that is never reached blocks forever.
 * Progress: blocking; `advance` takes the engine's lock. Fairness: an advance wakes all waiters; those that wait for a
 * later count sleep again. Zeroed words are a count of 0.
 * No lost wake-up: an advance changes COUNT before it wakes. `park` compares COUNT and goes to sleep in one step under
 * the engine's lock, which `wake` also takes: either `wake` finds the waiter asleep, or the waiter compares later and
 * sees the new count.
 * Wrap: as in park.ts.
 */
import type { EventcountSpec, i32, Words } from '../../contract.ts';
import { LINE_WORDS } from '../layout.ts';
import { park, wake } from '../wait.ts';

const COUNT: i32 = 0;

const EVERYBODY: i32 = 0x7fffffff;

export function advance(words: Words, self: i32): void {
  // LP. [acq-rel] publishes the caller's writes; pairs with awaitCount's [acquire] load of COUNT
  Atomics.add(words, COUNT, 1);
  wake(words, COUNT, EVERYBODY);
}

export function awaitCount(words: Words, self: i32, count: i32): void {
  let seen: i32 = Atomics.load(words, COUNT); // [acquire] pairs with advance's [acq-rel] add
  // LP: the last load of COUNT. Ends when the count is reached; the advance that reaches it wakes this thread.
  while (((seen - count) | 0) < 0) {
    park(words, COUNT, seen);
    seen = Atomics.load(words, COUNT); // [acquire] pairs with advance's [acq-rel] add
  }
}

export default {
  kind: 'eventcount',
  name: 'park-always-wake',
  title: 'Park, wake on every advance',
  family: 'parking',
  waiting: 'park',
  wakes: 'always',
  progress: 'blocking',
  control: true,
  isForTeaching: true,
  useWhen: 'for teaching and comparison only: it shows what the waiter count of `park` saves',
  restrictions: [
    'every advance takes a process-wide lock',
    '32-bit count: a waiter that is paused while the count gets 2^31 ahead of the awaited one keeps waiting',
  ],
  sources: [
    {
      who: 'Reed & Kanodia',
      year: 1979,
      what: 'Synchronization with eventcounts and sequencers',
      url: 'https://doi.org/10.1145/359060.359076',
    },
  ],
  layout: { COUNT },
  freeRunning: ['COUNT'],
  sizeWords: () => LINE_WORDS,
  advance,
  awaitCount,
} satisfies EventcountSpec;
