import { expect, test } from 'vitest';
import { exceededLimits, withLimitsChecked } from '../../src/results/caveats/limits.ts';
import type { Cell } from '../../src/results/format/schema.ts';
import { failureOf } from '../../src/results/values/value.ts';
import { createRandom } from '../../src/stats/random.ts';
import { type CellPlan, sampleCell, sampleRecord } from './sample.ts';

const sample = sampleRecord();

/** Two threads on two CPUs, at 1 µs per operation. */
function cellOf(limits: NonNullable<Cell['limits']>, plan: Partial<CellPlan> = {}): Cell {
  const usual = { scenario: 's', subject: 'a', backend: 'js', value: 1e6, noise: 0 } as const;
  return { ...sampleCell({ ...usual, ...plan }, createRandom(1)), limits };
}

const exceeded = (cell: Cell) => exceededLimits(cell, sample);

test('two CPUs finish at most twice the work', () => {
  expect(exceeded(cellOf({ workNs: 2000 }))).toEqual([]);
  expect(exceeded(cellOf({ workNs: 2600 }))[0]).toBe(
    'an operation took 1.00 µs, less than its 2.60 µs of work divided by 2 CPUs',
  );
});

test('an operation is no shorter than its serial part', () => {
  expect(exceeded(cellOf({ serialNs: 1000 }))).toEqual([]);
  expect(exceeded(cellOf({ serialNs: 1200 }))).toEqual([
    'an operation took 1.00 µs, less than its serial part of 1.20 µs',
  ]);
});

test('calibrated work needs its CPU time, unless other threads do it', () => {
  expect(exceeded(cellOf({ workNs: 1000 }, { busy: 0.1 }))).toEqual([
    'an operation used 200 ns of CPU time, less than its 1.00 µs of work',
  ]);
  expect(exceeded(cellOf({ workNs: 1000, hasOtherThreads: true }, { busy: 0.1 }))).toEqual([]);
});

test('a single trial with a share above 100 % breaks the case', () => {
  const cell = cellOf({ shares: ['lost'] });
  const losing = (share: number) => ({
    ...cell,
    trials: cell.trials.map((trial, at) => ({ ...trial, figures: { lost: trial.ops * (at === 3 ? share : 0.5) } })),
  });
  expect(exceeded(losing(1))).toEqual([]);
  const [broken] = withLimitsChecked({ ...sample, cells: [losing(1.01)] }).cells;
  expect(failureOf(broken)).toBe('“lost” counted 101 % of the operations');
});
