/** Calls nested 16 deep, of which `count` is a multiple. */
import { callNested } from '#subject';
import type { i32, Words } from '../../../src/contract.ts';

const NESTED: i32 = 16;

export function callAgain(words: Words, mine: Words, count: i32): i32 {
  let value: i32 = 0;
  while (value < count) value = callNested(words, 0, value, NESTED);
  return value;
}
