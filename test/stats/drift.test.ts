import fc from 'fast-check';
import { expect, test } from 'vitest';
import { detectDrift } from '../../src/stats/drift.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sample } from './samples.ts';

// scipy.stats.spearmanr
test('drift: the rank correlation, with ties, has its known value', () => {
  expect(detectDrift([3, 1, 1, 5, 4, 9]).rank).toBeCloseTo(0.753702346348183, 12);
});

test('drift: steady rise and fall are drift, from six trials', () => {
  expect(detectDrift([1, 2, 3, 4, 5, 6])).toMatchObject({ rank: 1, drifting: true });
  expect(detectDrift([6, 5, 4, 3, 2, 1])).toMatchObject({ rank: -1, drifting: true });
  expect(detectDrift([1, 2, 3, 4, 5])).toMatchObject({ rank: 1, drifting: false });
});

test('drift: in small samples a correlation of 0.8 is chance, in larger ones it is not', () => {
  const small = detectDrift([1, 4, 2, 3, 6, 5]);
  expect(small.rank).toBeGreaterThan(0.6);
  expect(small.drifting).toBe(false);
  const large = detectDrift([1, 4, 2, 3, 6, 5, 2.5, 8, 7, 12, 5.5, 10]);
  expect(large.rank).toBeLessThan(0.9);
  expect(large.drifting).toBe(true);
});

test('drift: shuffled trials are called drifting about once in twenty at most', () => {
  const random = createRandom(9);
  for (const n of [6, 8, 10, 20]) {
    let called = 0;
    for (let run = 0; run < 1000; run++) {
      const values = random.shuffled(Array.from({ length: n }, (_, index) => index));
      if (detectDrift(values).drifting) called++;
    }
    expect(called, `of 1000 with n = ${n}`).toBeLessThan(80);
  }
});

test('drift: constant and single values have no correlation', () => {
  expect(detectDrift([5, 5, 5, 5, 5, 5, 5])).toEqual({ rank: 0, drifting: false });
  expect(detectDrift([5])).toEqual({ rank: 0, drifting: false });
});

test('drift: reversing the order changes the sign of the correlation', () => {
  fc.assert(
    fc.property(sample, (values) => {
      const there = detectDrift(values).rank;
      expect(detectDrift(values.toReversed()).rank).toBeCloseTo(-there, 12);
      expect(Math.abs(there)).toBeLessThanOrEqual(1 + 1e-12);
    }),
  );
});
