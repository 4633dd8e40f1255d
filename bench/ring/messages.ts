/**
 * Two stages of a pipeline, as fast as they can: the producer works, writes a message and copies it into the ring; the
 * consumer copies it out, checks it and works as long. Both back off after a failed attempt.
 */

import { flush } from '#subject';
import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, NAP, OPS, PARAM, PRODUCING, SAMPLES_CAPACITY, STOP } from '../../src/lab/harness/protocol.ts';
import { differences, fill } from './_batch.ts';
import { slotsFor } from './_slots.ts';
import { popSome, pushSome } from './_transfer.ts';

const WORK_NS: i32 = PARAM;
const MESSAGE_BYTES: i32 = PARAM + 1;
/** Keeps the result of the work, so that no compiler removes it, and no CPU overlaps the work of two messages. */
const RESULT: i32 = PARAM + 2;

/** The longest work that `stepsFor` calibrates. */
const MAX_WORK_NS: i32 = 250_000;
const MAX_RING_BYTES: i32 = 1 << 26;

/** Messages between two checks of STOP, minus 1. Few, as each may take long. */
const LOOK_MASK: i32 = 15;

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  const length = mine[MESSAGE_BYTES] >> 2; // plain: own words, as below
  const steps = stepsFor(mine[WORK_NS]);
  let messages: i32 = 0;
  let pushed: i32 = 0; // integers of the current message
  let paused: i32 = 0;
  // [seq-cst] Dekker with consume: PRODUCING before the load of STOP here, STOP before the load of PRODUCING there.
  Atomics.add(control, PRODUCING, 1);
  let stop: i32 = Atomics.load(control, STOP);
  make(mine, length, messages, steps);
  while (stop === 0) {
    const count = pushSome(ring, self, mine, length, pushed);
    paused = count > 0 ? 0 : relax(mine, NAP, paused, STAY_AWAY);
    pushed = (pushed + count) | 0;
    if (pushed === length) {
      pushed = 0;
      messages = (messages + 1) | 0;
      make(mine, length, messages, steps);
      if ((messages & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
    }
  }
  flush(ring, self);
  mine[ITEMS] = messages; // published by the worker's add to FINISHED
  Atomics.sub(control, PRODUCING, 1); // [release] after all pushes; pairs with consume's [acquire] load
}

/** A message's integers count up from its number. */
function make(mine: Words, length: i32, message: i32, steps: i32): void {
  mine[RESULT] = work(steps, mine[RESULT]); // plain: own words
  fill(mine, length, message);
}

export function consume(ring: Words, control: Words, mine: Words, self: i32): void {
  const length = mine[MESSAGE_BYTES] >> 2; // plain: own words, as below
  const steps = stepsFor(mine[WORK_NS]);
  let messages: i32 = 0;
  let popped: i32 = 0; // integers of the current message
  let errors: i32 = 0;
  let paused: i32 = 0;
  let isLastAttempt = false;
  let isDone = false;
  while (!isDone) {
    const count = popSome(ring, self, mine, (length - popped) | 0);
    if (count > 0) {
      if (differences(mine, count, (messages + popped) | 0) !== 0) errors = (errors + 1) | 0;
      popped = (popped + count) | 0;
      paused = 0;
      if (popped === length) {
        mine[RESULT] = work(steps, mine[RESULT]);
        popped = 0;
        messages = (messages + 1) | 0;
      }
    } else if (isLastAttempt) isDone = true;
    // [seq-cst] Dekker with produce, see there. The second load also pairs with its [release] sub: all items are visible.
    else if (Atomics.load(control, STOP) !== 0 && Atomics.load(control, PRODUCING) === 0) isLastAttempt = true;
    else paused = relax(mine, NAP, paused, STAY_AWAY);
  }
  mine[OPS] = messages; // published by the worker's add to FINISHED
  mine[ITEMS] = messages;
  mine[ERRORS] = errors;
}

export default {
  name: 'messages',
  kind: 'ring',
  title: 'One producer, one consumer, with work for each message',
  question: 'How many messages per second pass through when both threads also work on each?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'messages',
  value: 'operations-over-time',
  sliceable: true,
  instances: 1,
  params: {
    capacitySlots: { default: 1024, what: 'capacity of the ring in items' },
    workNs: {
      default: 0,
      isWork: true,
      what: 'work per item in each of the two threads',
      word: WORK_NS,
      max: MAX_WORK_NS,
    },
    messageBytes: {
      default: 4,
      what: 'size of an item, a multiple of 4; above 4, pushMany and popMany copy it',
      word: MESSAGE_BYTES,
      min: 4,
      max: 4 * SAMPLES_CAPACITY, // a message may extend from SCRATCH into SAMPLES, which this scenario does not use
    },
  },
  roles: () => ['produce', 'consume'],
  ends: () => ['producer', 'consumer'],
  selves: () => [0, 0],
  refuses: (ring, { capacitySlots, messageBytes }) => {
    if (messageBytes % 4 !== 0) return 'messageBytes must be a multiple of 4';
    if (capacitySlots * messageBytes > MAX_RING_BYTES)
      return 'the ring may take at most 64 MiB: lower the capacity or messageBytes';
    if (slotsFor(capacitySlots, messageBytes) > (ring.mostSlots ?? Infinity))
      return `it holds at most ${ring.mostSlots} items`;
    return ring.overflow === 'reject' ? null : 'it overwrites unread items';
  },
  sizeWords: (ring, { capacitySlots, messageBytes }) => ring.sizeWords(slotsFor(capacitySlots, messageBytes), 1),
  init: (ring, words, { capacitySlots, messageBytes }) => ring.init(words, slotsFor(capacitySlots, messageBytes), 1),
  limits: ({ workNs }) => ({ workNs: 2 * workNs, serialNs: workNs }),
  violations: ([producer, consumer]) => [
    ...(consumer.errors > 0 ? [`${consumer.errors} messages were out of order, lost or torn`] : []),
    ...(producer.items !== consumer.items
      ? [`${producer.items} messages were pushed, but ${consumer.items} were popped`]
      : []),
  ],
} satisfies ScenarioSpec<RingSpec>;
