import { arriveAndWait } from '#subject';
import type { i32, Words } from '../../../../src/contract.ts';

export function repeat(words: Words, data: Words, mine: Words, self: i32, times: i32): i32 {
  for (let i: i32 = 0; i < times; i++) arriveAndWait(words, self);
  return self === 0 ? times : 0;
}
