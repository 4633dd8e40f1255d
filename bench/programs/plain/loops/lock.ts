import { lock, unlock } from '#subject';
import type { i32, Words } from '../../../../src/contract.ts';

export function repeat(words: Words, data: Words, mine: Words, self: i32, times: i32): i32 {
  for (let i: i32 = 0; i < times; i++) {
    lock(words, self);
    data[0] = data[0] + 1; // plain: under the lock
    unlock(words, self);
  }
  return times;
}
