/**
 * One producer, one consumer, `batch` items per call, as fast as they can or with a unit of work for each item. Every
 * item is generated, copied in, copied out and checked. A batch of 1 uses `tryPush` and `tryPop`, as a program would.
 */

import { flush } from '#subject';
import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import {
  ERRORS,
  FAILED_TRIES,
  ITEMS,
  NAP,
  OPS,
  PARAM,
  PRODUCING,
  SAMPLES,
  SCRATCH_WORDS,
  STOP,
} from '../../src/lab/harness/protocol.ts';
import { differences, fill } from './_batch.ts';
import { popSome, pushSome } from './_transfer.ts';

const BATCH: i32 = PARAM;
/** Pauses after a failed attempt. */
const PAUSES: i32 = PARAM + 1;
/** Length of the work for each item, in steps of work.ts. */
const UNIT_STEPS: i32 = PARAM + 2;

/** Keeps the result of the work, so that no compiler removes it; items take all of SCRATCH. */
const RESULT: i32 = SAMPLES;

/** STOP is checked every 2^8 items, whatever the batch size. */
const LOOK_SHIFT: i32 = 8;

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  const batch = mine[BATCH]; // plain: own words
  const steps = mine[UNIT_STEPS];
  let next: i32 = 0; // the first item of the current batch
  let pushed: i32 = 0; // items of it that have been pushed
  let failed: i32 = 0;
  let paused: i32 = 0;
  // [seq-cst] Dekker with consume: PRODUCING before the load of STOP here, STOP before the load of PRODUCING there. So
  // a producer delayed until the stop does not start after the consumer has left.
  Atomics.add(control, PRODUCING, 1);
  let stop: i32 = Atomics.load(control, STOP);
  make(mine, batch, next, steps);
  while (stop === 0) {
    const n = pushSome(ring, self, mine, batch, pushed);
    if (n > 0) {
      pushed = (pushed + n) | 0;
      paused = 0;
      if (pushed === batch) {
        const looked = next >> LOOK_SHIFT;
        next = (next + batch) | 0;
        pushed = 0;
        make(mine, batch, next, steps);
        // [acquire] pairs with the main thread's store
        if (next >> LOOK_SHIFT !== looked) stop = Atomics.load(control, STOP);
      }
    } else {
      failed = (failed + 1) | 0;
      paused = relax(mine, NAP, paused, mine[PAUSES]);
      stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
    }
  }
  flush(ring, self);
  mine[ITEMS] = (next + pushed) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[FAILED_TRIES] = failed;
  Atomics.sub(control, PRODUCING, 1); // [release] after all pushes; pairs with consume's [acquire] load
}

/** Do the work for the items `next…`, and write them to the producer's own words. */
function make(mine: Words, batch: i32, next: i32, steps: i32): void {
  if (steps > 0) {
    let x: i32 = next;
    for (let unit: i32 = 0; unit < batch; unit++) x = work(steps, x);
    mine[RESULT] = x; // plain: own words
  }
  fill(mine, batch, next);
}

export function consume(ring: Words, control: Words, mine: Words, self: i32): void {
  const batch = mine[BATCH]; // plain: own words
  let expected: i32 = 0;
  let errors: i32 = 0;
  let failed: i32 = 0;
  let paused: i32 = 0;
  let ending: i32 = 0; // 1: the producer is done, one last attempt follows; 2: it found nothing
  while (ending < 2) {
    const n = popSome(ring, self, mine, batch);
    if (n > 0) {
      if (differences(mine, n, expected) !== 0) errors = (errors + 1) | 0;
      expected = (expected + n) | 0;
      paused = 0;
      ending = 0;
    } else {
      failed = (failed + 1) | 0;
      if (ending === 1) ending = 2;
      // [seq-cst] Dekker with produce, see there. The second load also pairs with its [release] sub: all pushed items
      // are now visible.
      else if (Atomics.load(control, STOP) !== 0 && Atomics.load(control, PRODUCING) === 0) ending = 1;
      else paused = relax(mine, NAP, paused, mine[PAUSES]);
    }
  }
  mine[OPS] = expected; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = expected;
  mine[ERRORS] = errors;
  mine[FAILED_TRIES] = failed;
}

export default {
  name: 'batches',
  kind: 'ring',
  title: 'One producer, one consumer, in batches',
  question: 'How many items per second pass through when k are pushed and popped together?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'items',
  value: 'operations-over-time',
  sliceable: true,
  instances: 1,
  params: {
    capacitySlots: { default: 1024, what: 'capacity of the ring in items' },
    batch: { default: 256, what: 'items per call', word: BATCH },
    // Half as long as for single items: a ring of 1024 holds only four batches of 256, which take a microsecond.
    pauses: {
      default: STAY_AWAY / 2,
      what: 'how many times a thread pauses when it finds the ring full or empty',
      word: PAUSES,
    },
    unitSteps: { default: 0, what: 'the number of multiplications that produce each item', word: UNIT_STEPS },
  },
  roles: () => ['produce', 'consume'],
  ends: () => ['producer', 'consumer'],
  selves: () => [0, 0],
  refuses: (ring, { capacitySlots, batch }) => {
    if (capacitySlots > (ring.mostSlots ?? capacitySlots)) return `it holds at most ${ring.mostSlots} items`;
    if (ring.overflow !== 'reject') return 'it overwrites unread items';
    return batch >= 1 && batch <= SCRATCH_WORDS ? null : `batch must be from 1 to ${SCRATCH_WORDS}`;
  },
  sizeWords: (ring, { capacitySlots }) => ring.sizeWords(capacitySlots, 1),
  init: (ring, words, { capacitySlots }) => ring.init(words, capacitySlots, 1),
  violations: ([producer, consumer]) => [
    ...(consumer.errors > 0 ? [`${consumer.errors} batches had items out of order, lost or torn`] : []),
    ...(producer.items !== consumer.items
      ? [`${producer.items} items were pushed, but ${consumer.items} were popped`]
      : []),
  ],
} satisfies ScenarioSpec<RingSpec>;
