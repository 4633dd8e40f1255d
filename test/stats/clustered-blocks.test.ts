import { expect, test } from 'vitest';
import { typicalValue } from '../../src/stats/paired-blocks.ts';
import { createRandom } from '../../src/stats/random.ts';

const RUNS = 1000;

/** Of three visits with two blocks each. @param spread - between visits, in terms of that within one. */
function coverage(spread: number, isClustered: boolean): number {
  const random = createRandom(1);
  const noise = () => (random.below(1001) + random.below(1001) + random.below(1001) - 1500) / 5000;
  const visits = [0, 0, 1, 1, 2, 2];
  const covering = Array.from({ length: RUNS }).filter(() => {
    const errors = [noise(), noise(), noise()];
    const blocks = visits.map((visit) => [Math.exp(spread * errors[visit] + noise())]);
    const { low, high } = typicalValue(blocks, isClustered ? { clusters: visits } : {});
    return low <= 1 && high >= 1;
  });
  return covering.length / RUNS;
}

test('intervals keep their coverage where the blocks of a visit share an error', () => {
  expect(coverage(3, false)).toBeLessThan(0.85);
  for (const spread of [0, 1, 3]) expect(coverage(spread, true), `spread ${spread}`).toBeGreaterThan(0.92);
});
