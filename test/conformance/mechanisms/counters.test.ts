import { describe, expect, test } from 'vitest';
import { OP } from '../../../src/check/explore/thread-code.ts';
import { algorithm } from './algorithms.ts';
import { type Step, type SteppedCall, Stepper } from './stepper.ts';
import { isWrite, pauseRuns, sharedLines } from './steps.ts';

/** Lets an addition lose its compare-and-swap eight times. */
function unluckyAddition(name: string, tunables: Record<string, number> = {}): SteppedCall {
  const counter = new Stepper(algorithm(name), { threads: 2 }, tunables);
  const loser = counter.start('add', 0, 1);
  for (let lost = 0; lost < 8; lost++) {
    loser.runUntil(OP.COMPARE_EXCHANGE);
    counter.complete('add', 1, 1);
    loser.run(1);
  }
  expect(loser.run().result, 'failed attempts').toBe(8);
  return loser;
}

test('cas-loop retries at once', () => {
  expect(pauseRuns(unluckyAddition('cas-loop'))).toEqual([]);
});

test('cas-backoff doubles its pause up to maxPauses', () => {
  expect(pauseRuns(unluckyAddition('cas-backoff'))).toEqual([1, 2, 4, 8, 16, 32, 64, 64]);
  expect(pauseRuns(unluckyAddition('cas-backoff', { maxPauses: 20 }))).toEqual([1, 2, 4, 8, 16, 20, 20, 20]);
});

test.for([
  ['plain', ['WRITE']],
  ['per-thread', ['WRITE']],
  ['fetch-add', ['ADD']],
  ['striped', ['ADD']],
  ['cas-loop', ['COMPARE_EXCHANGE']],
  ['cas-backoff', ['COMPARE_EXCHANGE']],
  ['locked', ['COMPARE_EXCHANGE', 'WRITE', 'EXCHANGE']],
] as const)('%s adds with %j', ([name, writes]) => {
  const { steps, result } = new Stepper(algorithm(name), { threads: 2 }).complete('add', 1, 1);
  expect(steps.filter(isWrite).map(({ op }) => op)).toEqual(writes.map((write) => OP[write]));
  expect(result, 'failed attempts').toBe(0);
});

describe.for(['striped', 'per-thread'])('%s', (name) => {
  const writesOf = (counter: Stepper, self: number): Step[] => counter.complete('add', self, 1).steps.filter(isWrite);

  test.for([3, 64])('gives each of %i threads a cache line, and reads them all', (threads) => {
    const counter = new Stepper(algorithm(name), { threads });
    expect(sharedLines(Array.from({ length: threads }, (_, self) => writesOf(counter, self)))).toEqual([]);
    expect(counter.complete('read').result).toBe(threads);
  });

  test.for([4, 64, 256])('obeys a strideBytes of %i', (strideBytes) => {
    const counter = new Stepper(algorithm(name), { threads: 4 }, { strideBytes });
    const [first, second] = [2, 3].flatMap((self) => writesOf(counter, self));
    expect((second.word - first.word) * Int32Array.BYTES_PER_ELEMENT).toBe(strideBytes);
  });
});
