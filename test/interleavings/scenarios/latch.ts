import assert from 'node:assert/strict';
import type { Latch } from '../../../src/library/index.ts';
import {
  type Action,
  type Context,
  during,
  TIMED,
  TIMEOUT_MS,
  table,
  unlessAborted,
  untilAsleep,
  untilDone,
} from './_table.ts';

/** Writes the results of tasks, with plain accesses, and reports them. */
function finish(...tasks: number[]): Action<Latch> {
  return ({ object, data }) => {
    for (const task of tasks) data[task] = 1;
    object.countDown(tasks.length);
  };
}

function readResults({ data }: Context<Latch>): void {
  assert.equal(data[0] + data[1], 2);
}

const wait: Action<Latch> = (context) => {
  assert.ok(context.object.wait());
  readResults(context);
};
const waitAsync: Action<Latch> = (context) => context.object.waitAsync().then(() => readResults(context));
const waitTimed: Action<Latch> = (context) => context.object.wait(TIMEOUT_MS) && readResults(context);
const waitAborted: Action<Latch> = async (context) =>
  (await unlessAborted(context, (options) => context.object.waitAsync(options))) && readResults(context);

export default table<Latch>('latch', ({ latch }) => latch(2), {
  'wait waits for two threads': [{ x: [finish(0)], y: [finish(1)], a: [wait] }],
  'waitAsync waits for two threads': [{ x: [finish(0)], y: [finish(1)], main: [waitAsync] }],
  'it wakes all waiters': [{ x: [finish(0, 1)], a: [wait], b: [wait], main: [waitAsync] }],
  'one times out': [{ x: [finish(0, 1)], a: [waitTimed], b: [wait] }, TIMED],
  'one is aborted': [{ x: [finish(0, 1)], a: [waitAborted], b: [waitAsync] }, TIMED],
  'an async waiter whose thread is busy blocks no other': [
    { x: [finish(0, 1)], a: [during(waitAsync, untilDone('b'))], b: [wait] },
  ],
  'a waiter is terminated': [{ x: [untilAsleep('a', 'b'), finish(0, 1)], a: [wait], b: [wait] }, { victim: 'a' }],
  'the thread that opens it is terminated': [
    {
      x: [finish(0, 1)],
      a: [wait],
      main: [({ exitOf }) => exitOf('x'), (context) => context.object.isOpen || openRest(context)],
    },
    { victim: 'x', exits: ['x'] },
  ],
});

/** Does the tasks of a thread that has ended. */
function openRest({ object, data }: Context<Latch>): void {
  data[0] = data[1] = 1;
  while (!object.isOpen) object.countDown();
}
