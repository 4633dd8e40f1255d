import { expect, test } from 'vitest';
import { isDecidedByMachine, isDecidedByStalls, typicalP99 } from '../../src/results/caveats/tail.ts';
import type { Cell } from '../../src/results/format/schema.ts';

const FLOOR_NS = 25e3;

function cellOf(p99sUs: number[], delaysUs: number[] = []) {
  const trials = p99sUs.map((us, at) => ({
    p99Ns: 1e3 * us,
    durationNs: 52e6,
    perThread: [{ runDelayNs: 1e3 * (delaysUs[at] ?? 50) }],
  }));
  return { trials } as unknown as Cell;
}

test.for([
  ['near the floor', cellOf([30, 35, 40, 9000]), true],
  ['of preempted trials', cellOf([30, 30, 3000, 3000], [50, 50, 3500, 3500]), true],
  ['of a queue that stalls', cellOf([9000, 9000, 9000, 9000]), false],
  ['of a queue that stalls for longer than it is preempted', cellOf([9000, 9000], [1000, 1000]), false],
] as const)('whether the machine decides a p99 %s', ([, cell, expected]) => {
  expect(isDecidedByMachine(cell, FLOOR_NS)).toBe(expected);
});

test('a stall in one trial decides the p99 of all samples, but not the typical one', () => {
  const cell = cellOf([30, 32, 34, 36, 4000]);
  expect(typicalP99(cell)).toBe(34e3);
  expect([40e3, 2e6].map((pooledNs) => isDecidedByStalls(cell, pooledNs))).toEqual([false, true]);
});
