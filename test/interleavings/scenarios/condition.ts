import assert from 'node:assert/strict';
import type { Condition } from '../../../src/library/index.ts';
import {
  type Action,
  type Context,
  during,
  note,
  orDeadThread,
  TIMED,
  TIMEOUT_MS,
  table,
  together,
  unlessAborted,
  untilAsleep,
  untilDone,
  untilNoted,
} from './_table.ts';

/** The mutex protects a stock in `data[0]`. */
const add: Action<Condition> = ({ object, data }) => object.mutex.run(() => data[0]++);
const notifyOne: Action<Condition> = ({ object }) => object.notifyOne();
const notifyAll: Action<Condition> = ({ object }) => object.notifyAll();
const addAndNotifyInside: Action<Condition> = ({ object, data }) =>
  object.mutex.run(() => {
    data[0]++;
    object.notifyOne();
  });

function takeWithin({ object, data }: Context<Condition>, timeoutMs?: number): boolean {
  return object.mutex.run(() => object.wait(() => data[0] > 0, timeoutMs) && data[0]-- > 0);
}

function takeUnless({ object, data }: Context<Condition>, options?: { signal: AbortSignal }): Promise<void> {
  return object.mutex.runAsync(async () => {
    await object.waitAsync(() => data[0] > 0, options);
    data[0]--;
  });
}

const take: Action<Condition> = (context) => assert.ok(takeWithin(context));
const takeAsync: Action<Condition> = (context) => takeUnless(context);
/** These put back what they get. */
const takeTimed: Action<Condition> = (context) => takeWithin(context, TIMEOUT_MS) && addAndNotifyInside(context);
const takeAborted: Action<Condition> = async (context) =>
  (await unlessAborted(context, (options) => takeUnless(context, options))) && addAndNotifyInside(context);

const asleep = untilAsleep('a', 'b');

export default table<Condition>(
  'condition',
  ({ condition, mutex }) => condition(mutex({ threads: 4 })),
  {
    'notifyOne wakes wait': [{ giver: [add, notifyOne], a: [take] }],
    'notifyOne wakes waitAsync': [{ giver: [add, notifyOne], main: [takeAsync] }],
    'notifyOne inside the section': [{ giver: [addAndNotifyInside], a: [take] }],
    'two notifyOne wake two': [{ giver: [asleep, add, notifyOne, add, notifyOne], a: [take], b: [take] }],
    'two notifyOne in a row wake two': [{ giver: [asleep, add, add, notifyOne, notifyOne], a: [take], b: [take] }],
    'notifyAll wakes two': [{ giver: [asleep, add, add, notifyAll], a: [take], b: [take] }],
    'notifyAll wakes wait and waitAsync': [{ giver: [add, add, notifyAll], a: [take], b: [takeAsync] }],
    'two async waits of one thread': [{ giver: [add, add, notifyAll], a: [together(takeAsync, takeAsync)] }],
    'a timeout ends a wait that nothing else would': [{ a: [takeTimed] }, TIMED],
    'an abort ends a wait that nothing else would': [{ a: [takeAborted] }, TIMED],
    'a wait that times out leaves its notification': [
      { giver: [asleep, add, notifyOne], a: [takeTimed], b: [take] },
      TIMED,
    ],
    'an aborted wait leaves its notification': [
      { giver: [asleep, add, notifyOne], a: [takeAborted], b: [take] },
      TIMED,
    ],
    'an async waiter whose thread is busy blocks no other': [
      {
        giver: [untilAsleep('b'), add, notifyOne, untilDone('b'), add, notifyOne],
        a: [during(takeAsync, ({ delay }) => delay(1), note('is busy'), untilDone('b'))],
        b: [untilNoted('a'), take],
      },
      TIMED,
    ],
    'a waiter is terminated': [
      {
        giver: [asleep, orDeadThread(add), notifyOne, orDeadThread(add), notifyOne],
        a: [take],
        b: [orDeadThread(take)],
      },
      { victim: 'a', last() {} },
    ],
  },
  { last: ({ object, data }) => object.mutex.run(() => assert.equal(data[0], 0), 0) },
);
