/**
 * The atomic operations of a typed ring's usual calls: see slot-ends.ts. In the kernel dialect, and compiled into
 * src/library/compiled.ts. The results of `commit` and `release` are those of in-flight.ts.
 */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, Words } from '../../contract.ts';
import { beginPush, endPop, endPush, REJECTED } from '../queues/in-flight.ts';
import { isSealed } from '../queues/seal.ts';

/** The first slot that is not released, and the first that is not committed. Both count slots and wrap at 2^32. */
export const HEAD: i32 = 0;
export const TAIL: i32 = LINE_WORDS;
/** The items follow. */
export const SLOTS: i32 = 2 * LINE_WORDS;

export function loadWord(words: Words, at: i32): i32 {
  return Atomics.load(words, at); // [seq-cst] pairs with the stores below, and with that of Endpoints.close
}

/** TAIL as consumers see it: without a commit that came too late for a sealed ring. */
export function loadTail(words: Words, control: Words): i32 {
  const tail = loadWord(words, TAIL);
  return isSealed(control) ? loadWord(words, HEAD) : tail;
}

export function commit(words: Words, control: Words, mark: i32, tail: i32): i32 {
  if (!beginPush(control, mark)) return endPush(control, mark, REJECTED);
  Atomics.store(words, TAIL, tail); // [seq-cst] publishes the slots; pairs with loadWord
  return endPush(control, mark, 1);
}

export function release(words: Words, control: Words, head: i32): i32 {
  Atomics.store(words, HEAD, head); // [seq-cst] frees the slots; pairs with loadWord
  return endPop(control, 1);
}
