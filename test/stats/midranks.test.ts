import { expect, test } from 'vitest';
import { midranks } from '../../src/stats/midranks.ts';

test('midranks: equal values share the mean of their ranks', () => {
  expect(midranks([30, 10, 20, 20])).toEqual([4, 1, 2.5, 2.5]);
  expect(midranks([])).toEqual([]);
});
