/**
 * How a queue closes without losing an item or delivering a rejected one. In the kernel dialect.
 *
 * Each producer has an in-flight mark on a cache line of its own. It sets the mark, then loads CLOSED, and pushes only if
 * the queue is open. A consumer loads CLOSED, then all marks, then pops. All of these are sequentially consistent, so a
 * producer that found the queue open either still shows its mark, or has published its items. Hence a pop that fails after
 * `isFinal` is the end of the queue. Whoever clears a mark of a closed queue signals READY, as a consumer may wait for that.
 *
 * A queue with one producer and one consumer can do without the mark: see seal.ts.
 */
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, Words } from '../../contract.ts';
import { CLOSED, OWN, READY, ROOM } from '../control.ts';
import { isAwaited } from '../waiting/event.ts';

/** In place of a mark: the queue closes by a seal, or the caller has set its mark for several pushes and clears it itself. */
export const NO_MARK: i32 = 0;

/**
 * The result of a push or a pop is twice the number of items, plus FOLLOW_UP if the caller has more to do: the other side
 * waits, or a push without a mark has ended in a closed queue.
 */
export const FOLLOW_UP: i32 = 1;
/** In place of a number of items: the queue is closed. */
export const REJECTED: i32 = -1;

/** The first word of a thread's line: a producer's mark. Producers come first, then consumers. */
export function lineOf(thread: i32): i32 {
  return (OWN + Math.imul(thread, LINE_WORDS)) | 0;
}

/** Whether the producer may push. In either case, clear the mark afterwards. */
export function beginPush(control: Words, mark: i32): boolean {
  // [seq-cst] Dekker: the mark before the load of CLOSED; pairs with isFinal's load of the mark
  if (mark !== NO_MARK) Atomics.store(control, mark, 1);
  return !isClosed(control);
}

export function clearMark(control: Words, mark: i32): void {
  // [seq-cst] publishes the push, and precedes the load of the waiter bit; pairs with isFinal's load of the mark
  if (mark !== NO_MARK) Atomics.store(control, mark, 0);
}

export function endPush(control: Words, mark: i32, pushed: i32): i32 {
  clearMark(control, mark);
  const needsFollowUp = isAwaited(control, READY) || (mark === NO_MARK && isClosed(control));
  return (pushed << 1) | (needsFollowUp ? FOLLOW_UP : 0);
}

export function endPop(control: Words, popped: i32): i32 {
  return (popped << 1) | (isAwaited(control, ROOM) ? FOLLOW_UP : 0);
}

export function isClosed(control: Words): boolean {
  return Atomics.load(control, CLOSED) !== 0; // [seq-cst] pairs with the store in Endpoints.close
}

/** Whether every item that will ever be accepted has been published. */
export function isFinal(control: Words, producers: i32): boolean {
  if (!isClosed(control)) return false;
  for (let producer: i32 = 0; producer < producers; producer++) {
    // [seq-cst] Dekker: CLOSED before this load; pairs with the stores of beginPush and clearMark
    if (Atomics.load(control, lineOf(producer)) !== 0) return false;
  }
  return true;
}
