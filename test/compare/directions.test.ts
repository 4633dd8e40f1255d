import { expect, test } from 'vitest';
import { inUnit } from '../../src/compare/shared/tables/scaled-values.ts';

test('the longest time of a confidence interval is its lowest rate', () => {
  const rate = inUnit({ estimate: 20, low: 10, high: 40 }, { unit: 'ops/s', ops: 'items' });
  expect(rate).toEqual({ estimate: 50e6, low: 25e6, high: 100e6 });
});
