/**
 * Shared by `structure` and `structure-server`: threads that alternately insert an item into the queue, or onto the
 * stack, and remove one, as fast as they can.
 *
 * Invariant: every inserted item has been removed, or was left at the end. A thread is at most one item ahead, so with
 * at most as many threads as the object has slots no operation fails.
 */
import { execute } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import type { i32, Words } from '../../src/contract.ts';
import { DEQUEUE, ENQUEUE, POP, PUSH } from '../../src/delegation/_object.ts';
import { awaitOthers, begin, isGathered, leave } from '../../src/lab/harness/gather.ts';
import { FAILED_TRIES, ITEMS, OPS, PARAM, STOP, SUM } from '../../src/lab/harness/protocol.ts';

export const THREADS: i32 = PARAM;
/** 1: the stack; 0: the queue. */
export const STACK: i32 = PARAM + 1;

/** Operations between two checks of STOP, minus 1. Few: when oversubscribed, each may take a time slice. */
const LOOK_MASK: i32 = 15; // [simulated as 0] in a `steadyState` scenario

/** One of `askers` threads. Stores in ITEMS and SUM what it has inserted minus what it has removed. */
export function moveUntilStop(words: Words, control: Words, mine: Words, self: i32, askers: i32): void {
  const beganNs: i32 = nowNs();
  const put = putting(mine);
  const take = taking(mine);
  let asked: i32 = 0;
  let before: i32 = -1; // operations before all threads had joined; -1: not yet
  let refused: i32 = 0;
  let items: i32 = 0;
  let sum: i32 = 0;
  let stop: i32 = begin(control, askers);
  while (stop === 0) {
    if (before < 0 && isGathered(control, mine, beganNs)) {
      before = asked;
      refused = 0;
    }
    if ((asked & 1) === 0) {
      const item = itemOf(asked, self);
      if (execute(words, self, put, item) === 1) {
        items = (items + 1) | 0;
        sum = (sum + item) | 0;
      } else refused = (refused + 1) | 0;
    } else {
      const item = execute(words, self, take, 0);
      if (item >= 0) {
        items = (items - 1) | 0;
        sum = (sum - item) | 0;
      } else refused = (refused + 1) | 0;
    }
    asked = (asked + 1) | 0;
    if ((asked & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  // All threads may have joined while this one waited, just before the end.
  if (before < 0 && isGathered(control, mine, beganNs)) before = asked;
  mine[OPS] = before < 0 ? 0 : (asked - before) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[FAILED_TRIES] = refused;
  mine[ITEMS] = items;
  mine[SUM] = sum;
  leave(control);
}

/** Never negative, and different from the items of other threads. */
function itemOf(nth: i32, self: i32): i32 {
  return ((nth << 7) | self) & 0x7fffffff;
}

function putting(mine: Words): i32 {
  return mine[STACK] === 1 ? PUSH : ENQUEUE; // plain: own words
}

function taking(mine: Words): i32 {
  return mine[STACK] === 1 ? POP : DEQUEUE; // plain: own words
}

/** Called last, by one asker. Waits for the others and removes the remaining items on its own account. */
export function takeRest(words: Words, control: Words, mine: Words, self: i32): void {
  awaitOthers(control, mine);
  const take = taking(mine);
  let item = execute(words, self, take, 0);
  // Ends when the object is empty: no other thread sends requests any more.
  while (item >= 0) {
    mine[ITEMS] = (mine[ITEMS] - 1) | 0; // plain: own words
    mine[SUM] = (mine[SUM] - item) | 0; // plain: own words
    item = execute(words, self, take, 0);
  }
}
