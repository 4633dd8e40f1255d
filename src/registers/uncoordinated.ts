/**
 * Words that all threads read and write individually, without coordination: a read may mix two writes.
 *
 * Source: Lamport, "Concurrent reading and writing", CACM 20(11), 1977, which analyses what such reads can return.
 * Broken by design: it is the lower bound for optimistic reads, which load the same words atomically and then check
 * that they are consistent. own-copy shows the cost of a plain read, which requires that writers are kept out.
 *
 * Words:
 *   VALUE_WORDS  words of the value; constant after init. On the value's line, which every call fetches anyway
 *   VALUE…       the value; written by every thread
 *
 * Thread contract: correct with one thread only. Progress: wait-free.
 */
import type { i32, RegisterSpec, Words } from '../contract.ts';
import { loadValue, storeValue } from './_copy.ts';

const VALUE_WORDS: i32 = 0;
const VALUE: i32 = 1;

export function init(words: Words, threads: i32, valueWords: i32): void {
  words[VALUE_WORDS] = valueWords; // plain: not shared yet
}

export function readInto(words: Words, self: i32, into: Words, at: i32): i32 {
  loadValue(words, VALUE, words[VALUE_WORDS], into, at); // plain: constant after init. No LP: that is the bug
  return 0;
}

export function writeFrom(words: Words, self: i32, from: Words, at: i32): i32 {
  storeValue(words, VALUE, words[VALUE_WORDS], from, at); // plain: constant after init. No LP, as above
  return 0;
}

export default {
  kind: 'register',
  name: 'uncoordinated',
  title: 'Uncoordinated words (broken)',
  family: 'control',
  values: 'torn',
  readersWrite: 'nothing',
  readersMeetWriter: 'go-on',
  writersWaitFor: 'nothing',
  progress: 'wait-free',
  control: true,
  isForTeaching: true,
  useWhen: 'for teaching and comparison only: it shows torn values',
  restrictions: ['a read may mix several writes'],
  sources: [{ who: 'Lamport', year: 1977, what: 'Concurrent reading and writing, CACM 20(11)' }],
  layout: { VALUE_WORDS, VALUE },
  freeRunning: [],
  copies: () => 1,
  sizeWords: (_threads, valueWords) => VALUE + valueWords,
  init,
  readInto,
  writeFrom,
} satisfies RegisterSpec;
