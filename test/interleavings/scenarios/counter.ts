import assert from 'node:assert/strict';
import type { Counter } from '../../../src/handles/index.ts';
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

export default {
  ...table('counter', ({ counter }) => counter({ threads: 4 }), DURING_READS, { allowsRaces: true }),
  ...table('counter', ({ counter }) => counter({ threads: 2 }), ROWS),
  ...table('counter fetch-add', ({ counter }) => counter({ threads: 2, algorithm: 'fetch-add' }), {
    ...ROWS,
    'a third thread reads meanwhile': [{ a: [add(1)], b: [add(10)], main: [total(0, 1, 10, 11)] }],
  }),
} satisfies Scenarios;
