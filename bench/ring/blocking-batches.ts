/** As batches.ts, through the blocking methods of `ring()`, which decides how the threads wait. JavaScript only. */

import { blockingPopMany, blockingPush, blockingPushMany, flush } from '#subject';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, OPS, PARAM, SCRATCH, STOP } from '../../src/lab/harness/protocol.ts';
import { differences, fill } from './_batch.ts';
import batches from './batches.ts';

const BATCH: i32 = PARAM;

/** The last item. The others are sequence numbers, which no trial is long enough to wrap. */
const END: i32 = -1;

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  const batch = mine[BATCH]; // plain: own words
  let items: i32 = 0;
  // [acquire] pairs with the main thread's store
  while (Atomics.load(control, STOP) === 0) {
    fill(mine, batch, items);
    blockingPushMany(ring, self, mine, SCRATCH, batch);
    items = (items + batch) | 0;
  }
  blockingPush(ring, self, END);
  flush(ring, self);
  mine[ITEMS] = items; // plain: own words, published by the worker's add to FINISHED
}

export function consume(ring: Words, control: Words, mine: Words, self: i32): void {
  const batch = mine[BATCH]; // plain: own words, as below
  let items: i32 = 0;
  let errors: i32 = 0;
  let hasEnded = false;
  while (!hasEnded) {
    const popped = blockingPopMany(ring, self, mine, SCRATCH, batch);
    hasEnded = mine[SCRATCH + popped - 1] === END;
    const count = hasEnded ? popped - 1 : popped;
    if (differences(mine, count, items) !== 0) errors = (errors + 1) | 0;
    items = (items + count) | 0;
  }
  mine[OPS] = items; // published by the worker's add to FINISHED
  mine[ITEMS] = items;
  mine[ERRORS] = errors;
}

export default {
  ...batches,
  name: 'blocking-batches',
  title: 'Blocking pushMany and popMany',
  warmupFactor: 2,
  params: { capacitySlots: batches.params.capacitySlots, batch: { ...batches.params.batch, word: BATCH } },
  refuses: (ring, params) => (ring.blockingPopMany ? batches.refuses(ring, params) : 'it has no blocking calls'),
} satisfies ScenarioSpec<RingSpec>;
