import { expect, test } from 'vitest';
import { caseValue } from '../../src/results/values/case-value.ts';
import { typicalValue } from '../../src/stats/paired-blocks.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleRecord } from '../results/sample.ts';

const RUNS = 1000;

/** Of three visits with two blocks each. @param spread - between visits, in terms of that within one. */
function coverage(spread: number, isClustered: boolean): number {
  const random = createRandom(1);
  const noise = () => (random.below(1001) + random.below(1001) + random.below(1001) - 1500) / 5000;
  const visits = [0, 0, 1, 1, 2, 2];
  const covering = Array.from({ length: RUNS }).filter(() => {
    const errors = [noise(), noise(), noise()];
    const blocks = visits.map((visit) => [Math.exp(spread * errors[visit] + noise())]);
    const { low, high } = typicalValue(blocks, isClustered ? { clusterings: [visits] } : {});
    return low <= 1 && high >= 1;
  });
  return covering.length / RUNS;
}

test('intervals keep their coverage where the blocks of a visit share an error', () => {
  expect(coverage(3, false)).toBeLessThan(0.85);
  for (const spread of [0, 1, 3]) expect(coverage(spread, true), `spread ${spread}`).toBeGreaterThan(0.92);
});

test('with a single visit, phases of the machine widen an interval, unlike the same values in another order', () => {
  const [cell] = sampleRecord().cells;
  const widthOf = (rates: number[]): number => {
    const trials = rates.map((ops, block) => ({ ...cell.trials[0], ops, block, visit: 0 }));
    const { low, high } = caseValue({ ...cell, trials });
    return Math.log(high! / low!) / 2;
  };
  // Student's quantiles for 2 and 5 degrees of freedom, times the standard errors
  expect(widthOf([100, 100, 200, 200, 400, 400])).toBeCloseTo((4.303 * Math.LN2) / Math.sqrt(3), 2);
  expect(widthOf([100, 400, 200, 200, 400, 100])).toBeCloseTo(2.571 * Math.LN2 * Math.sqrt(0.8 / 6), 2);
});
