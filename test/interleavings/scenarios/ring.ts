import assert from 'node:assert/strict';
import type { Ring, RingOptions } from '../../../src/handles/index.ts';
import type { Notes } from '../checker/scenario.ts';
import {
  close,
  delivered,
  deliveredUnlessBroken,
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
  receive,
  twoProducers,
} from './_queues.ts';
import {
  type Action,
  afterExit,
  type Context,
  crash,
  DEAD_THREAD,
  during,
  leave,
  note,
  orDeadThread,
  type Rows,
  type Scenarios,
  TIMED,
  TIMEOUT_MS,
  table,
  terminate,
  unlessAborted,
  untilAsleep,
  untilDone,
  untilNoted,
} from './_table.ts';

const CAPACITY = 2;
const FULL = filled(CAPACITY);

/** @param call - returns how many items it has pushed. */
function pushingMany(
  call: (context: Context<Ring>, items: Int32Array) => number | Promise<number>,
): (...items: number[]) => Action<Ring> {
  return (...items) =>
    (context) => {
      const settle = (pushed: number): void => {
        for (const [i, item] of items.entries()) context.note(i < pushed ? { accepted: item } : { rejected: item });
      };
      const fail = (error: unknown): void => {
        if (!(error instanceof context.library.Closed)) throw error;
        settle((error as Error & { pushed: number }).pushed);
      };
      for (const item of items) context.note({ offered: item });
      try {
        const pushed = call(context, Int32Array.from(items));
        return typeof pushed === 'number' ? settle(pushed) : pushed.then(settle, fail);
      } catch (error) {
        return fail(error);
      }
    };
}

const pushMany = pushingMany(({ object }, items) => object.pushMany(items));
const pushManyTimed = pushingMany(({ object }, items) => object.pushMany(items, TIMEOUT_MS));
const pushManyAsync = pushingMany(({ object }, items) => object.pushManyAsync(items).then(() => items.length));
const pushManyAborted = pushingMany(async (context, items) => {
  let pushed = 0;
  const onProgress = (count: number): void => {
    pushed = count;
  };
  await unlessAborted(context, (options) => context.object.pushManyAsync(items, { ...options, onProgress }));
  return pushed;
});

/** Until it has so many items, or has seen the end. */
function popMany(count = Number.POSITIVE_INFINITY): Action<Ring> {
  return (context) => {
    for (let left = count, popped = 1; left > 0 && popped > 0; left -= popped) {
      const into = new Int32Array(Math.min(left, context.object.capacity));
      popped = context.object.popMany(into);
      for (const item of into.subarray(0, popped)) receive(context, item);
    }
  };
}

const batches: Action<Ring> = async (context) => {
  for await (const batch of context.object.batches()) for (const item of batch) receive(context, item);
};

const flush: Action<Ring> = ({ object }) => object.flush();

function upTo(last: number): number[] {
  return Array.from({ length: last }, (_, i) => i + 1);
}

function batchesIn(capacity: number): Rows<Ring> {
  const tooMany = upTo(capacity + 1);
  return {
    'pushMany and popMany wait': [{ producer: [pushMany(...tooMany)], consumer: [popMany(tooMany.length)] }],
    'pushManyAsync and batches wait': [{ producer: [pushManyAsync(...tooMany), close], consumer: [batches] }],
    'close cuts pushMany short': [
      { producer: [pushMany(...tooMany)], consumer: [close, popMany(), nothingMore('producer')] },
    ],
    'close cuts pushManyAsync short': [
      { producer: [pushManyAsync(...tooMany)], consumer: [pop(), close, batches, nothingMore('producer')] },
    ],
    'pushMany times out': [{ producer: [pushManyTimed(...tooMany), close], consumer: [popMany()] }, TIMED],
    'pushManyAsync is aborted': [{ producer: [pushManyAborted(...tooMany), close], consumer: [popMany()] }, TIMED],
    'the producer is terminated in a batch': [
      { producer: [pushMany(1, 2)], consumer: [untilDone('producer'), close, orDeadThread(popMany())] },
      { victim: 'producer', verify: deliveredUnlessBroken },
    ],
  };
}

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

const LEFT_ONE = { verify: delivered(1) };

const TWO_CONSUMERS: Rows<Ring> = {
  'both wait in pop': [{ producer: [untilAsleep('a', 'b'), push(1, 2)], a: [pop()], b: [pop()] }],
  'pop and popAsync wait': [{ producer: [push(1, 2)], a: [pop()], b: [popAsync()] }],
  'a batch wakes both': [{ producer: [pushMany(1, 2)], a: [pop()], b: [pop()] }],
  'push waits': [
    { producer: [push(1, 2)], a: [pop()], b: [pop()] },
    { ...FULL, verify: delivered(CAPACITY) },
  ],
  'close wakes both': [{ producer: [push(1), close], a: [drain], b: [drain] }],
  'close wakes both, async': [{ producer: [push(1), close], a: [drain], b: [drainAsync] }],
  'a third thread closes': [{ producer: [push(1)], a: [drain], b: [drain], main: [untilAsleep('a', 'b'), close] }],
  'one times out': [
    { producer: [push(1, 2)], a: [popTimed], b: [pop()] },
    { ...TIMED, ...LEFT_ONE },
  ],
  'one is aborted': [
    { producer: [push(1, 2)], a: [popAborted], b: [pop()] },
    { ...TIMED, ...LEFT_ONE },
  ],
  'an async consumer whose thread is busy blocks no other': [
    {
      producer: [untilNoted('a'), push(1), untilDone('b'), push(2)],
      a: [during(popAsync(), note('waits'), untilDone('b'))],
      b: [pop()],
    },
  ],
  'one is terminated while both wait': [
    { producer: [untilAsleep('a', 'b'), orDeadThread(push(1, 2))], a: [pop()], b: [orDeadThread(pop())] },
    { victim: 'a', verify: (notes) => delivered(notes.b.includes(DEAD_THREAD) ? 2 : 1)(notes) },
  ],
  'one is terminated in a batch': [
    { producer: [orDeadThread(push(1)), close], a: [popMany(2)], consumer: [orDeadThread(drain)] },
    { ...FULL, victim: 'a', verify: delivered(CAPACITY) },
  ],
};

const BATCHES_OF_TWO_PRODUCERS: Rows<Ring> = {
  'a terminated batch hides no later item silently': [
    {
      a: [pushMany(1)],
      b: [untilDone('a'), orDeadThread(push(11)), close],
      consumer: [untilDone('b'), orDeadThread(drain)],
    },
    { victim: 'a', verify: deliveredUnlessBroken },
  ],
  'popMany wakes both': [
    { a: [push(1)], b: [push(11)], consumer: [popMany(2)] },
    { ...FULL, verify: delivered(CAPACITY) },
  ],
  'close cuts batches short': [
    { a: [pushMany(1, 2)], b: [pushMany(11), close], consumer: [popMany(), nothingMore('a')] },
  ],
  'one is terminated in a batch': [
    { a: [pushMany(1, 2)], b: [orDeadThread(push(11)), close], consumer: [orDeadThread(drain)] },
    { victim: 'a', verify: deliveredUnlessBroken },
  ],
};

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
      consumer: [close, ({ object, note }) => note(object.popMany(new Int32Array(LONG_BATCH)))],
    },
    { verify: ({ producer, consumer }) => assert.deepEqual(consumer, producer) },
  ],
};

function rings(title: string, options: RingOptions, rows: Rows<Ring>, verify = delivered()): Scenarios {
  return table(title, ({ ring }) => ring({ capacity: CAPACITY, ...options }), rows, { verify });
}

export default {
  ...rings('ring', {}, { ...oneToOne(CAPACITY), ...batchesIn(CAPACITY) }),
  ...rings('ring spsc-batched', { algorithm: 'spsc-batched', capacity: WITHHOLDING_CAPACITY }, withholding(2)),
  ...rings('ring spsc-adaptive', { algorithm: 'spsc-adaptive', capacity: WITHHOLDING_CAPACITY }, withholding(5)),
  ...rings('ring of 2048', { capacity: 2048 }, LONG_BATCHES),
  ...rings('ring with two producers', { producers: 2 }, { ...twoProducers(CAPACITY), ...BATCHES_OF_TWO_PRODUCERS }),
  ...rings('ring with two consumers', { consumers: 2 }, TWO_CONSUMERS),
  ...rings('ring broadcast', { algorithm: 'broadcast', consumers: 2 }, BROADCAST, deliveredToEach),
} satisfies Scenarios;
