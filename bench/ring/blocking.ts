/**
 * Producers and one consumer that call the blocking methods of `ring()`, one item at a time, as fast as they can. The ring
 * decides how they wait. The inner loops only push or pop and compare, as any more would add a tenth to the time. JavaScript only.
 */

import { blockingPop, blockingPush, flush } from '#subject';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, LOOK_MASK, OPS, PARAM, SCRATCH, STOP, SUM } from '../../src/lab/harness/protocol.ts';

const PRODUCERS: i32 = PARAM;

/** A producer's last item. The others are sequence numbers, which wrap before they become negative. */
const END: i32 = -1;
const SEQUENCE_MASK: i32 = 0x3fffffff;

/** Items between two polls of STOP. */
const RUN_ITEMS: i32 = LOOK_MASK + 1;

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  let items: i32 = 0;
  let sum: i32 = 0;
  let stop: i32 = 0;
  while (stop === 0) {
    pushRun(ring, self, items & SEQUENCE_MASK);
    sum = (sum + sumOfRun(items & SEQUENCE_MASK, RUN_ITEMS)) | 0;
    items = (items + RUN_ITEMS) | 0;
    stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  blockingPush(ring, self, END);
  flush(ring, self);
  mine[ITEMS] = items; // plain: own words, published by the worker's add to FINISHED
  mine[SUM] = sum;
}

export function consume(ring: Words, control: Words, mine: Words, self: i32): void {
  let producing: i32 = mine[PRODUCERS]; // plain: own words
  let items: i32 = 0;
  let sum: i32 = 0;
  let unordered: i32 = 0;
  while (producing > 0) {
    const count = popRun(ring, self, mine, items & SEQUENCE_MASK);
    sum = (sum + sumOfRun(items & SEQUENCE_MASK, count)) | 0;
    items = (items + count) | 0;
    const value = mine[SCRATCH]; // plain: own words
    if (value === END) producing = (producing - 1) | 0;
    else {
      if (value !== (items & SEQUENCE_MASK)) unordered = (unordered + 1) | 0;
      sum = (sum + value) | 0;
      items = (items + 1) | 0;
    }
  }
  flush(ring, self); // frees the slots that the ring has withheld
  mine[OPS] = items; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = items;
  mine[SUM] = sum;
  mine[ERRORS] = mine[PRODUCERS] === 1 ? unordered : 0;
}

function pushRun(ring: Words, self: i32, first: i32): void {
  const push = blockingPush; // V8 would load an import again for each call
  for (let item = first, end = first + RUN_ITEMS; item < end; item++) push(ring, self, item);
}

/** Pops up to RUN_ITEMS items that count up from `first`, and returns their number. The next item is popped into SCRATCH. */
function popRun(ring: Words, self: i32, mine: Words, first: i32): i32 {
  const pop = blockingPop; // as in pushRun
  for (let expected = first, end = first + RUN_ITEMS; ; expected++) {
    const value = pop(ring, self);
    if (value === expected && expected < end) continue;
    mine[SCRATCH] = value; // plain: own words
    return expected - first;
  }
}

function sumOfRun(first: i32, count: i32): i32 {
  return (Math.imul(first, count) + (Math.imul(count, count - 1) >> 1)) | 0;
}

export default {
  name: 'blocking',
  kind: 'ring',
  title: 'Blocking push and pop, one item at a time',
  question: 'How many items per second pass through when each is pushed and popped by a blocking call?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'items',
  value: 'operations-over-time',
  sliceable: true,
  instances: 1,
  params: {
    capacitySlots: { default: 1024, what: 'capacity of the ring in items' },
    producers: { default: 1, what: 'producing threads', word: PRODUCERS },
  },
  roles: ({ producers }) => [...Array<string>(producers).fill('produce'), 'consume'],
  ends: ({ producers }) => [...Array(producers).fill('producer'), 'consumer'],
  selves: ({ producers }) => [...Array(producers).keys(), 0],
  refuses: (ring, { producers }) => {
    if (!ring.blockingPop) return 'it has no blocking calls';
    if (producers < 1) return 'at least one thread must produce';
    return ring.producers === 1 && producers > 1 ? 'it supports only one producer' : null;
  },
  sizeWords: (ring, { capacitySlots }) => ring.sizeWords(capacitySlots, 1),
  init: (ring, words, { capacitySlots }) => ring.init(words, capacitySlots, 1),
  violations: (threads) => {
    const [producers, [consumer]] = [threads.slice(0, -1), threads.slice(-1)];
    const items = producers.reduce((total, one) => (total + one.items) | 0, 0);
    const sum = producers.reduce((total, one) => (total + one.sum) | 0, 0);
    return [
      ...(consumer.errors > 0 ? [`${consumer.errors} items came out of order`] : []),
      ...(items !== consumer.items || sum !== consumer.sum
        ? [`${items} items (sum ${sum}) were pushed, but ${consumer.items} (sum ${consumer.sum}) were popped`]
        : []),
    ];
  },
} satisfies ScenarioSpec<RingSpec>;
