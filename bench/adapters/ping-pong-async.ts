/** bench/ring/ping-pong.ts, without its samples, for an adapter whose methods return promises. */
import { relax, STAY_CLOSE } from '../../src/atomics/backoff.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, NAP, OPS, STOP } from '../../src/lab/harness/protocol.ts';
import pingPong from '../ring/ping-pong.ts';
import { ITEM_OFFSET, isRefused, objects, popFrom, pushTo } from './subject.ts';

/** The last item. The others are sequence numbers. */
const END = -1;

async function send(ring: Words, mine: Words, value: i32): Promise<void> {
  for (let paused = 0; isRefused(await pushTo(ring, value)); ) paused = relax(mine, NAP, paused, STAY_CLOSE);
  const queue = objects.of(ring);
  if (queue.flush) await queue.flush();
}

async function receive(ring: Words, mine: Words): Promise<i32> {
  for (let paused = 0; ; paused = relax(mine, NAP, paused, STAY_CLOSE)) {
    const item = await popFrom(ring);
    if (typeof item === 'number') return item - ITEM_OFFSET;
  }
}

export async function ping(forth: Words, back: Words, control: Words, mine: Words, self: i32): Promise<void> {
  let round = 0;
  let errors = 0;
  do {
    await send(forth, mine, round);
    if ((await receive(back, mine)) !== round) errors++;
    round++;
  } while (Atomics.load(control, STOP) === 0); // [acquire] pairs with the main thread's store
  await send(forth, mine, END);
  if ((await receive(back, mine)) !== END) errors++;
  mine[OPS] = round; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = round;
  mine[ERRORS] = errors;
}

export async function pong(forth: Words, back: Words, control: Words, mine: Words, self: i32): Promise<void> {
  let echoes = 0;
  for (let value = await receive(forth, mine); value !== END; value = await receive(forth, mine)) {
    await send(back, mine, value);
    echoes++;
  }
  await send(back, mine, END);
  mine[ITEMS] = echoes; // plain: own words, published by the worker's add to FINISHED
}

export default {
  ...pingPong,
  name: 'ping-pong-async',
  question: 'How long does one item take to the other thread and back when each push and pop is awaited?',
} satisfies ScenarioSpec<RingSpec>;
