/** Rings and channels: every accepted item arrives once and in order, and no other does. */
import assert from 'node:assert/strict';
import type { RingSpec } from '../../../src/contract.ts';
import { type Channel, Closed, channel, type Ring, ring } from '../../../src/library/index.ts';
import type { Random } from '../../../src/stats/random.ts';
import {
  anyOptions,
  anyTimeout,
  type Episode,
  oneOf,
  type Part,
  sharedInts,
  THREADS,
  unlessCancelled,
} from './episode.ts';

/** Of each producer. An item is `ITEMS * producer + n`, and is offered only once. */
const ITEMS = 600;
const MAX_BATCH = 5;
/** The states of an item. */
const [REJECTED, IN_HAND, ACCEPTED] = [0, 1, 2];

interface Shared {
  readonly queue: Ring | Channel<string>;
  readonly producers: number;
  readonly consumers: number;
  /** How many consumers get each item. */
  readonly copies: number;
  readonly closesEarly: boolean;
  readonly states: Int32Array;
  readonly deliveries: Int32Array;
  /** 1 for each producer that has finished; the last word is 1 if the queue has reported lost items. */
  readonly flags: Int32Array;
}

/** Offers `items`, and keeps `progress.accepted` up to date. */
async function offer(queue: Shared['queue'], items: Int32Array, progress: { accepted: number }, random: Random) {
  const [item] = items;
  const onProgress = (accepted: number | boolean): void => {
    progress.accepted = Number(accepted);
  };
  const texts = Array.from(items, (each) => String(each).padEnd(random.below(17)));
  const [text] = texts;
  const calls: (() => unknown)[] =
    'send' in queue
      ? [
          () => onProgress(queue.trySend(text)),
          () => onProgress(queue.send(text, anyTimeout(random))),
          () => onProgress(queue.sendMany(texts, anyTimeout(random))),
          () => queue.sendAsync(text, anyOptions(random)).then(() => onProgress(1)),
          () => queue.sendManyAsync(texts, { ...anyOptions(random), onProgress }),
        ]
      : [
          () => onProgress(queue.tryPush(item)),
          () => onProgress(queue.push(item, anyTimeout(random))),
          () => onProgress(queue.pushMany(items, anyTimeout(random))),
          () => queue.pushAsync(item, anyOptions(random)).then(() => onProgress(1)),
          () => queue.pushManyAsync(items, { ...anyOptions(random), onProgress }),
        ];
  await oneOf(random, calls)();
}

async function produce({ queue, states, flags, producers }: Shared, { self, random, isReplacement }: Part) {
  // A replacement goes on behind the items that its predecessor may have had in hand.
  const mine = states.subarray(ITEMS * self, ITEMS * (self + 1));
  let isClosed = false;
  for (let n = isReplacement ? mine.findLastIndex(Boolean) + 1 : 0; !isClosed && n + MAX_BATCH <= ITEMS; ) {
    const items = Int32Array.from({ length: 1 + random.below(MAX_BATCH) }, (_, i) => ITEMS * self + n + i);
    const progress = { accepted: 0 };
    mine.fill(IN_HAND, n, n + items.length); // plain, as all states: read once this thread has finished or died
    await offer(queue, items, progress, random).catch((error) => {
      isClosed = error instanceof Closed || isBroken(error, flags);
      if (isClosed) progress.accepted = error.pushed;
      else unlessCancelled(error);
    });
    for (const i of items.keys()) mine[n++] = i < progress.accepted ? ACCEPTED : REJECTED;
  }
  Atomics.store(flags, self, 1); // pairs with the loads below
  if (flags.subarray(0, producers).every((_, producer) => Atomics.load(flags, producer))) queue.close();
}

/** Resolves to some items, or to undefined at the end of the queue. */
async function take(queue: Shared['queue'], random: Random): Promise<Iterable<unknown> | undefined> {
  const timeoutMs = anyTimeout(random);
  const one = (item: unknown, mayTimeOut = false) => (item !== undefined ? [item] : mayTimeOut ? [] : undefined);
  const into = new Int32Array(1 + random.below(MAX_BATCH));
  const many = (count: number, mayTimeOut = false) => (count > 0 || mayTimeOut ? into.subarray(0, count) : undefined);
  const some = (items: string[], mayTimeOut = false) => (items.length > 0 || mayTimeOut ? items : undefined);
  const calls =
    'send' in queue
      ? [
          () => one(queue.tryReceive(), true),
          () => one(queue.receive(timeoutMs), timeoutMs !== undefined),
          () => some(queue.receiveMany(into.length, timeoutMs), timeoutMs !== undefined),
          () => queue.receiveAsync(anyOptions(random)).then(one),
          () => queue.receiveManyAsync(into.length, anyOptions(random)).then(some),
        ]
      : [
          () => one(queue.tryPop(), true),
          () => one(queue.pop(timeoutMs), timeoutMs !== undefined),
          () => many(queue.popMany(into, timeoutMs), timeoutMs !== undefined),
          () => queue.popAsync(anyOptions(random)).then(one),
          () => queue.popManyAsync(into, anyOptions(random)).then(many),
        ];
  const returnsEarly = async () => {
    const iterator = queue.values(anyOptions(random));
    setImmediate(() => iterator.return(undefined));
    return one((await iterator.next()).value, true);
  };
  return oneOf<() => ReturnType<typeof take> | Iterable<unknown> | undefined>(random, [...calls, returnsEarly])();
}

async function consume({ queue, deliveries, flags }: Shared, { random }: Part) {
  const last = Array(THREADS).fill(-1);
  for (;;) {
    const items = await take(queue, random).catch((error) =>
      isBroken(error, flags) ? undefined : (unlessCancelled(error) ?? []),
    );
    if (!items) return;
    for (const item of Array.from(items, Number)) {
      const producer = Math.floor(item / ITEMS);
      assert(item > last[producer], `${item} came after ${last[producer]}`);
      last[producer] = item;
      Atomics.add(deliveries, item, 1); // pairs with the adds of other consumers
    }
  }
}

function isBroken({ message }: Error, flags: Int32Array): boolean {
  if (!message.includes('items may be lost')) return false;
  Atomics.store(flags, THREADS, 1); // read after the episode
  return true;
}

type Choice = Partial<RingSpec> & { readonly options?: object };
const TYPED: Choice = { options: { type: Int32Array } };

export const queues: Episode<Shared> & { algorithms: readonly RingSpec[] } = {
  algorithms: [],
  create(random, victim) {
    // A thread that is killed while it holds the lock of mpmc-mutex blocks all others: a documented limit.
    const algorithms = queues.algorithms.filter(({ name }) => victim < 0 || name !== 'mpmc-mutex');
    const choices: Choice[] = [...algorithms, TYPED, TYPED];
    const spec = random.below(4) > 0 ? oneOf(random, choices) : undefined;
    const producers = spec?.producers === 1 ? 1 : 1 + random.below(THREADS - 1);
    const consumers = spec?.consumers === 1 ? 1 : THREADS - Math.max(producers, 1 + random.below(THREADS - 1));
    return {
      queue: spec
        ? ring({
            ...(spec.options ?? { algorithm: spec.name }),
            producers,
            consumers,
            capacity: oneOf(random, [2, 8, 64]),
          })
        : channel<string>({ producers, consumers, capacity: oneOf(random, [128, 1024]) }),
      producers,
      consumers,
      copies: spec?.delivery === 'all' ? consumers : 1,
      closesEarly: random.below(2) === 0,
      states: sharedInts(ITEMS * producers),
      deliveries: sharedInts(ITEMS * producers),
      flags: sharedInts(THREADS + 1),
    };
  },
  async run(shared, part) {
    if (part.self < shared.producers) await produce(shared, part);
    else if (part.self < shared.producers + shared.consumers) await consume(shared, part);
  },
  disturb({ queue, closesEarly }) {
    if (closesEarly) queue.close();
  },
  verify({ states, deliveries, copies, flags, producers }, victim) {
    let lost = 0;
    for (const [item, state] of states.entries()) {
      assert(
        deliveries[item] <= (state === REJECTED ? 0 : copies),
        `${item} in state ${state} came ${deliveries[item]} times`,
      );
      if (state === ACCEPTED) lost += copies - deliveries[item];
    }
    if (flags[THREADS]) assert(victim >= 0, 'the queue broke although no thread was killed');
    else assert(lost <= (victim >= producers ? MAX_BATCH : 0), `${lost} accepted items were lost`);
  },
};
