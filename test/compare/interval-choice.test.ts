/** Which variance a confidence interval rests on. The expected values are the textbook formulas on invented trials. */
import { describe, expect, test } from 'vitest';
import type { Occurrence } from '../../src/compare/shared/cases/cases.ts';
import { BETWEEN_RUNS, speedsOver } from '../../src/compare/shared/cases/run-variation.ts';
import type { Cell } from '../../src/results/format/schema.ts';
import { BASIC_COSTS } from '../../src/results/values/basic-costs.ts';
import { caseValue, type Value } from '../../src/results/values/case-value.ts';
import { ratioTo } from '../../src/results/values/compare-cells.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleCell, sampleRecord, withPlans } from '../results/sample.ts';

/** Student's quantiles for 95 %, by the degrees of freedom. */
const T = { 2: 4.303, 4: 2.776, 5: 2.571, 9: 2.262, 18: 2.101, 20: 2.086 };
const { lab, section, subject, runVariation } = BASIC_COSTS.computing;
const sample = sampleRecord();

/** @param logs - the logarithm of each block's relative speed. */
function caseOf(logs: readonly number[]): Cell {
  const shape = (block: number): number => Math.exp(logs[block]);
  return sampleCell(
    { scenario: 'rows', subject, backend: 'wasm', value: 1e7, noise: 0, trials: logs.length, shape },
    createRandom(1),
  );
}

const steady = (log: number = 0): Cell => caseOf(Array(6).fill(log));
const NOISY = caseOf([1, -1, 1, -1, 1, -1]);
const NOISY_MARGIN = T[5] / Math.sqrt(5);
const marginOf = (value: Value | null): number => Math.log(Number(value?.high) / Number(value?.low)) / 2;

describe('within a run', () => {
  test('noise that two cases share cancels in their ratio', () => {
    expect(marginOf(ratioTo(NOISY, steady(), {}))).toBeCloseTo(NOISY_MARGIN);
    expect(marginOf(ratioTo(NOISY, NOISY, {}))).toBe(0);
  });

  test.for([2, 6])('three periods that disagree count as three values, with visits of %i blocks', (length) => {
    const cell = caseOf([-1, -1, 0, 0, 1, 1]);
    const visited = {
      ...cell,
      trials: cell.trials.map((trial) => ({ ...trial, visit: Math.floor(trial.block / length) })),
    };
    for (const value of [caseValue(visited), ratioTo(visited, steady(), {}), ratioTo(steady(), visited, {})])
      expect(marginOf(value)).toBeCloseTo(T[2] / Math.sqrt(3));
  });
});

describe('between two machines', () => {
  function runOf(cell: Cell, { name = lab, otherLoadPct = 0, complete = true } = {}): Occurrence {
    const sections = [{ ...sample.sections[0], id: section, cells: [cell.id], baseline: null }];
    const environment = { ...sample.environment, otherLoadPct };
    return {
      cell,
      record: withPlans({
        ...sample,
        lab: { ...sample.lab, name },
        cells: [cell],
        sections,
        environment,
        complete,
        warnings: [],
      }),
    };
  }

  const { shared, own } = BETWEEN_RUNS;
  const noisyError = NOISY_MARGIN / T[9];
  test.for<[string, Occurrence[], number]>([
    ['a quiet run varies as its kind of work does', [runOf(steady())], T[18] * runVariation],
    ['a noisy run has its own error', [runOf(NOISY)], T[18] * noisyError],
    ['unknown work has the general variation', [runOf(steady(), { name: 'other' })], T[18] * Math.hypot(shared, own)],
    ['noisy unknown work has its own error', [runOf(NOISY, { name: 'other' })], T[18] * Math.hypot(shared, noisyError)],
    [
      'a disturbed run has the general variation',
      [runOf(steady(), { otherLoadPct: 20 })],
      T[18] * Math.hypot(shared, own),
    ],
    [
      'an interrupted run has the general variation',
      [runOf(steady(), { complete: false })],
      T[18] * Math.hypot(shared, own),
    ],
    [
      'two equal runs still rest on the assumption',
      [runOf(steady()), runOf(steady())],
      T[20] * runVariation * Math.sqrt(0.9 / 2),
    ],
    [
      'three runs have their observed variation',
      [-0.3, 0, 0.3].map((log) => runOf(steady(log))),
      (T[4] * 0.3) / Math.sqrt(3),
    ],
  ])('%s', ([, runs, marginOfSide]) => {
    const { speed } = speedsOver([{ lab, occurrences: [runs, runs] }]);
    expect(marginOf(speed[0])).toBeCloseTo(Math.SQRT2 * marginOfSide);
  });
});
