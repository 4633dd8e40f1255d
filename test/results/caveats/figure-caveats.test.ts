import { expect, test } from 'vitest';
import type { Cell, Figure } from '../../../src/results/format/schema.ts';
import { findingText, statementOf } from '../../../src/results/text/finding-text.ts';
import { sampleRecord } from '../sample.ts';

const sample = sampleRecord();
const [cell] = sample.cells;
const SPEEDUP = { cells: ['two', 'one'], quantity: 'speed', unit: 'x', estimate: 2.27, low: 1.91, high: 2.65 };

function textOf(figure: Partial<Figure>, baseline: Partial<Cell> = {}): string {
  const cells = [
    { ...cell, id: 'two', threads: 2, params: { threads: 2 } },
    { ...cell, id: 'one', threads: 1, params: { threads: 1 }, ...baseline },
  ];
  return findingText(statementOf({ ...sample, cells }, 'It scales', [{ ...SPEEDUP, ...figure }]));
}

test('a speedup above the number of threads says whether its interval includes that number', () => {
  expect(textOf({})).toContain('. 2 threads allow at most 2x, and the confidence interval includes that value.');
  expect(textOf({ low: 2.1 })).toContain('the single thread may have been slowed down');
  expect(textOf({ low: null, high: null })).not.toMatch(/noise|interval/);
});

test.for<[string, Partial<Figure>, Partial<Cell>]>([
  ['a speedup that rounds to the limit', { estimate: 2.04 }, {}],
  ['a cost', { quantity: 'cost' }, {}],
  ['another algorithm', {}, { subject: 'other' }],
  ['another workload', {}, { params: { threads: 1, batch: 4 } }],
])('%s needs no caveat', ([, figure, baseline]) => {
  expect(textOf(figure, baseline)).toBe('It scales.');
});

test('a comparison with an unverified placement says so', () => {
  const placement = { ...cell.placement, policy: 'scatter', verified: false };
  expect(textOf({}, { placement })).toContain('. The placement was not verified.');
});
