import assert from 'node:assert/strict';
import { simulatedAtomics } from '../../../src/check/js/atomics.ts';
import type { Barrier } from '../../../src/library/index.ts';
import {
  type Action,
  afterExit,
  crash,
  DEAD_THREAD,
  during,
  leave,
  orDeadThread,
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

const wait: Action<Barrier> = ({ object }) => assert.ok(object.wait());
const waitAsync: Action<Barrier> = ({ object }) => object.waitAsync();
const waitTimed: Action<Barrier> = ({ object }) => object.wait(TIMEOUT_MS);
const waitAborted: Action<Barrier> = (context) =>
  unlessAborted(context, (options) => context.object.waitAsync(options));

/** If the first arrival was withdrawn, arrives again: the others pass only once. */
function orAgain(attempt: Action<Barrier>): Action<Barrier> {
  return async (context) => (await attempt(context)) || wait(context);
}

/** Plain accesses on both sides of the barrier: they race if a thread passes too early. */
const write =
  (at: number): Action<Barrier> =>
  ({ data }) =>
    data[at]++;
const read =
  (at: number): Action<Barrier> =>
  ({ data }) =>
    assert.equal(data[at], 1);

/** A terminated thread is missed only once it has waited at the barrier. */
const join: Action<Barrier> = ({ object, data, note }) => {
  object.wait(0);
  simulatedAtomics.store(data, 3, 1);
  note('joined');
};
const ifJoined =
  (action: Action<Barrier>): Action<Barrier> =>
  (context) => {
    context.untilNoted('a');
    return simulatedAtomics.load(context.data, 3) === 1 && orDeadThread(action)(context);
  };

/** The others wait 3 s for a replacement. */
const REPLACED = { withinMs: 4000 };
const IS_TOLD = { ...REPLACED, verify: ({ b }: Record<string, unknown>) => assert.deepEqual(b, [DEAD_THREAD]) };

export default {
  ...table<Barrier>('barrier(2)', ({ barrier }) => barrier(2), {
    'two phases': [{ a: [write(0), wait, wait, read(1)], b: [wait, read(0), write(1), wait] }],
    'two phases, async': [
      { a: [write(0), waitAsync, waitAsync, read(1)], main: [waitAsync, read(0), write(1), waitAsync] },
    ],
    'two phases, mixed': [{ a: [write(0), wait, waitAsync, read(1)], b: [waitAsync, read(0), write(1), wait] }],
    'a timeout withdraws the arrival': [
      { a: [write(0), orAgain(waitTimed), read(1)], b: [write(1), wait, read(0)] },
      TIMED,
    ],
    'an abort withdraws the arrival': [
      { a: [write(0), orAgain(waitAborted), read(1)], b: [write(1), waitAsync, read(0)] },
      TIMED,
    ],
    'no thread passes with a withdrawn arrival': [
      { a: [waitTimed, waitAborted], b: [untilDone('a'), ({ object }) => assert.ok(!object.wait(TIMEOUT_MS))] },
      TIMED,
    ],
    'an async waiter whose thread is busy blocks no other': [{ a: [during(waitAsync, untilDone('b'))], b: [wait] }],
    'a thread leaves its seat to another': [{ a: [wait, leave], b: [wait, wait], c: [untilDone('a'), wait] }],
    'a thread exits after the last phase': [{ a: [wait], b: [wait] }, { exits: ['a', 'b'] }],
    'a thread is terminated between phases': [
      { a: [wait, untilAsleep('b'), terminate], b: [wait, orDeadThread(wait)] },
      IS_TOLD,
    ],
    'a thread crashes between phases': [{ a: [wait, crash], b: [wait, orDeadThread(waitAsync)] }, IS_TOLD],
    'a thread crashes before its first phase': [{ a: [crash], b: [orDeadThread(wait)] }, IS_TOLD],
    'a new thread replaces one that was terminated in its wait': [
      {
        a: [during(waitAsync, terminate)],
        main: [afterExit('a')],
        b: [untilNoted('main'), write(0), wait, read(1)],
        c: [untilNoted('main'), write(1), wait, read(0)],
      },
    ],
    'a thread is terminated anywhere': [
      { a: [join, wait], b: [ifJoined(wait)] },
      { ...REPLACED, victim: 'a' },
    ],
  }),
  ...table<Barrier>('barrier(3)', ({ barrier }) => barrier(3), {
    'all pass': [{ a: [write(0), wait], b: [write(1), wait, read(0)], c: [waitAsync, read(0), read(1)] }],
    'one times out': [{ a: [orAgain(waitTimed), read(0)], b: [write(0), wait], c: [wait, read(0)] }, TIMED],
    'one is terminated': [
      { a: [join, wait], b: [ifJoined(wait)], c: [ifJoined(waitAsync)] },
      { ...REPLACED, victim: 'a' },
    ],
  }),
} satisfies Scenarios;
