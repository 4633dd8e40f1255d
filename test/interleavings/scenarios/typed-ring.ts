import assert from 'node:assert/strict';
import type { Ring, TypedRing, TypedRingOptions } from '../../../src/library/index.ts';
import {
  close,
  delivered,
  drain,
  filled,
  nothingMore,
  offering,
  offeringAsync,
  oneToOne,
  pop,
  push,
  pushAsync,
  type Queue,
  receive,
  tryPop,
  tryPush,
  twoProducers,
} from './_queues.ts';
import { BATCHES_OF_TWO_PRODUCERS, batchesIn, TWO_CONSUMERS } from './_rings.ts';
import {
  type Action,
  afterExit,
  crash,
  DEAD_THREAD,
  note,
  type Rows,
  type Scenarios,
  TIMED,
  TIMEOUT_MS,
  table,
  terminate,
  together,
  unlessAborted,
  untilDone,
  untilNoted,
} from './_table.ts';

const CAPACITY = 2;
const FULL = filled(CAPACITY);

/** Unlike other rings, a typed one survives every termination. */
function rings(title: string, options: Partial<TypedRingOptions>, rows: Rows<Ring>): Scenarios {
  const strict = Object.entries(rows).map(([name, [threads, { verify = delivered(), ...rest } = {}]]) => {
    const unbroken: typeof verify = (notes) => {
      assert.ok(!Object.values(notes).flat().includes(DEAD_THREAD), 'a terminated thread has broken the ring');
      verify(notes);
    };
    return [name, [threads, { ...rest, verify: unbroken }]];
  });
  const all = { type: Int32Array, capacity: CAPACITY, ...options };
  return table(title, ({ ring }) => ring(all as never), Object.fromEntries(strict));
}

/** A block or a record with two fields, each of which holds the item. */
type Pair = Record<0 | 1, number>;
const pairs = (queue: Queue) => queue as unknown as TypedRing<Pair>;

function write(queue: Queue, slot: Pair | undefined, item: number): boolean {
  if (slot === undefined) return false;
  slot[0] = slot[1] = item;
  pairs(queue).commit();
  return true;
}

function read(context: Parameters<Action<Queue>>[0], slot: Pair | undefined): boolean {
  if (slot === undefined) return false;
  const item = slot[0];
  assert.equal(slot[1], item, 'a slot is torn');
  pairs(context.object).release();
  receive(context, item);
  return true;
}

const reserve = offering((queue, item) => write(queue, pairs(queue).reserve(), item));
const reserveTimed = offering((queue, item) => write(queue, pairs(queue).reserve(TIMEOUT_MS), item));
const reserveAsync = offeringAsync(async ({ object }, item) => write(object, await pairs(object).reserveAsync(), item));
const reserveSlowly = offeringAsync(async ({ object, delay }, item) => {
  const slot = await pairs(object).reserveAsync();
  await delay(1);
  return write(object, slot, item);
});
const reserveAborted = offeringAsync((context, item) =>
  unlessAborted(context, async (options) =>
    write(context.object, await pairs(context.object).reserveAsync(options), item),
  ),
);
const scribble: Action<Queue> = ({ object }) => {
  pairs(object).reserve()[0] = 99;
};
const cancel: Action<Queue> = ({ object }) => pairs(object).commit(0);
const glance: Action<Queue> = ({ object }) => pairs(object).peek();

function peek(count = Number.POSITIVE_INFINITY): Action<Queue> {
  return (context) => {
    for (let left = count; left > 0 && read(context, pairs(context.object).peek()); left--);
  };
}

const peekAsync: Action<Queue> = async (context) => {
  while (read(context, await pairs(context.object).peekAsync()));
};
const peekAborted: Action<Queue> = (context) =>
  unlessAborted(context, async (options) => read(context, await pairs(context.object).peekAsync(options)));

const IN_PLACE: Rows<Ring> = {
  'reserve and peek wait': [{ producer: [reserve(1, 2, 3)], consumer: [peek(3)] }],
  'reserveAsync and peekAsync wait': [{ producer: [reserveAsync(1, 2, 3), close], consumer: [peekAsync] }],
  'concurrent calls of reserveAsync take turns': [
    { producer: [together(reserveSlowly(1), reserveAsync(2)), close], consumer: [untilDone('producer'), peek()] },
    TIMED,
  ],
  'close races with a commit': [{ producer: [reserve(1, 2, 3)], consumer: [close, peek()] }],
  'a third thread closes': [{ producer: [reserve(1)], consumer: [peekAsync], main: [close] }],
  'reserve times out': [{ producer: [reserveTimed(1, 2, 3), close], consumer: [peek()] }, TIMED],
  'reserveAsync is aborted': [{ producer: [reserve(1, 2), reserveAborted(3), close], consumer: [peek()] }, TIMED],
  'peekAsync is aborted': [{ producer: [reserve(1), close], consumer: [peekAborted, peek()] }, TIMED],
  'a cancelled slot is not delivered': [{ producer: [scribble, cancel, reserve(1), close], consumer: [peek()] }],
  'a reserved slot does not delay the end': [
    {
      producer: [scribble, note('reserved'), untilDone('consumer')],
      consumer: [untilNoted('producer'), close, peek()],
    },
  ],
  'the producer crashes with a slot': [
    {
      producer: [reserve(1), scribble, crash],
      main: [afterExit('producer'), reserveAsync(2), close],
      consumer: [peek()],
    },
  ],
  'the producer is terminated': [
    { producer: [reserve(1)], main: [afterExit('producer'), reserveAsync(11), close], consumer: [peek()] },
    { victim: 'producer', exits: ['producer'] },
  ],
  'the next consumer gets an item that was not released': [
    { producer: [reserve(1, 2), close], consumer: [glance, terminate], main: [afterExit('consumer'), peekAsync] },
  ],
};

const MUST_CLOSE: Rows<Ring> = {
  'the producer closes and ends': [
    { producer: [push(1), close], consumer: [untilNoted('main'), drain], main: [afterExit('producer')] },
    { exits: ['producer'] },
  ],
};

const SHARED_ENDS: Rows<Ring> = {
  'tryPush fails only if the ring is full': [
    { a: [tryPush(1)], b: [tryPush(11)] },
    { verify: (notes) => assert.ok(!JSON.stringify(notes).includes('rejected')) },
  ],
  "pushAsync outlasts a terminated holder of the producers' lock": [
    { a: [push(1)], main: [pushAsync(11), close], consumer: [drain] },
    { victim: 'a', withinMs: 300 },
  ],
  'two producers and two consumers': [{ a: [push(1)], b: [push(11)], c: [pop()], d: [pop()] }],
  'a consumer sees no end while items are left': [
    { a: [close, tryPop], b: [drain, nothingMore('a')] },
    { ...FULL, verify: delivered() },
  ],
};

export default {
  ...rings('typed ring', {}, { ...oneToOne(CAPACITY), ...batchesIn(CAPACITY) }),
  ...rings('typed ring of blocks', { blockLength: 2 }, IN_PLACE),
  ...rings('typed ring of records', { type: { 0: 'i32', 1: 'i32' } }, IN_PLACE),
  ...rings(
    'typed ring with two producers',
    { producers: 2 },
    { ...twoProducers(CAPACITY), ...BATCHES_OF_TWO_PRODUCERS },
  ),
  ...rings('typed ring with requireClose', { requireClose: true }, MUST_CLOSE),
  ...rings('typed ring with two consumers', { consumers: 2 }, TWO_CONSUMERS),
  ...rings('typed ring with shared ends', { producers: 2, consumers: 2 }, SHARED_ENDS),
} satisfies Scenarios;
