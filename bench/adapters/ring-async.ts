/** bench/ring/blocking.ts, with one producer, for an adapter whose methods return promises. */
import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, LOOK_MASK, NAP, OPS, STOP } from '../../src/lab/harness/protocol.ts';
import blocking from '../ring/blocking.ts';
import { ITEM_OFFSET, isRefused, objects, popOnce, pushOnce } from './subject.ts';

/** The last item. The others are sequence numbers. */
const END = -1;

export async function produce(ring: Words, control: Words, mine: Words, self: i32): Promise<void> {
  let items = 0;
  for (let item = 0, paused = 0; ; ) {
    if (isRefused(await pushOnce(item))) {
      paused = relax(mine, NAP, paused, STAY_AWAY);
      continue;
    }
    if (item === END) break;
    paused = 0;
    // [acquire] pairs with the main thread's store
    item = (++items & LOOK_MASK) === 0 && Atomics.load(control, STOP) !== 0 ? END : items;
  }
  await objects.last.flush?.();
  mine[ITEMS] = items; // plain: own words, published by the worker's add to FINISHED
}

export async function consume(ring: Words, control: Words, mine: Words, self: i32): Promise<void> {
  let items = 0;
  let unordered = 0;
  for (let paused = 0; ; ) {
    const popped = (await popOnce()) as i32 | undefined | null;
    if (popped === END + ITEM_OFFSET) break;
    paused = typeof popped === 'number' ? 0 : relax(mine, NAP, paused, STAY_AWAY);
    if (typeof popped === 'number' && popped !== items++ + ITEM_OFFSET) unordered++;
  }
  mine[OPS] = items; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = items;
  mine[ERRORS] = unordered;
}

export default {
  ...blocking,
  name: 'blocking-async',
  title: 'Async push and pop, one item at a time',
  question: 'How many items per second pass through when each push and pop is awaited?',
  params: { capacitySlots: blocking.params.capacitySlots },
  roles: () => ['produce', 'consume'],
  ends: () => ['producer', 'consumer'],
  selves: () => [0, 0],
  refuses: () => null,
} satisfies ScenarioSpec<RingSpec>;
