/**
 * One producer pushes single items as fast as it can, and the consumer receives them in its event loop: with `for await`
 * from `ring()`, with a listener from a message port. JavaScript only.
 */

import * as subject from '#subject';
import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, LOOK_MASK, NAP, OPS, STOP } from '../../src/lab/harness/protocol.ts';
import throughput from './throughput.ts';

const { blockingPush, listen }: Partial<RingSpec> = subject;

/** The last item. The others are sequence numbers, which no trial is long enough to wrap. */
const END: i32 = -1;

export function produce(ring: Words, control: Words, mine: Words, self: i32): void {
  let items: i32 = 0;
  // [acquire] pairs with the main thread's store
  while ((items & LOOK_MASK) !== LOOK_MASK || Atomics.load(control, STOP) === 0) send(ring, mine, self, items++);
  send(ring, mine, self, END);
  subject.flush(ring, self);
  mine[ITEMS] = items; // plain: own words, published by the worker's add to FINISHED
}

function send(ring: Words, mine: Words, self: i32, value: i32): void {
  if (blockingPush) blockingPush(ring, self, value);
  else for (let paused = 0; !subject.tryPush(ring, self, value); ) paused = relax(mine, NAP, paused, STAY_AWAY);
}

export async function consume(ring: Words, control: Words, mine: Words, self: i32): Promise<void> {
  let items: i32 = 0;
  let unordered: i32 = 0;
  await listen?.(ring, (received) => {
    if (received[0] === END) return false;
    if (received[0] !== items++) unordered++;
    return true;
  });
  subject.flush(ring, self); // frees the slots that the ring has withheld
  mine[OPS] = items; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = items;
  mine[ERRORS] = unordered;
}

const { sliceable: _, ...unsliced } = throughput; // each trial starts and ends an iterator or a listener

export default {
  ...unsliced,
  name: 'event-loop',
  title: 'One item at a time, received in an event loop',
  question: 'How many items per second reach a consumer that must not block?',
  params: { capacitySlots: throughput.params.capacitySlots },
  refuses: (ring) => (ring.listen ? null : 'it cannot deliver to an event loop'),
} satisfies ScenarioSpec<RingSpec>;
