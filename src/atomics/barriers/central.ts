/**
 * A barrier with one counter: the last thread to arrive resets it and releases the others. The simplest barrier.
 *
 * Source: Mellor-Crummey & Scott, "Algorithms for scalable synchronization on shared-memory multiprocessors", ACM TOCS
 * 9(1), 1991, section 3.1, figure 7: the sense-reversing centralized barrier, which they trace to Hensgen, Finkel &
 * Manber, 1988.
 * Differences: the sense is an episode number. It cannot change before the last thread arrives, so each thread reads it
 * on arrival and stores no sense of its own. The counter counts up. Threads pause between polls and nap after about 100
 * µs.
 *
 * Words (each on its own line):
 *   ARRIVED  threads that have arrived in this episode; written by every thread
 *   EPISODE  completed episodes; written by the last thread of each
 *   OTHERS   number of threads minus 1; constant after init. On the same line: NAP, always 0, an address to sleep on
 *
 *   arrival         ARRIVED          EPISODE
 *   not the last    n → n + 1        e           wait until it is e + 1
 *   the last        OTHERS → 0       e → e + 1   continue
 *
 * Thread contract: each `self` from 0 to OTHERS belongs to one thread. Misuse: an extra thread releases the others too
 * early; a missing one blocks them forever.
 * Progress: blocking: all wait for the slowest. Fairness: no thread can arrive twice before all have arrived once.
 * Wrap: EPISODE is compared by difference, and a waiting thread is never more than one episode behind.
 */
import type { BarrierSpec, i32, Words } from '../../contract.ts';
import { LINE_WORDS } from '../layout.ts';
import { awaitEpisode } from './_await-episode.ts';

const ARRIVED: i32 = 0;
const EPISODE: i32 = LINE_WORDS;
const OTHERS: i32 = 2 * LINE_WORDS;
const NAP: i32 = OTHERS + 1;

export function init(words: Words, threads: i32): void {
  words[OTHERS] = (threads - 1) | 0; // plain: not shared yet
}

export function arriveAndWait(words: Words, self: i32): void {
  const episode = words[EPISODE]; // plain: it does not change before this thread has arrived
  // [acq-rel] publishes this thread's writes; the last one sees what all wrote: pairs with the others' adds.
  if (Atomics.add(words, ARRIVED, 1) === words[OTHERS]) {
    words[ARRIVED] = 0; // plain: no thread arrives again before the [release] below
    // LP of the episode. [release] pairs with awaitEpisode's [acquire] load.
    Atomics.store(words, EPISODE, (episode + 1) | 0);
    return;
  }
  awaitEpisode(words, EPISODE, NAP, (episode + 1) | 0);
}

export default {
  kind: 'barrier',
  name: 'central',
  title: 'Centralized barrier: all threads share one counter',
  family: 'centralized',
  waiting: 'spin',
  path: 'linear',
  progress: 'blocking',
  useWhen: 'a few threads synchronize, one per CPU; no barrier is simpler',
  restrictions: [
    'the number of threads is fixed',
    'slow when oversubscribed: a waiting thread occupies a CPU for 100 µs or more',
  ],
  sources: [
    {
      who: 'Mellor-Crummey & Scott',
      year: 1991,
      what: 'Algorithms for scalable synchronization on shared-memory multiprocessors, figure 7',
      url: 'https://doi.org/10.1145/103727.103729',
    },
  ],
  layout: { ARRIVED, EPISODE, OTHERS, NAP },
  freeRunning: ['EPISODE'],
  sizeWords: () => 3 * LINE_WORDS,
  init,
  arriveAndWait,
} satisfies BarrierSpec;
