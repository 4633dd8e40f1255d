/**
 * One word and one atomic add: the shortest correct counter, and a single contended line.
 *
 * Source: Gottlieb, Lubachevsky & Rudolph, "Basic techniques for the efficient coordination of very large numbers of
 * cooperating sequential processors", TOPLAS 5(2), 1983, for fetch-and-add. Differences: their network combines
 * requests on the way; here the line is transferred to each thread in turn.
 *
 * Words:
 *   COUNT  the sum of all additions; written by every thread
 *
 * Thread contract: any number of threads; `self` is not used. Zeroed words are a count of 0.
 * Progress: lock-free, as every `Atomics.add` (docs/glossary.md).
 * Fairness: that of the hardware.
 * Wrap: the count is modulo 2^32; compare counts by difference.
 */
import type { CounterSpec, i32, Words } from '../../contract.ts';
import { LINE_WORDS } from '../layout.ts';

const COUNT: i32 = 0;

export function add(words: Words, self: i32, amount: i32): i32 {
  // LP. [relaxed] pairs with nothing: the count publishes no other data.
  Atomics.add(words, COUNT, amount);
  return 0;
}

export function read(words: Words): i32 {
  // LP. [relaxed] pairs with nothing: the count publishes no other data.
  return Atomics.load(words, COUNT);
}

export default {
  kind: 'counter',
  name: 'fetch-add',
  title: 'Atomic fetch-and-add on one shared word',
  family: 'shared word',
  updates: 'exact',
  cells: 'one',
  reads: 'linearizable',
  progress: 'lock-free',
  useWhen: 'additions are infrequent, reads are frequent, or threads have no numbers',
  restrictions: [
    'all additions contend for one cache line: several CPUs that add constantly have a lower total throughput than one',
  ],
  sources: [
    {
      who: 'Gottlieb, Lubachevsky & Rudolph',
      year: 1983,
      what: 'Basic techniques for the efficient coordination of very large numbers of cooperating sequential processors',
      url: 'https://doi.org/10.1145/69624.357206',
    },
  ],
  layout: { COUNT },
  freeRunning: ['COUNT'],
  sizeWords: () => LINE_WORDS,
  add,
  read,
} satisfies CounterSpec;
