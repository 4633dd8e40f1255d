/**
 * As ring-waiting.ts, but on the events of the objects (src/library/waiting/event.ts), with exclusive waiters: each push wakes one
 * consumer and each pop one producer, and a thread that has waited passes the signal on if others can proceed.
 */
import { size, tryPop, tryPush } from '#subject';
import { park } from '../../../atomics/wait.ts';
import type { i32, Words } from '../../../contract.ts';
import { EXCLUSIVE, prepare, wakeWaiters } from '../../../library/waiting/event.ts';

/** Two events of two words each, signalled after a push and after a pop; then the capacity. */
const PUSHED: i32 = 0;
const POPPED: i32 = 2;
const CAPACITY: i32 = 4;

/** Pushes the item. Returns 1. */
export function push(words: Words, data: Words, value: i32, self: i32): i32 {
  if (tryPush(words, self, value)) {
    wakeWaiters(data, PUSHED);
    return 1;
  }
  let epoch: i32 = prepare(data, POPPED, EXCLUSIVE);
  // Ends when there is room: the consumer that makes it, or a producer that leaves some, wakes us.
  while (!tryPush(words, self, value)) {
    park(data, (POPPED + EXCLUSIVE) | 0, epoch);
    epoch = prepare(data, POPPED, EXCLUSIVE);
  }
  wakeWaiters(data, PUSHED);
  if (size(words) < data[CAPACITY]) wakeWaiters(data, POPPED); // plain: constant
  return 1;
}

/** Pops an item. Returns 1. */
export function pop(words: Words, data: Words, mine: Words, self: i32): i32 {
  if (tryPop(words, self, mine, 0)) {
    wakeWaiters(data, POPPED);
    return 1;
  }
  let epoch: i32 = prepare(data, PUSHED, EXCLUSIVE);
  // Ends when there is an item: the producer that pushes it, or a consumer that leaves some, wakes us.
  while (!tryPop(words, self, mine, 0)) {
    park(data, (PUSHED + EXCLUSIVE) | 0, epoch);
    epoch = prepare(data, PUSHED, EXCLUSIVE);
  }
  wakeWaiters(data, POPPED);
  if (size(words) > 0) wakeWaiters(data, PUSHED);
  return 1;
}
