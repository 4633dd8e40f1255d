import { describe, expect, test } from 'vitest';
import { OP } from '../../../src/check/explore/thread-code.ts';
import { algorithm } from './algorithms.ts';
import { Stepper } from './stepper.ts';
import { isReadModifyWrite, isWrite, pauseRuns } from './steps.ts';

const SIZES = { capacitySlots: 8, threads: 2 };

describe.for([
  { name: 'treiber', tunables: {}, pauses: [] },
  { name: 'treiber-backoff', tunables: { patience: 7 }, pauses: [7] },
])('$name', ({ name, tunables, pauses }) => {
  test.for(['push', 'pop'])(`pauses ${pauses[0] ?? 0} times after a lost %s`, (operation) => {
    const stack = new Stepper(algorithm(name), SIZES, tunables as Record<string, number>);
    for (let item = 0; item < 2; item++) stack.complete('push', 0, 0);
    const loser = stack.start(operation, 0, 0).runUntil(OP.COMPARE_EXCHANGE);
    stack.complete(operation, 1, 0);
    expect([loser.run().result, pauseRuns(loser)]).toEqual([1, pauses]);
  });
});

test('the owner of a chase-lev deque needs a compare-and-swap only for the last item', () => {
  const deque = new Stepper(algorithm('chase-lev'), SIZES);
  const calls = ['pushBottom', 'pushBottom', 'popBottom', 'popBottom'].map((name) => deque.complete(name, 0));
  expect(calls.map(({ steps }) => steps.filter(isReadModifyWrite).length)).toEqual([0, 0, 0, 1]);
});

test('a lookup in open-addressing writes nothing', () => {
  const map = new Stepper(algorithm('open-addressing'), SIZES);
  map.complete('put', 0, 5, 50);
  const { result, steps } = map.complete('get', 1, 5, 0);
  expect([result, steps.filter(isWrite)]).toEqual([1, []]);
});
