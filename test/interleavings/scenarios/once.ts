import assert from 'node:assert/strict';
import type { Once } from '../../../src/library/index.ts';
import {
  type Action,
  type Context,
  crash,
  during,
  inOrder,
  TIMED,
  table,
  terminate,
  together,
  UNATTENDED,
  unlessAborted,
  unlessTimedOut,
  untilAsleep,
  untilDone,
  untilNoted,
} from './_table.ts';

/** Counts its runs with a plain access, which every caller then reads. */
function initialize({ data, note }: Context<Once>): void {
  data[0]++;
  note('initializes');
}

function isInitialized({ data }: Context<Once>): void {
  assert.ok(data[0] > 0);
}

function runWith(...actions: Action<Once>[]): Action<Once> {
  return (context) => {
    context.object.run(() => {
      for (const action of [initialize, ...actions]) action(context);
    });
    isInitialized(context);
  };
}

function runAsyncWith(...actions: Action<Once>[]): Action<Once> {
  return async (context) => {
    await context.object.runAsync(async () => void (await inOrder(initialize, ...actions)(context)));
    isInitialized(context);
  };
}

const run = runWith();
const runAsync = runAsyncWith();
const runTimed: Action<Once> = (context) =>
  unlessTimedOut((ms) => context.object.run(() => initialize(context), ms)) && isInitialized(context);
const runAborted: Action<Once> = (context) =>
  unlessAborted(context, (options) => context.object.runAsync(() => initialize(context), options));
const asleep = untilAsleep('a', 'b');
const runAndThrow: Action<Once> = (context) =>
  assert.throws(() => runWith(asleep, () => assert.fail('on purpose'))(context), /on purpose/);

const later = untilNoted('first');

function ran(...times: number[]): { readonly last: Action<Once> } {
  return { last: ({ data }) => assert.ok(times.includes(data[0]), `it was run ${data[0]} times`) };
}

export default table<Once>(
  'once',
  ({ once }) => once(),
  {
    'three threads': [{ a: [run], b: [run], main: [runAsync] }],
    'async calls of one thread': [{ a: [together(runAsync, runAsync)], b: [runAsync] }],
    'two block behind the first': [{ first: [runWith(asleep)], a: [later, run], b: [later, run] }],
    'the first throws': [{ first: [runAndThrow], a: [later, run], b: [later, runAsync] }, ran(2)],
    'a call times out': [
      { first: [runAndThrow], a: [later, runTimed], b: [later, run] },
      { ...TIMED, ...ran(2) },
    ],
    'a call is aborted': [
      { first: [runAndThrow], a: [later, runAborted], b: [later, run] },
      { ...TIMED, ...ran(2) },
    ],
    'an async waiter whose thread is busy blocks no other': [
      { first: [runWith(untilAsleep('b'))], a: [later, during(runAsync, untilDone('b'))], b: [later, run] },
    ],
    'the first crashes': [{ first: [runWith(asleep, crash)], a: [later, run], b: [later, runAsync] }, ran(2)],
    'the first is terminated, and only workers have the once': [
      { first: [runWith(terminate)], a: [later, run], b: [later, runAsync] },
      { ...UNATTENDED, ...ran(2) },
    ],
    'a thread is terminated': [
      { a: [run], b: [run] },
      { victim: 'a', ...ran(1, 2) },
    ],
    'a thread is terminated, async': [
      { a: [runAsync], b: [runAsync] },
      { victim: 'a', ...ran(1, 2) },
    ],
  },
  ran(1),
);
