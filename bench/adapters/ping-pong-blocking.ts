/** bench/ring/ping-pong.ts, without its samples, for queues whose `push` and `pop` wait. */
import { blockingPop, blockingPush, flush } from '#subject';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, OPS, STOP } from '../../src/lab/harness/protocol.ts';
import pingPong from '../ring/ping-pong.ts';

/** The last item. The others are sequence numbers. */
const END = -1;

function send(ring: Words, self: i32, value: i32): void {
  blockingPush(ring, self, value);
  flush(ring, self);
}

export function ping(forth: Words, back: Words, control: Words, mine: Words, self: i32): void {
  let round = 0;
  let errors = 0;
  do {
    send(forth, self, round);
    if (blockingPop(back, self) !== round) errors++;
    round++;
  } while (Atomics.load(control, STOP) === 0); // [acquire] pairs with the main thread's store
  send(forth, self, END);
  if (blockingPop(back, self) !== END) errors++;
  mine[OPS] = round; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = round;
  mine[ERRORS] = errors;
}

export function pong(forth: Words, back: Words, control: Words, mine: Words, self: i32): void {
  let echoes = 0;
  for (let value = blockingPop(forth, self); value !== END; value = blockingPop(forth, self)) {
    send(back, self, value);
    echoes++;
  }
  send(back, self, END);
  mine[ITEMS] = echoes; // plain: own words, published by the worker's add to FINISHED
}

export default {
  ...pingPong,
  name: 'ping-pong-blocking',
  question: 'How long does one item take to the other thread and back when each push and pop may block?',
} satisfies ScenarioSpec<RingSpec>;
