/**
 * Load, add, store without atomics: the naive counter, which loses additions.
 *
 * Source: McKenney, "Is parallel programming hard, and, if so, what can you do about it?", section 5.1 ("Why isn't
 * concurrent counting trivial?"). Broken by design: two threads that load the same value store the same sum, and one
 * addition is lost. A thread preempted between its load and its store overwrites all additions in between.
 *
 * Words:
 *   COUNT  the sum of the surviving additions; written by every thread
 *
 * Thread contract: correct with one thread only. Progress: wait-free. Zeroed words are a count of 0.
 */
import type { CounterSpec, i32, Words } from '../../contract.ts';
import { LINE_WORDS } from '../layout.ts';

const COUNT: i32 = 0;

export function add(words: Words, self: i32, amount: i32): i32 {
  words[COUNT] = (words[COUNT] + amount) | 0; // plain: the bug that this file demonstrates
  return 0;
}

export function read(words: Words): i32 {
  return words[COUNT]; // plain: as above; exact with no concurrent additions once the reader has synchronized
}

export default {
  kind: 'counter',
  name: 'plain',
  title: 'Non-atomic counter (broken)',
  family: 'shared word',
  updates: 'lossy',
  cells: 'one',
  reads: 'quiescent',
  progress: 'wait-free',
  control: true,
  isForTeaching: true,
  useWhen: 'for teaching and comparison only: it shows lost updates',
  restrictions: ['loses additions as soon as two threads add'],
  sources: [
    {
      who: 'McKenney',
      year: 2023,
      what: 'Is parallel programming hard, and, if so, what can you do about it?, section 5.1',
      url: 'https://arxiv.org/abs/1701.00854',
    },
  ],
  layout: { COUNT },
  freeRunning: ['COUNT'],
  sizeWords: () => LINE_WORDS,
  add,
  read,
} satisfies CounterSpec;
