/**
 * A barrier without a last thread: in round k each thread signals the thread 2^k places ahead and waits for the signal
 * of the thread 2^k places behind. After ceil(log2 N) rounds every thread has heard of all others, directly or
 * indirectly.
 *
 * Source: Mellor-Crummey & Scott, "Algorithms for scalable synchronization on shared-memory multiprocessors", ACM TOCS
 * 9(1), 1991, section 3.3, figure 9, after Hensgen, Finkel & Manber, 1988. Differences: a flag holds the episode
 * number, compared by difference, which replaces both parity and sense; threads pause between polls and nap after about
 * 100 µs.
 *
 * Words, by lines:
 *   0               THREADS, constant after init, and NAP, always 0, an address to sleep on
 *   1 …             EPISODE of each thread: its current one; private to it
 *   threads + 1 …   one row per round with each thread's flag; written by the thread 2^k places behind, read by its own
 *
 * Flag of a thread in episode e: e - 1, not signalled yet; e, signalled; e + 1, already signalled for the next episode
 * while this thread was descheduled. e + 2 is impossible: no thread completes e + 1 before this one arrives there.
 *
 * Thread contract: each `self` from 0 to threads - 1 belongs to one thread. Misuse: a number used twice releases
 * threads too early, a missing one blocks them forever, one that is too large writes outside the structure.
 * Progress: blocking: all wait for the slowest. Fairness: no thread can arrive twice before all have arrived once.
 * Wrap: episode numbers wrap; compared numbers differ by at most 1.
 */
import type { BarrierSpec, i32, Words } from '../../contract.ts';
import { LINE_WORDS } from '../layout.ts';
import { awaitEpisode } from './_await-episode.ts';

const THREADS: i32 = 0;
const NAP: i32 = 1;

export function init(words: Words, threads: i32): void {
  words[THREADS] = threads; // plain: not shared yet
}

export function arriveAndWait(words: Words, self: i32): void {
  const threads = words[THREADS]; // plain: constant after init
  const own = lineAt((1 + self) | 0);
  const episode = (words[own] + 1) | 0; // plain: own word
  words[own] = episode;
  let row: i32 = (1 + threads) | 0;
  // Ends after ceil(log2 threads) rounds; the LP of leaving is the last round's load of the flag.
  for (let distance: i32 = 1; distance < threads; distance = distance << 1) {
    const onward = (self + distance) | 0;
    const partner: i32 = onward < threads ? onward : (onward - threads) | 0;
    // [release] this thread has arrived, and so have those that signalled it; pairs with awaitEpisode's [acquire] load.
    Atomics.store(words, lineAt((row + partner) | 0), episode);
    awaitEpisode(words, lineAt((row + self) | 0), NAP, episode);
    row = (row + threads) | 0;
  }
}

function lineAt(line: i32): i32 {
  return Math.imul(line, LINE_WORDS);
}

export default {
  kind: 'barrier',
  name: 'dissemination',
  title: 'Dissemination barrier: pairwise signals in log N rounds',
  family: 'dissemination',
  waiting: 'spin',
  path: 'logarithmic',
  progress: 'blocking',
  useWhen:
    'latency matters most and a few threads have a CPU each; with 192 simulated threads, combining-tree is faster',
  restrictions: [
    'the number of threads is fixed',
    'slow when oversubscribed: a waiting thread occupies a CPU for 100 µs or more in every round',
    'N log N messages per episode, each on its own cache line',
  ],
  sources: [
    {
      who: 'Mellor-Crummey & Scott',
      year: 1991,
      what: 'Algorithms for scalable synchronization on shared-memory multiprocessors, figure 9',
      url: 'https://doi.org/10.1145/103727.103729',
    },
  ],
  layout: { THREADS, NAP, FLAGS: LINE_WORDS },
  freeRunning: [],
  sizeWords: (threads) => LINE_WORDS * (1 + threads + threads * Math.ceil(Math.log2(threads))),
  init,
  arriveAndWait,
} satisfies BarrierSpec;
