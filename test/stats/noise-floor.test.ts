import { expect, test } from 'vitest';
import { falsePositiveRate, LEAST_FLOOR, noiseFloorOf } from '../../src/stats/noise-floor.ts';

test('a quiet machine keeps the least floor, and 1.1 and 1 / 1.1 are equally far from 1', () => {
  expect(noiseFloorOf([[1.001, 0.999], [1]], 1)).toBe(LEAST_FLOOR);
  expect(noiseFloorOf([[1.1]], 1)).toBeCloseTo(0.1, 12);
  expect(noiseFloorOf([[1 / 1.1]], 1)).toBeCloseTo(0.1, 12);
});

test('the floor covers 19 of 20 ratios', () => {
  const ratios = Array.from({ length: 21 }, (_, percent) => 1 + percent / 100);
  expect(noiseFloorOf([ratios], 1)).toBeCloseTo(0.19, 12);
});

test('nothing to compare is refused', () => {
  expect(() => noiseFloorOf([], 1)).toThrow('expected a pair');
  expect(() => noiseFloorOf([[1.1], []], 1)).toThrow('leave out pairs without a comparison');
});

test('a comparison of equal things that is called faster or slower is a false positive', () => {
  const between = (low: number, high: number) => ({ estimate: Math.sqrt(low * high), low, high });
  const found = [between(0.98, 1.02), between(1.06, 1.2), between(0.7, 0.9), between(0.9, 1.1)];
  expect(falsePositiveRate(found, 0.05)).toBe(0.5);
  expect(falsePositiveRate(found, 0.15)).toBe(0);
});
