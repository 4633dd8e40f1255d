import type { Ring } from '../../../src/library/index.ts';
import {
  close,
  delivered,
  deliveredUnlessBroken,
  drain,
  drainAsync,
  filled,
  nothingMore,
  pop,
  popAborted,
  popAsync,
  popTimed,
  push,
  receive,
} from './_queues.ts';
import {
  type Action,
  type Context,
  DEAD_THREAD,
  during,
  note,
  orDeadThread,
  type Rows,
  TIMED,
  TIMEOUT_MS,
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

export const pushMany = pushingMany(({ object }, items) => object.pushMany(items));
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
export function popMany(count = Number.POSITIVE_INFINITY): Action<Ring> {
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

export function upTo(last: number): number[] {
  return Array.from({ length: last }, (_, i) => i + 1);
}

export function batchesIn(capacity: number): Rows<Ring> {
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
    'popMany finds nothing after the end of a closed ring': [
      { producer: [pushMany(1, 2)], consumer: [close, popMany(), untilDone('producer'), popMany()] },
    ],
    'close races with a batch that is popped singly': [
      { producer: [pushMany(1, 2)], consumer: [close, drain, nothingMore('producer')] },
    ],
    'the producer is terminated in a batch in a closed ring': [
      { producer: [pushMany(1, 2)], consumer: [close, orDeadThread(popMany()), nothingMore('producer')] },
      { victim: 'producer', verify: deliveredUnlessBroken },
    ],
    'pushMany times out': [{ producer: [pushManyTimed(...tooMany), close], consumer: [popMany()] }, TIMED],
    'pushManyAsync is aborted': [{ producer: [pushManyAborted(...tooMany), close], consumer: [popMany()] }, TIMED],
    'the producer is terminated in a batch': [
      { producer: [pushMany(1, 2)], consumer: [untilDone('producer'), close, orDeadThread(popMany())] },
      { victim: 'producer', verify: deliveredUnlessBroken },
    ],
  };
}

const LEFT_ONE = { verify: delivered(1) };

export const TWO_CONSUMERS: Rows<Ring> = {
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

export const BATCHES_OF_TWO_PRODUCERS: Rows<Ring> = {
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
