import assert from 'node:assert/strict';
import type { Counter } from '../../../src/library/index.ts';
import { type Action, afterExit, leave, type Rows, type Scenarios, table, untilDone, untilNoted } from './_table.ts';

const add =
  (amount: number): Action<Counter> =>
  ({ object }) =>
    object.add(amount);

function total(...allowed: number[]): Action<Counter> {
  return ({ object: { value } }) => assert.ok(allowed.includes(value), `the value is ${value}`);
}

/** The counter has two seats. */
const ROWS: Rows<Counter> = {
  'two threads add': [{ a: [add(1)], b: [add(10)] }, { last: total(11) }],
  'threads open it at the same time': [
    { a: [add(1)], b: [add(10)] },
    { opensLate: true, last: total(11) },
  ],
  'a thread leaves its seat to another': [
    { a: [add(1), leave], b: [add(10)], c: [untilDone('a'), add(100)] },
    { last: total(111) },
  ],
  'a terminated thread loses its seat': [
    { a: [add(1)], b: [add(10)], main: [afterExit('a')], c: [untilNoted('main'), add(100)] },
    { victim: 'a', exits: ['a'], last: total(110, 111) },
  ],
};

/** A read races with the plain store of an addition, but includes every addition that has finished. */
const DURING_READS: Rows<Counter> = {
  'threads join during a read': [
    { a: [add(1)], b: [add(10)], main: [total(0, 1, 10, 11), untilDone('b'), total(10, 11)] },
    { last: total(11) },
  ],
  'a thread leaves and returns during a read': [
    { a: [add(1), leave, add(100)], b: [add(10), leave], main: [untilDone('b'), total(10, 11, 111)] },
    { last: total(111) },
  ],
  'a thread is terminated during a read': [
    { a: [add(1)], b: [add(10)], c: [untilDone('b'), total(10, 11), add(100), total(110, 111)] },
    { victim: 'a', exits: ['a'], last: total(110, 111) },
  ],
};

/** The largest amount that needs no checkpoint in a shard, and one that needs one with any algorithm. */
const FULL = 2 ** 30 - 1;
const HUGE = 2 ** 40;
/** A thread's share of a count that two threads move. */
const SHARE = 2 ** 29;

const BEYOND_32_BITS: Rows<Counter> = {
  'a read during a carry': [
    { a: [add(FULL), add(2), add(-3)], main: [total(0, FULL, FULL + 2, FULL - 1)] },
    { last: total(FULL - 1) },
  ],
  'a read while a thread reuses the slots of its checkpoints': [
    {
      a: [add(HUGE), add(SHARE), add(HUGE), add(SHARE), add(HUGE)],
      main: [total(...partialSums(HUGE, SHARE, HUGE, SHARE, HUGE))],
    },
    { first: add(0), last: total(3 * HUGE + 2 * SHARE) },
  ],
  'two threads take checkpoints during a read': [
    { a: [add(HUGE)], b: [add(-4 * HUGE)], main: [total(0, HUGE, -4 * HUGE, -3 * HUGE)] },
    { last: total(-3 * HUGE) },
  ],
  'two threads wrap the count with small additions': [
    { a: Array(5).fill(add(SHARE)), b: Array(5).fill(add(SHARE)) },
    { last: total(10 * SHARE) },
  ],
  'a read while small additions wrap the count': [
    { a: Array(9).fill(add(SHARE)), main: [total(...partialSums(...Array(9).fill(SHARE)))] },
    { last: total(9 * SHARE) },
  ],
  'a thread is terminated in a checkpoint, and another takes its seat': [
    { a: [add(FULL), add(HUGE)], main: [afterExit('a')], c: [untilNoted('main'), add(FULL), add(4 * HUGE)] },
    { victim: 'a', exits: ['a'], last: total(...partialSums(FULL, HUGE).map((sum) => sum + FULL + 4 * HUGE)) },
  ],
};

function partialSums(...amounts: number[]): number[] {
  const sums = [0];
  for (const amount of amounts) sums.push(sums.at(-1)! + amount);
  return sums;
}

export default {
  ...table('counter', ({ counter }) => counter({ threads: 4 }), DURING_READS, { allowsRaces: true }),
  ...table('counter', ({ counter }) => counter({ threads: 2 }), BEYOND_32_BITS, { allowsRaces: true }),
  ...table('counter', ({ counter }) => counter({ threads: 2 }), ROWS),
  ...table('counter fetch-add', ({ counter }) => counter({ threads: 2, algorithm: 'fetch-add' }), {
    ...ROWS,
    ...BEYOND_32_BITS,
    'a third thread reads meanwhile': [{ a: [add(1)], b: [add(10)], main: [total(0, 1, 10, 11)] }],
  }),
  ...table('counter striped', ({ counter }) => counter({ threads: 2, algorithm: 'striped' }), BEYOND_32_BITS),
} satisfies Scenarios;
