import { pop, push } from '#subject';
import type { i32, Words } from '../../../../src/contract.ts';

export function repeat(words: Words, data: Words, mine: Words, self: i32, times: i32): i32 {
  for (let i: i32 = 0; i < times; i++) {
    push(words, self, i);
    pop(words, self, mine, 0);
  }
  return times << 1;
}
