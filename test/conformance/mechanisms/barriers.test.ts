import { describe, expect, test } from 'vitest';
import { OP } from '../../../src/check/explore/thread-code.ts';
import { algorithm, algorithms } from './algorithms.ts';
import { type SteppedCall, Stepper } from './stepper.ts';
import { count, isReadModifyWrite, isWrite, lines, polls, sharedLines } from './steps.ts';

const barriers = algorithms('barrier');

/** Runs one episode in which thread `late` arrives after all others have had time to leave. */
function episode(barrier: Stepper, threads: number, late: number): SteppedCall[] {
  const calls = Array.from({ length: threads }, (_, self) => barrier.start('arriveAndWait', self));
  const takeTurns = (running: readonly SteppedCall[]): void => {
    for (let turn = 0; turn < 12; turn++) for (const call of running) call.run(40);
  };
  takeTurns(calls.toSpliced(late, 1));
  expect(calls.filter(({ isDone }) => isDone).length, `threads that left before thread ${late} arrived`).toBe(0);
  takeTurns(calls);
  expect(calls.filter(({ isDone }) => isDone).length, 'threads that left').toBe(threads);
  return calls;
}

describe.for(barriers)('$spec.name', (subject) => {
  // A tree with a fan-in of 4 has three levels for 17 threads.
  test.for([1, 4, 6, 17])('holds %i threads until the last one arrives, whichever that is', (threads) => {
    const barrier = new Stepper(subject, { threads });
    for (let late = 0; late < threads; late++) episode(barrier, threads, late);
  });

  test(`spreads its traffic as a ${subject.spec.path} barrier does`, () => {
    const calls = episode(new Stepper(subject, { threads: 16 }), 16, 0);
    const written = lines(calls.flatMap(({ steps }) => steps.filter(isWrite)));
    const used = calls.map(({ steps }) => lines(steps).intersection(written));
    const maxSharers = Math.max(...[...written].map((line) => used.filter((own) => own.has(line)).length));
    // The busiest line of a tree is that of a parent with four children.
    if (subject.spec.path === 'logarithmic') expect(maxSharers).toBeLessThanOrEqual(5);
    else expect(maxSharers).toBe(16);
    // A thread has its own line, and two for each of the four rounds.
    expect(Math.max(...used.map(({ size }) => size))).toBeLessThanOrEqual(9);
  });
});

test.for([
  { name: 'central', updates: 8, stores: 1 },
  { name: 'combining-tree', updates: 8 + 2, stores: 2 + 1 },
  { name: 'dissemination', updates: 0, stores: 8 * 3 },
  { name: 'tournament', updates: 0, stores: 8 + 7 },
  { name: 'mcs-tree', updates: 0, stores: 7 + 7 },
])('$name needs $updates read-modify-writes and $stores atomic stores for 8 threads', ({ name, updates, stores }) => {
  const steps = episode(new Stepper(algorithm(name), { threads: 8 }), 8, 0).flatMap((call) => call.steps);
  expect([steps.filter(isReadModifyWrite).length, count({ steps }, OP.STORE)]).toEqual([updates, stores]);
});

test.for(['central', 'combining-tree', 'tournament', 'mcs-tree', 'parking'])(
  '%s: an arrival does not disturb a waiting thread',
  (name) => {
    const barrier = new Stepper(algorithm(name), { threads: 4 });
    const [first, second] = [1, 3].map((self) => barrier.block('arriveAndWait', self));
    expect(sharedLines([polls(first), [...first.steps, ...second.steps].filter(isWrite)])).toEqual([]);
  },
);
