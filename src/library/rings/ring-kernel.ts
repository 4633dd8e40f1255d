/**
 * A ring algorithm together with the checks around each call: in WebAssembly an atomic load is one instruction. Compiled
 * for each algorithm into src/library/compiled.ts; ring-calls.ts composes the same functions in JavaScript.
 */
import { popMany, pushMany, tryPop, tryPush } from '#subject';
import type { i32, Words } from '../../contract.ts';
import { beginPush, endPop, endPush, REJECTED } from '../queues/in-flight.ts';
import { isSealed } from '../queues/seal.ts';

export function push(words: Words, control: Words, self: i32, mark: i32, item: i32): i32 {
  return endPush(control, mark, beginPush(control, mark) ? (tryPush(words, self, item) ? 1 : 0) : REJECTED);
}

export function pushBatch(words: Words, control: Words, self: i32, mark: i32, from: Words, count: i32): i32 {
  return endPush(control, mark, beginPush(control, mark) ? pushMany(words, self, from, 0, count) : REJECTED);
}

export function pop(words: Words, control: Words, self: i32, into: Words): i32 {
  return endPop(control, !isSealed(control) && tryPop(words, self, into, 0) ? 1 : 0);
}

export function popBatch(words: Words, control: Words, self: i32, into: Words, count: i32): i32 {
  return endPop(control, isSealed(control) ? 0 : popMany(words, self, into, 0, count));
}
