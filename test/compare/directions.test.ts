import { expect, test } from 'vitest';
import { shownInMetric } from '../../src/compare/shared/tables/case-table.ts';
import { sampleRecord } from '../results/sample.ts';

test('the longest time of a confidence interval is its lowest rate', () => {
  const record = sampleRecord();
  const cell = record.cells.find(({ metric }) => metric.unit === 'ops/s')!;
  const { text, figure } = shownInMetric({ estimate: 20, low: 10, high: 40 }, [{ cell, record }]);
  expect([text, figure]).toMatchObject(['~50.0 M/s', { estimate: 50, low: 25, high: 100, unit: 'M/s' }]);
});
