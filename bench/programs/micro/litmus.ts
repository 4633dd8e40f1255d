/** The first thread's accesses of a litmus test, to words that no other thread uses. */
import { access } from '#subject';
import { LINE_WORDS } from '../../../src/atomics/layout.ts';
import type { i32, Words } from '../../../src/contract.ts';

const X: i32 = 0;
const Y: i32 = LINE_WORDS;
const ATOMIC: i32 = 0;

export function accessAlone(words: Words, mine: Words, count: i32): i32 {
  let sum: i32 = 0;
  for (let i: i32 = 0; i < count; i++) sum = (sum + access(words, 0, X, Y, ATOMIC)) | 0;
  return sum;
}
