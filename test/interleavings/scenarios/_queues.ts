/** Actions, rows and the delivery contract for rings and channels. Items are distinct positive numbers. */
import assert from 'node:assert/strict';
import type { Notes } from '../../../src/check/js/scenario.ts';
import type { Channel, Ring } from '../../../src/library/index.ts';
import {
  type Action,
  afterExit,
  type Context,
  crash,
  DEAD_THREAD,
  during,
  leave,
  type Options,
  orDeadThread,
  type Rows,
  TIMED,
  TIMEOUT_MS,
  terminate,
  together,
  UNATTENDED,
  unlessAborted,
  untilAsleep,
  untilDone,
  untilNoted,
} from './_table.ts';

export type Queue = Ring | Channel<number>;
type Signal = { readonly signal: AbortSignal };

/** An item that is offered but neither accepted nor rejected is that of a producer that was terminated in the call. */
export interface Note {
  readonly offered?: number;
  readonly accepted?: number;
  readonly rejected?: number;
  readonly received?: number;
}

/** Added to the messages of a channel, so that few fill it. */
export const PADDING = 1_000_000;

/** A channel with a type has the one field `item`. */
const messageOf = (queue: Channel<number>, item: number): number => (queue.type ? ({ item } as never) : PADDING + item);

const put = (queue: Queue, item: number, timeoutMs?: number): boolean =>
  'push' in queue ? queue.push(item, timeoutMs) : queue.send(messageOf(queue, item), timeoutMs);
const tryPut = (queue: Queue, item: number): boolean =>
  'push' in queue ? queue.tryPush(item) : queue.trySend(messageOf(queue, item));
const putAsync = (queue: Queue, item: number, options?: Signal): Promise<void> =>
  'push' in queue ? queue.pushAsync(item, options) : queue.sendAsync(messageOf(queue, item), options);
const take = (queue: Queue, timeoutMs?: number): number | undefined =>
  'pop' in queue ? queue.pop(timeoutMs) : queue.receive(timeoutMs);
const tryTake = (queue: Queue): number | undefined => ('pop' in queue ? queue.tryPop() : queue.tryReceive());
const takeAsync = (queue: Queue, options?: Signal): Promise<number | undefined> =>
  'pop' in queue ? queue.popAsync(options) : queue.receiveAsync(options);

function falseIfClosed({ library }: Context<Queue>, error: unknown): false {
  if (error instanceof library.Closed) return false;
  throw error;
}

export function offering(call: (queue: Queue, item: number) => boolean): (...items: number[]) => Action<Queue> {
  return (...items) =>
    (context) => {
      for (const item of items) {
        context.note({ offered: item });
        let isAccepted: boolean;
        try {
          isAccepted = call(context.object, item);
        } catch (error) {
          isAccepted = falseIfClosed(context, error);
        }
        context.note(isAccepted ? { accepted: item } : { rejected: item });
      }
    };
}

export function offeringAsync(
  call: (context: Context<Queue>, item: number) => Promise<boolean>,
): (...items: number[]) => Action<Queue> {
  return (...items) =>
    async (context) => {
      for (const item of items) {
        context.note({ offered: item });
        const isAccepted = await call(context, item).catch((error) => falseIfClosed(context, error));
        context.note(isAccepted ? { accepted: item } : { rejected: item });
      }
    };
}

export const push = offering((queue, item) => put(queue, item) || assert.fail('a push without a timeout has failed'));
export const tryPush = offering(tryPut);
export const pushTimed = offering((queue, item) => put(queue, item, TIMEOUT_MS));
export const pushAsync = offeringAsync(({ object }, item) => putAsync(object, item).then(() => true));
export const pushAborted = offeringAsync((context, item) =>
  unlessAborted(context, (options) => putAsync(context.object, item, options)),
);

export const close: Action<Queue> = ({ object }) => object.close();

export function receive({ note }: Context<Queue>, message: number | { item: number } | undefined): void {
  if (message !== undefined) note({ received: typeof message === 'number' ? message % PADDING : message.item });
}

/** Takes so many items, which must come without a `close`: that would wake the consumer anyway. */
export function pop(count = 1): Action<Queue> {
  return (context) => {
    for (let i = 0; i < count; i++) receive(context, take(context.object) ?? assert.fail('pop() has no item'));
  };
}

export function popAsync(count = 1): Action<Queue> {
  return async (context) => {
    for (let i = 0; i < count; i++)
      receive(context, (await takeAsync(context.object)) ?? assert.fail('popAsync() has no item'));
  };
}

export const tryPop: Action<Queue> = (context) => receive(context, tryTake(context.object));
export const popTimed: Action<Queue> = (context) => receive(context, take(context.object, TIMEOUT_MS));
export const popAborted: Action<Queue> = (context) =>
  unlessAborted(context, async (options) => receive(context, await takeAsync(context.object, options)));

export const drain: Action<Queue> = (context) => {
  for (const item of context.object) receive(context, item);
};

export const drainAsync: Action<Queue> = async (context) => {
  for await (const item of context.object) receive(context, item);
};

/** After the end, and after these threads have returned. */
export function nothingMore(...producers: string[]): Action<Queue> {
  return ({ object, untilDone }) => {
    untilDone(...producers);
    // The size of a broadcast ring is that of its slowest consumer.
    if (object.consumers === 1) assert.equal(object.size, 0, 'size counts an item after the end');
    assert.equal(tryTake(object), undefined, 'an item has arrived after the end');
    assert.equal(take(object), undefined, 'the end is not final');
  };
}

function itemsOf(notes: readonly unknown[], key: keyof Note): number[] {
  return notes.flatMap((note) => (note as Note)[key] ?? []);
}

/**
 * No item is delivered twice, out of its producer's order, or after it was rejected.
 *
 * @param maxMissing - how many accepted items may be left in the queue, or lost with a terminated consumer.
 */
export function delivered(maxMissing = 0): (notes: Notes) => void {
  return (notes) => {
    const threads = Object.values(notes);
    const all = threads.flat();
    const received = itemsOf(all, 'received');
    const rejected = itemsOf(all, 'rejected');
    const allowed = itemsOf(all, 'offered').filter((item) => !rejected.includes(item));
    const missing = itemsOf(all, 'accepted').filter((item) => !received.includes(item));
    const check = (isTrue: boolean, what: string): void => {
      if (!isTrue) assert.fail(`${what}: ${JSON.stringify(notes)}`);
    };
    check(new Set(received).size === received.length, 'an item was delivered twice');
    check(
      received.every((item) => allowed.includes(item)),
      'an item was delivered that was rejected, or never offered',
    );
    check(missing.length <= maxMissing, 'an accepted item was not delivered');
    for (const consumer of threads)
      for (const producer of threads) {
        const offered = itemsOf(producer, 'offered');
        const items = itemsOf(consumer, 'received').filter((item) => offered.includes(item));
        check(
          items.every((item, i) => i === 0 || offered.indexOf(items[i - 1]) < offered.indexOf(item)),
          'items were delivered out of order',
        );
      }
  };
}

/** A queue that a terminated thread has broken may lose items, but only if a consumer is told so. */
export function deliveredUnlessBroken(notes: Notes): void {
  delivered(notes.consumer.includes(DEAD_THREAD) ? Number.POSITIVE_INFINITY : 0)(notes);
}

/** Before the workers start: fills the queue with so many items. */
export function filled(capacity: number): Options<Queue> {
  const items = Array.from({ length: capacity }, (_, i) => 101 + i);
  return {
    first(context) {
      push(...items)(context);
      assert.ok(!tryPut(context.object, 100), 'the queue holds more items than the scenario expects');
      context.object.leave();
    },
  };
}

/** Takes what is left, on the main thread and without waiting. */
export const popRest: Action<Queue> = (context) => {
  for (let item = tryTake(context.object); item !== undefined; item = tryTake(context.object)) receive(context, item);
};

/** One producer and one consumer at a time. `capacity` is the number of items that the queue holds. */
export function oneToOne(capacity: number): Rows<Queue> {
  const FULL = filled(capacity);
  return {
    'pop waits': [{ producer: [push(1, 2)], consumer: [pop(2)] }],
    'popAsync waits': [{ producer: [pushAsync(1, 2)], main: [popAsync(2)] }],
    'push waits': [{ producer: [push(1, 2)], consumer: [pop(capacity + 2)] }, FULL],
    'pushAsync waits': [{ main: [pushAsync(1, 2)], consumer: [popAsync(capacity + 2)] }, FULL],
    'tryPush wakes': [{ producer: [tryPush(1)], consumer: [pop()] }],
    'tryPop wakes': [
      { producer: [push(1)], consumer: [tryPop, tryPop] },
      { ...FULL, verify: delivered(capacity) },
    ],
    'async calls of one thread keep their order': [
      { producer: [together(pushAsync(1), pushAsync(2))], consumer: [pop(capacity), together(popAsync(), popAsync())] },
      FULL,
    ],
    'a thread blocks while its own async call waits': [
      { producer: [push(1, 2)], consumer: [during(popAsync(), pop())] },
      { verify: ({ consumer }) => assert.deepEqual(itemsOf(consumer, 'received').sort(), [1, 2]) },
    ],

    'the producer closes': [{ producer: [push(1, 2), close], consumer: [drain] }],
    'the producer closes, async': [{ producer: [pushAsync(1, 2), close], consumer: [drainAsync] }],
    'the consumer closes': [{ producer: [push(1, 2)], consumer: [close, drain, nothingMore('producer')] }],
    'the consumer closes a full queue': [
      { producer: [tryPush(1), push(2)], consumer: [close, drain, nothingMore('producer')] },
      FULL,
    ],
    'a failed push ends in a closed queue': [{ producer: [tryPush(1)], consumer: [close, drain] }, FULL],
    'a third thread closes': [{ producer: [push(1)], consumer: [drain, nothingMore('producer')], main: [close] }],
    'a third thread closes, async': [
      { producer: [pushAsync(1)], consumer: [drainAsync, nothingMore('producer')], main: [close] },
    ],
    'a new consumer finds nothing after the end of a closed queue': [
      { producer: [push(1)], a: [close, drain, leave], b: [untilDone('a'), nothingMore('producer')] },
    ],
    'a new consumer continues in a closed queue': [
      { producer: [push(1)], a: [close, tryPop, leave], b: [untilDone('a'), drain, nothingMore('producer')] },
    ],
    'close wakes push': [
      { producer: [push(1)], main: [close] },
      { ...FULL, last: drain },
    ],
    'close wakes pushAsync': [
      { producer: [pushAsync(1)], main: [close] },
      { ...FULL, last: drain },
    ],
    'a push after close is rejected': [
      { producer: [push(1), close, push(2), tryPush(3), pushAsync(4)], consumer: [drain, nothingMore('producer')] },
      { verify: (notes) => assert.deepEqual(itemsOf(notes.consumer, 'received'), [1]) },
    ],
    'a second producer is told that the queue is closed': [
      { producer: [push(1), close], late: [untilDone('producer'), push(2)] },
      { last: drain },
    ],

    'a push times out': [
      { producer: [pushTimed(1), close], consumer: [drain] },
      { ...FULL, ...TIMED },
    ],
    'a pop times out': [{ producer: [push(1), close], consumer: [popTimed, drain] }, TIMED],
    'a push is aborted': [
      { producer: [pushAborted(1), close], consumer: [drain] },
      { ...FULL, ...TIMED },
    ],
    'a pop is aborted': [{ producer: [push(1), close], consumer: [popAborted, drainAsync] }, TIMED],
    'an abort ends a wait that nothing else would': [{ consumer: [popAborted] }, TIMED],
    'an aborted pop leaves the item to the next call of its thread': [
      { producer: [push(1, 2)], consumer: [together(popAborted, popAsync()), untilDone('producer'), popRest] },
      TIMED,
    ],

    'a producer leaves its seat to another': [
      { a: [push(1), leave], b: [untilDone('a'), push(11)], consumer: [pop(2)] },
    ],
    'the producer exits': [{ producer: [push(1, 2)], consumer: [pop(2)] }, { exits: ['producer'] }],
    'the producer crashes': [{ producer: [push(1, 2), crash], consumer: [pop(2)] }],
    'the producer is terminated': [
      { producer: [push(1)], main: [afterExit('producer'), pushAsync(11), close], consumer: [drain] },
      { victim: 'producer', exits: ['producer'] },
    ],
    'the producer is terminated in a closed queue': [
      { producer: [push(1, 2)], consumer: [close, drain, nothingMore('producer')] },
      { victim: 'producer' },
    ],
    'the consumer is terminated in a closed queue': [
      { producer: [push(1)], consumer: [close, drain], main: [afterExit('consumer'), close, drainAsync] },
      { victim: 'consumer', exits: ['consumer'], verify: delivered(1) },
    ],
    'the end of a closed queue outlasts a terminated consumer': [
      {
        producer: [push(1)],
        consumer: [close, drain, terminate],
        main: [afterExit('consumer'), nothingMore('producer')],
      },
    ],
    'the producer is terminated, and only workers have the queue': [
      { producer: [push(1)], consumer: [untilDone('producer'), close, drainAsync] },
      { ...UNATTENDED, victim: 'producer' },
    ],
    'a worker takes the seat of a terminated producer': [
      { a: [push(1), terminate], main: [afterExit('a')], b: [untilNoted('main'), push(11)], consumer: [pop(2)] },
      UNATTENDED,
    ],
    'the consumer is terminated': [
      { producer: [push(1), close], consumer: [pop()], main: [afterExit('consumer'), drainAsync] },
      { ...FULL, victim: 'consumer', exits: ['consumer'], verify: delivered(1) },
    ],
  };
}

/** Two producers and one consumer. */
export function twoProducers(capacity: number): Rows<Queue> {
  const FULL = filled(capacity);
  const HALF_EMPTIED = { ...FULL, verify: delivered(capacity) };
  return {
    'pop waits': [{ a: [push(1)], b: [push(11)], consumer: [pop(2)] }],
    'popAsync waits': [{ a: [push(1)], b: [pushAsync(11)], main: [popAsync(2)] }],
    'both wait in push': [{ a: [push(1)], b: [push(11)], consumer: [untilAsleep('a', 'b'), pop(2)] }, HALF_EMPTIED],
    'push and pushAsync wait': [{ a: [push(1)], b: [pushAsync(11)], consumer: [pop(2)] }, HALF_EMPTIED],
    'one closes': [{ a: [push(1), close], b: [push(11)], consumer: [drain, nothingMore('b')] }],
    'the consumer closes': [{ a: [push(1)], b: [pushAsync(11)], consumer: [close, drain, nothingMore('a', 'b')] }],
    'close races with the second producer': [
      { a: [push(1)], b: [untilDone('a'), push(11)], consumer: [pop(), close, drain, nothingMore('b')] },
    ],
    'a failed push ends in a closed queue': [{ a: [tryPush(1)], consumer: [close, drain] }, FULL],
    'one is terminated in a closed queue': [
      { a: [push(1)], consumer: [close, orDeadThread(drain)] },
      { victim: 'a', verify: deliveredUnlessBroken },
    ],
    'close does not overtake a pushAsync that has room': [
      { a: [during(pushAsync(1), close)], b: [push(11)] },
      { last: drain, verify: (notes) => assert.ok(itemsOf(Object.values(notes).flat(), 'received').includes(1)) },
    ],
    'close wakes both': [
      { a: [push(1)], b: [push(11)], main: [close] },
      { ...FULL, last: drain },
    ],
    'one times out': [
      { a: [pushTimed(1)], b: [push(11)], consumer: [pop(2)] },
      { ...HALF_EMPTIED, ...TIMED },
    ],
    'one is aborted': [
      { a: [pushAborted(1)], b: [push(11)], consumer: [pop(2)] },
      { ...HALF_EMPTIED, ...TIMED },
    ],
    'an async producer whose thread is busy blocks no other': [
      { a: [during(pushAsync(1), untilDone('b'))], b: [push(11)], consumer: [pop(2)] },
      HALF_EMPTIED,
    ],
    'one is terminated': [
      { a: [push(1)], b: [orDeadThread(push(11)), close], consumer: [orDeadThread(drain)] },
      { victim: 'a', verify: deliveredUnlessBroken },
    ],
    'a terminated push hides no later item silently': [
      {
        a: [push(1)],
        b: [untilDone('a'), orDeadThread(push(11)), close],
        consumer: [untilDone('b'), orDeadThread(drain)],
      },
      { victim: 'a', verify: deliveredUnlessBroken },
    ],
    'the consumer is terminated': [
      {
        a: [orDeadThread(push(1)), close],
        victim: [pop()],
        main: [afterExit('victim')],
        consumer: [untilDone('main'), orDeadThread(drain)],
      },
      {
        ...FULL,
        victim: 'victim',
        exits: ['victim'],
        verify: (notes) => delivered(notes.consumer.includes(DEAD_THREAD) ? capacity + 1 : 1)(notes),
      },
    ],
    'one is terminated while both wait': [
      { a: [push(1)], b: [orDeadThread(push(11))], consumer: [untilAsleep('a', 'b'), pop(2)] },
      { ...HALF_EMPTIED, victim: 'a' },
    ],
  };
}
