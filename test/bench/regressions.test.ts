import { expect, test } from 'vitest';
import { isRegression, medianCosts } from '../../bench/programs/handles/regressions.ts';
import { createRandom } from '../../src/stats/random.ts';

const OLDER = { timeNs: 100, peakKib: 100 };

test.for([
  [150, 150, false],
  [151, 10, true],
  [10, 151, true],
] as const)('%i ns and %i KiB against 100 of each are a regression: %s', ([timeNs, peakKib, expected]) => {
  expect(isRegression({ timeNs, peakKib }, OLDER)).toBe(expected);
});

test.for([
  ['a program within the limit runs twice', [110, 130], 120],
  ['two outliers are outvoted', [900, 900, 100, 100, 110], 110],
  ['a lasting loss stays', [200, 200, 200, 100, 200, 200, 200], 200],
] as const)('%s', async ([, timesNs, medianNs]) => {
  const left: number[] = [...timesNs];
  const versions = [() => ({ ...OLDER, timeNs: left.shift()! }), () => OLDER];
  const costs = await medianCosts(versions, createRandom(1), async (run) => run());
  expect(costs).toEqual([{ ...OLDER, timeNs: medianNs }, OLDER]);
  expect(left).toEqual([]);
});
