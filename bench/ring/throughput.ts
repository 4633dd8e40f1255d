/**
 * One producer, one consumer, one item at a time, as fast as they can. Every item is its sequence number.
 *
 * Each role has a single loop, and repeated parts are functions: V8 enters optimized code of a running function at the
 * innermost loop and leaves it when that loop ends, so nested loops fall back to the interpreter in every iteration
 * (docs/tried-and-rejected.md).
 */

import { flush, tryPop, tryPush } from '#subject';
import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import {
  ERRORS,
  FAILED_TRIES,
  ITEMS,
  LOOK_MASK,
  NAP,
  OPS,
  PARAM,
  PRODUCING,
  SCRATCH,
  STOP,
} from '../../src/lab/harness/protocol.ts';

/** Pauses after a failed attempt. */
const PAUSES: i32 = PARAM;

/** The state after a failed attempt is in own words: V8 would store local variables to the stack for every item. */
const PAUSED: i32 = SCRATCH + 1;
const FAILED_ITEM: i32 = SCRATCH + 2;
const IS_DRAINING: i32 = SCRATCH + 3;

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  let value: i32 = 0;
  mine[PAUSED] = 0; // plain: own words
  // [seq-cst] Dekker with consume: PRODUCING before the load of STOP here, STOP before the load of PRODUCING there. So
  // a producer delayed until the stop does not start after the consumer has left.
  Atomics.add(control, PRODUCING, 1);
  let stop: i32 = Atomics.load(control, STOP);
  while (stop === 0) {
    if (tryPush(ring, self, value)) {
      value = (value + 1) | 0;
      if ((value & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
    } else {
      backOff(mine, value);
      stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
    }
  }
  flush(ring, self);
  mine[ITEMS] = value; // plain: own words, published by the worker's add to FINISHED
  Atomics.sub(control, PRODUCING, 1); // [release] after all pushes; pairs with consume's [acquire] load
}

export function consume(ring: Words, control: Words, mine: Words, self: i32): void {
  let expected: i32 = 0;
  mine[PAUSED] = 0; // plain: own words, like all below
  mine[IS_DRAINING] = 0;
  // Ends with the first failed attempt after the producer has finished.
  while (true) {
    if (tryPop(ring, self, mine, SCRATCH)) {
      const value = mine[SCRATCH];
      if (value !== expected) mine[ERRORS] = mine[ERRORS] + 1;
      expected = (value + 1) | 0;
    } else {
      if (mine[IS_DRAINING] !== 0) break;
      // [seq-cst] Dekker with produce, see there. The second load also pairs with its [release] sub: all pushed items
      // are now visible.
      if (Atomics.load(control, STOP) !== 0 && Atomics.load(control, PRODUCING) === 0) mine[IS_DRAINING] = 1;
      else backOff(mine, expected);
    }
  }
  mine[OPS] = expected; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = expected;
}

/** Counts a failed attempt and pauses. The pauses until a nap start anew with each item. */
function backOff(mine: Words, item: i32): void {
  mine[FAILED_TRIES] = mine[FAILED_TRIES] + 1; // plain: own words, like all here
  mine[PAUSED] = relax(mine, NAP, item === mine[FAILED_ITEM] ? mine[PAUSED] : 0, mine[PAUSES]);
  mine[FAILED_ITEM] = item;
}

export default {
  name: 'throughput',
  kind: 'ring',
  title: 'One producer, one consumer, one item at a time',
  question: 'How many items per second pass through when each is pushed and popped individually?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'items',
  value: 'operations-over-time',
  sliceable: true,
  instances: 1,
  params: {
    capacitySlots: { default: 1024, what: 'capacity of the ring in items' },
    pauses: {
      default: STAY_AWAY,
      what: 'how many times a thread pauses when it finds the ring full or empty',
      word: PAUSES,
    },
  },
  roles: () => ['produce', 'consume'],
  ends: () => ['producer', 'consumer'],
  selves: () => [0, 0],
  refuses: (ring, { capacitySlots, pauses }) => {
    if (capacitySlots > (ring.mostSlots ?? capacitySlots)) return `it holds at most ${ring.mostSlots} items`;
    if (pauses < 1) return 'pauses must be at least 1';
    return ring.overflow === 'reject' ? null : 'it overwrites unread items';
  },
  sizeWords: (ring, { capacitySlots }) => ring.sizeWords(capacitySlots, 1),
  init: (ring, words, { capacitySlots }) => ring.init(words, capacitySlots, 1),
  violations: ([producer, consumer]) => [
    ...(consumer.errors > 0 ? [`${consumer.errors} items came out of order or were lost or torn`] : []),
    ...(producer.items !== consumer.items
      ? [`${producer.items} items were pushed, but ${consumer.items} were popped`]
      : []),
  ],
} satisfies ScenarioSpec<RingSpec>;
