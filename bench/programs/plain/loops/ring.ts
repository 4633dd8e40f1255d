import { tryPop, tryPush } from '#subject';
import { STAY_AWAY } from '../../../../src/atomics/backoff.ts';
import { pause } from '../../../../src/atomics/pause.ts';
import type { i32, Words } from '../../../../src/contract.ts';

export function repeat(words: Words, data: Words, mine: Words, self: i32, times: i32): i32 {
  if (self === 0) produce(words, times);
  else consume(words, mine, times);
  return self === 0 ? times : 0;
}

function produce(words: Words, times: i32): void {
  for (let i: i32 = 0; i < times; ) {
    if (tryPush(words, 0, i)) i++;
    else backOff();
  }
}

function consume(words: Words, mine: Words, times: i32): void {
  for (let i: i32 = 0; i < times; ) {
    if (tryPop(words, 0, mine, 0)) i++;
    else backOff();
  }
}

function backOff(): void {
  for (let i: i32 = 0; i < STAY_AWAY; i++) pause();
}
