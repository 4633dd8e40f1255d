/**
 * `pause` without its pauses: waiters poll the count continuously. A control that shows what the pauses cost and save.
 *
 * Source: Reed & Kanodia, "Synchronization with eventcounts and sequencers", CACM 22(2), 1979, for the operations. The
 * waiting is this project's: continuous polling, with a nap after every 200 µs or so.
 *
 * Words (each on its own line):
 *   COUNT  free-running: the number of advances; written by every thread that advances
 *   NAP    always 0, an address to sleep on; never written
 *
 * Thread contract: any thread may advance or wait; `self` is not used. A count to wait for is at most 2^31 - 1 ahead.
 * Misuse: waiting for a count that is never reached blocks forever.
 * Progress: `advance` is lock-free, `awaitCount` blocks. Fairness: not applicable, every waiter sees the count. Zeroed
 * words are a count of 0.
 * Wrap: counts are compared by difference. If the count advances by 2^31 while a waiter is descheduled, the waiter
 * takes it for one not yet reached; at one advance per 10 ns that takes 21 s.
 * No lost wake-up: naps end by themselves, and the count is checked after each.
 */
import type { EventcountSpec, i32, Words } from '../../contract.ts';
import { nowNs } from '../clock.ts';
import { LINE_WORDS } from '../layout.ts';
import { parkFor } from '../wait.ts';

const COUNT: i32 = 0;
const NAP: i32 = LINE_WORDS;

/**
 * Polls between two clock reads, minus 1: 10 µs in JavaScript, where a poll is a call, about 1 µs in WebAssembly. The
 * first clock read also follows that many polls, so that short waits do not pay for it.
 */
const LOOKS_MASK: i32 = 1023; // [explored as 0] affects only how often the clock is read

/** Longer than a nap, or one side's nap would make the other nap as well; much shorter than a time slice. */
const SPIN_NS: i32 = 200000;

/** The shortest useful sleep: Linux adds a timer slack of 50 µs. */
const NAP_US: i32 = 10;

export function advance(words: Words, self: i32): void {
  // LP. [acq-rel] publishes the caller's writes; pairs with awaitCount's [acquire] load of COUNT
  Atomics.add(words, COUNT, 1);
}

export function awaitCount(words: Words, self: i32, count: i32): void {
  let looks: i32 = 0;
  let sinceNs: i32 = 0; // start of the spin phase: the first clock read
  // LP: the last load. [acquire] pairs with advance's [acq-rel] add; ends when the count is reached.
  while (((Atomics.load(words, COUNT) - count) | 0) < 0) {
    looks = (looks + 1) | 0;
    if ((looks & LOOKS_MASK) === 0) {
      const now = nowNs();
      if (looks === LOOKS_MASK + 1) sinceNs = now;
      else if (((now - sinceNs) | 0) > SPIN_NS) {
        parkFor(words, NAP, 0, NAP_US);
        looks = 0;
      }
    }
  }
}

export default {
  kind: 'eventcount',
  name: 'spin',
  title: 'Spin without a pause',
  family: 'spinning',
  waiting: 'spin',
  wakes: 'never',
  progress: 'blocking',
  control: true,
  isForTeaching: true,
  useWhen: 'for teaching and comparison only: it shows what the pauses of `pause` cost',
  restrictions: [
    'a waiting thread keeps a CPU busy and slows its SMT sibling',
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
  layout: { COUNT, NAP },
  freeRunning: ['COUNT'],
  sizeWords: () => 2 * LINE_WORDS,
  advance,
  awaitCount,
} satisfies EventcountSpec;
