import assert from 'node:assert/strict';
import type { Notes } from '../../../src/check/js/scenario.ts';
import type { Ring, RingOptions } from '../../../src/library/index.ts';
import {
  close,
  delivered,
  drain,
  drainAsync,
  filled,
  nothingMore,
  oneToOne,
  pop,
  popAborted,
  popAsync,
  popTimed,
  push,
  twoProducers,
} from './_queues.ts';
import { BATCHES_OF_TWO_PRODUCERS, batchesIn, popMany, pushMany, TWO_CONSUMERS, upTo } from './_rings.ts';
import {
  type Action,
  afterExit,
  crash,
  leave,
  type Rows,
  type Scenarios,
  TIMED,
  table,
  terminate,
  untilAsleep,
  untilDone,
} from './_table.ts';

const CAPACITY = 2;
const FULL = filled(CAPACITY);

const flush: Action<Ring> = ({ object }) => object.flush();

/** The smallest ring in which spsc-batched and spsc-adaptive withhold anything. */
const WITHHOLDING_CAPACITY = 8;

/**
 * Threads stay busy in `untilDone`, so that no microtask publishes for them.
 *
 * @param count - how many items to push so that the last one is withheld.
 */
function withholding(count: number): Rows<Ring> {
  const pushes = push(...upTo(count));
  const full = { ...filled(WITHHOLDING_CAPACITY), verify: delivered(WITHHOLDING_CAPACITY) };
  return {
    ...oneToOne(WITHHOLDING_CAPACITY),
    ...batchesIn(WITHHOLDING_CAPACITY),
    'flush publishes items': [{ producer: [pushes, flush, untilDone('consumer')], consumer: [pop(count)] }],
    'a microtask publishes items': [{ producer: [pushes], consumer: [pop(count)] }],
    'close publishes items': [{ producer: [pushes, close, untilDone('consumer')], consumer: [drain] }],
    'leave publishes items': [{ producer: [pushes, leave, untilDone('consumer')], consumer: [pop(count)] }],
    'a crash publishes items': [{ producer: [pushes, crash], consumer: [pop(count)] }, { isUnattended: true }],
    'the items of a terminated producer are published': [{ producer: [pushes, terminate], consumer: [pop(count)] }],
    'close delivers withheld items': [{ producer: [pushes], consumer: [close, drain, nothingMore('producer')] }],
    'a push to a sleeping consumer publishes': [
      { producer: [untilAsleep('consumer'), push(1), untilDone('consumer')], consumer: [pop()] },
    ],
    'flush frees slots': [{ producer: [push(1)], consumer: [pop(), flush, untilDone('producer')] }, full],
    'a pop for a sleeping producer frees slots': [
      { producer: [push(1)], consumer: [untilAsleep('producer'), pop(), untilDone('producer')] },
      full,
    ],
  };
}

function deliveredToEach({ a, b, ...producers }: Notes): void {
  assert.ok(a && b);
  for (const consumer of [a, b]) delivered()({ ...producers, consumer });
}

const BROADCAST: Rows<Ring> = {
  'both consumers wait': [{ producer: [push(1)], a: [pop()], b: [pop()] }],
  'pop and popAsync wait': [{ producer: [push(1, 2)], a: [pop(2)], b: [popAsync(2)] }],
  'push waits for the slower consumer': [{ producer: [push(1)], a: [pop(3)], b: [pop(3)] }, FULL],
  'the producer closes': [{ producer: [push(1), close], a: [drain], b: [drainAsync] }],
  'a consumer closes': [{ producer: [push(1)], a: [close, drain], b: [drain, nothingMore('producer')] }],
  'a late consumer gets everything': [{ producer: [push(1, 2), close], a: [drain], b: [untilDone('a'), drain] }],
  'a consumer that has ended does not pass its place to a late one': [
    { producer: [push(1), close], a: [drain], b: [untilDone('a'), drain] },
    { exits: ['a'] },
  ],
  'a new consumer continues for a terminated one': [
    {
      producer: [push(1), close],
      a: [pop(), terminate],
      b: [drain],
      main: [afterExit('a')],
      c: [untilDone('main', 'b'), drain],
    },
    { ...FULL, verify: ({ a, c, ...others }) => deliveredToEach({ ...others, a: [...a, ...c] }) },
  ],
  'one consumer times out': [{ producer: [push(1), close], a: [popTimed, drain], b: [drain] }, TIMED],
  'one consumer is aborted': [{ producer: [push(1), close], a: [popAborted, drain], b: [drain] }, TIMED],
};

/** More than fits in a thread's stage, so the handle calls the algorithm itself. */
const LONG_BATCH = 1025;

const popLongBatch: Action<Ring> = ({ object, note }) => note(object.popMany(new Int32Array(LONG_BATCH)));

const LONG_BATCHES: Rows<Ring> = {
  'close races with a long batch': [
    {
      producer: [
        ({ object, note, library }) => {
          try {
            note(object.pushMany(new Int32Array(LONG_BATCH)));
          } catch (error) {
            assert.ok(error instanceof library.Closed);
            note(0);
          }
        },
      ],
      consumer: [close, popLongBatch, untilDone('producer'), popLongBatch],
    },
    { verify: ({ producer, consumer }) => assert.deepEqual(consumer, [...producer, 0]) },
  ],
};

/** For an algorithm that publishes the items of a batch one by one, so that the seal can cut it in two. */
const CUT_BATCHES: Rows<Ring> = {
  'close cuts a batch in two': [{ producer: [pushMany(1, 2)], consumer: [close, popMany(), nothingMore('producer')] }],
};

function rings(title: string, options: RingOptions, rows: Rows<Ring>, verify = delivered()): Scenarios {
  return table(title, ({ ring }) => ring({ capacity: CAPACITY, ...options }), rows, { verify });
}

export default {
  ...rings('ring', {}, { ...oneToOne(CAPACITY), ...batchesIn(CAPACITY) }),
  ...rings('ring spsc-batched', { algorithm: 'spsc-batched', capacity: WITHHOLDING_CAPACITY }, withholding(2)),
  ...rings('ring spsc-adaptive', { algorithm: 'spsc-adaptive', capacity: WITHHOLDING_CAPACITY }, withholding(5)),
  ...rings('ring of 2048', { capacity: 2048 }, LONG_BATCHES),
  ...rings('ring mpsc-vyukov', { algorithm: 'mpsc-vyukov' }, CUT_BATCHES),
  ...rings('ring with two producers', { producers: 2 }, { ...twoProducers(CAPACITY), ...BATCHES_OF_TWO_PRODUCERS }),
  ...rings('ring with two consumers', { consumers: 2 }, TWO_CONSUMERS),
  ...rings('ring broadcast', { algorithm: 'broadcast', consumers: 2 }, BROADCAST, deliveredToEach),
} satisfies Scenarios;
