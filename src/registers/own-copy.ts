/**
 * One private copy per thread, on its own lines: the lower bound for reads, and their scaling with nothing shared.
 *
 * Source: this project's control. Differences from a register: no thread ever sees the writes of another.
 *
 * Words (each group on its own line):
 *   VALUE_WORDS  words of the value      STRIDE  distance between copies; both constant after init
 *   COPIES…      one copy per thread, rounded up to whole lines
 *
 * Thread contract: `self` is from 0 to `threads` - 1, unique to each thread. Progress: wait-free.
 * A read is a single plain copy of the value. Locked, optimistic and announced reads all cost at least this.
 */
import { copyWords } from '../atomics/copy.ts';
import { LINE_WORDS } from '../atomics/layout.ts';
import type { i32, RegisterSpec, Words } from '../contract.ts';
import { wholeLines } from './_copy.ts';

const VALUE_WORDS: i32 = 0;
const STRIDE: i32 = 1;
const COPIES: i32 = LINE_WORDS;

export function init(words: Words, threads: i32, valueWords: i32): void {
  words[VALUE_WORDS] = valueWords; // plain: not shared yet
  words[STRIDE] = wholeLines(valueWords); // plain: not shared yet
}

export function readInto(words: Words, self: i32, into: Words, at: i32): i32 {
  // LP. plain: private to this thread; constant after init
  copyWords(into, at, words, copyOf(words, self), words[VALUE_WORDS]);
  return 0;
}

export function writeFrom(words: Words, self: i32, from: Words, at: i32): i32 {
  // LP. plain: private to this thread; constant after init
  copyWords(words, copyOf(words, self), from, at, words[VALUE_WORDS]);
  return 0;
}

function copyOf(words: Words, self: i32): i32 {
  return (COPIES + Math.imul(self, words[STRIDE])) | 0; // plain: constant after init
}

export default {
  kind: 'register',
  name: 'own-copy',
  title: 'Private copies, nothing shared',
  family: 'control',
  values: 'none',
  readersWrite: 'nothing',
  readersMeetWriter: 'go-on',
  writersWaitFor: 'nothing',
  progress: 'wait-free',
  control: true,
  isForTeaching: true,
  useWhen:
    'for teaching and comparison only: it is the lower bound for reads, and shows how they scale with nothing shared',
  restrictions: ['no thread sees the writes of another'],
  sources: [{ who: 'this project', year: 2026, what: 'a control: reads with nothing shared' }],
  layout: { VALUE_WORDS, STRIDE, COPIES },
  legend: { records: { copy: { at: COPIES, length: (words) => words[STRIDE] } } },
  freeRunning: [],
  copies: (threads) => threads,
  sizeWords: (threads, valueWords) => COPIES + threads * wholeLines(valueWords),
  init,
  readInto,
  writeFrom,
} satisfies RegisterSpec;
