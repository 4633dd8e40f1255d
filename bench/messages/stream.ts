/** Producers send messages as fast as they can, singly or in batches, and a consumer receives them in its event loop. */

import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import type { i32, RingSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { NAP, PARAM, STOP } from '../../src/lab/harness/protocol.ts';
import { queuedBytes } from './buffers.ts';
import { announce, COMMON, checkReceived, end, expectsMore, MAX_PRODUCERS, RECEIVED, SENT } from './ends.ts';

const BATCH: i32 = PARAM;
const PRODUCERS: i32 = PARAM + 1;

/** A port may hold about as much as a ring does by default. A longer queue would only leave the caches. */
const IN_FLIGHT = { maxBytes: 2 ** 20, maxMessages: 1024, minRounds: 4 };
/** Single messages between two polls of STOP. */
const MAX_ROUND = 64;

/** Messages that can be sent only once are created between the trials. A trial ends early if it uses them up. */
const STOCK = { maxBytes: 2 ** 25, maxMessages: 2 ** 14 };
const stock: unknown[][] = [];

export async function produce(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const { outbox, way, shape } = end;
  const round = roundLength(mine);
  const maxInFlight = Math.max(usualInFlight(), IN_FLIGHT.minRounds * round * mine[PRODUCERS]); // plain: own words
  let sent: i32 = 0;
  for (let isLast = false; !isLast; ) {
    const messages = way.takesBuffers
      ? (stock.shift() ?? outbox.takeWithNewBuffers(round, shape.buffers))
      : outbox.take(round);
    const isUsedUp = way.takesBuffers === true && stock.length === 0;
    isLast = isUsedUp || Atomics.load(control, STOP) !== 0; // [acquire] pairs with the main thread's store
    sent += round;
    if (isLast) announce(words, control, mine, sent);
    if (way.isUnbounded) awaitRoom(words, mine, round, maxInFlight);
    await outbox.sendInTurn(messages);
  }
}

function usualInFlight(): number {
  return Math.min(IN_FLIGHT.maxMessages, IN_FLIGHT.maxBytes / queuedBytes(end.way, end.shape));
}

function roundLength(mine: Words): i32 {
  const batch = mine[BATCH]; // plain: own words
  return batch > 1 ? batch : Math.min(MAX_ROUND, Math.ceil(usualInFlight() / IN_FLIGHT.minRounds));
}

function awaitRoom(words: Words, mine: Words, count: i32, maxInFlight: number): void {
  const sent = Atomics.add(words, SENT, count) + count; // [relaxed] a count; pairs with the other producers' adds
  // [relaxed] a count; pairs with consume's store
  for (let paused = 0; ((sent - Atomics.load(words, RECEIVED)) | 0) > maxInFlight; )
    paused = relax(mine, NAP, paused, STAY_AWAY);
}

export function consume(words: Words, control: Words, mine: Words, self: i32): Promise<void> {
  const { inbox, way } = end;
  const producers = mine[PRODUCERS]; // plain: own words
  const receivedBefore = words[RECEIVED]; // plain: only this thread writes it
  return inbox.listen(() => {
    // [relaxed] a count; pairs with awaitRoom's load
    if (way.isUnbounded) Atomics.store(words, RECEIVED, (receivedBefore + inbox.received) | 0);
    return expectsMore(words, control, producers);
  });
}

export function afterTrial(words: Words, control: Words, mine: Words, self: i32): void {
  const { inbox, outbox, way, shape } = end;
  if (inbox) checkReceived(mine);
  if (inbox || !way.takesBuffers) return;
  const round = roundLength(mine);
  const messages = Math.min(STOCK.maxMessages, STOCK.maxBytes / shape.meanBytes) / mine[PRODUCERS]; // plain: own words
  while (stock.length * round < messages) stock.push(outbox.takeWithNewBuffers(round, shape.buffers));
}

export default {
  ...COMMON,
  name: 'stream',
  title: 'Messages at full speed, received in an event loop',
  question: 'How many messages per second reach a consumer that must not block?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  value: 'operations-over-time',
  params: {
    batch: { default: 1, what: 'messages that one call sends', word: BATCH, min: 1, max: 4096 },
    producers: { default: 1, what: 'threads that send', word: PRODUCERS, min: 1, max: MAX_PRODUCERS },
  },
  refuses: () => null,
} satisfies ScenarioSpec<RingSpec>;
