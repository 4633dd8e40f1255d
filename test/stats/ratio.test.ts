import fc from 'fast-check';
import { expect, test } from 'vitest';
import { typicalValue } from '../../src/stats/paired-blocks.ts';
import { independentRatio, pairedRatio } from '../../src/stats/ratio.ts';
import { judge } from '../../src/stats/verdict.ts';
import { blocks, measured, normalSource, seeds } from './samples.ts';

const few = { resamples: 200 };
const pairedBlocks = fc.array(
  fc.tuple(fc.array(measured, { minLength: 1, maxLength: 4 }), fc.array(measured, { minLength: 1, maxLength: 4 })),
  { minLength: 1, maxLength: 6 },
);

test('paired ratio: known answer, with the interval of the paired t-test on logarithms', () => {
  const a = [[10, 20, 90], [40], [160]];
  const b = [[10], [10], [19, 21]];
  // The logarithms to base 2 are 1, 2 and 3: mean 2, standard error 1/√3; t is 4.3027 for 2 degrees of freedom.
  const { estimate, low, high } = pairedRatio(a, b);
  expect(estimate).toBeCloseTo(4, 12);
  expect(Math.log2(high) - 2).toBeCloseTo(4.3027 / Math.sqrt(3), 3);
  expect(2 - Math.log2(low)).toBeCloseTo(4.3027 / Math.sqrt(3), 3);
});

test('intervals of several levels and sizes in one process each have their own critical value', () => {
  // The logarithms to base 2 have the mean 2, and the standard errors 1/√3 and 1.
  const three = { sample: [[2], [4], [8]], error: 1 / Math.sqrt(3) };
  const two = { sample: [[2], [8]], error: 1 };
  for (const [{ sample, error }, level, t] of [
    [three, 0.95, 4.3027],
    [three, 0.99, 9.9248],
    [two, 0.95, 12.7062],
    [two, 0.9, 6.3138],
    [three, 0.95, 4.3027],
  ] as const) {
    const ones = sample.map(() => [1]);
    for (const { high } of [typicalValue(sample, { level }), pairedRatio(sample, ones, { level })])
      expect((Math.log2(high) - 2) / error).toBeCloseTo(t, 3);
  }
});

test('paired ratio: it is the quotient of the two typical values', () => {
  fc.assert(
    fc.property(pairedBlocks, (pairs) => {
      const [a, b] = [0, 1].map((side) => pairs.map((pair) => pair[side]));
      expect((pairedRatio(a, b).estimate * typicalValue(b).estimate) / typicalValue(a).estimate).toBeCloseTo(1, 9);
    }),
  );
});

test('paired ratio: an outlier among six blocks only widens the interval, and among ten not even that', () => {
  const ratio = (blocks: number, outlier: number) => {
    const b = Array.from({ length: blocks }, (_, block) => [100 + (block % 3)]);
    return pairedRatio([[outlier], ...b.slice(1).map(([value], block) => [2 * value + (block % 2)])], b);
  };
  expect(ratio(6, 50_000).estimate).toBe(ratio(6, 210).estimate);
  expect(ratio(6, 50_000).high).toBeGreaterThan(2 * ratio(6, 210).high);
  expect(ratio(10, 50_000)).toEqual(ratio(10, 210));
});

test.for([6, 8, 10, 16])('paired ratio: identical code in %i blocks is covered, whatever the noise', (count) => {
  const normal = normalSource(count);
  const sometimes = (above: number, size: number) => (normal() > above ? size : 0);
  const noises = {
    drift: [() => 0.2 * normal(), () => 0.1 * normal()],
    'two speeds of the machine': [() => sometimes(0.8, 0.8), () => 0.1 * normal()],
    'two speeds of the compiled code': [() => 0, () => 0.03 * normal() + sometimes(0.5, 0.5)],
    stalls: [() => 0.05 * normal(), () => 0.05 * normal() + sometimes(1.4, 1.5)],
  };
  for (const [name, [common, own]] of Object.entries(noises)) {
    const intervals = Array.from({ length: 2000 }, () => {
      const blocks = Array.from({ length: count }, common);
      const sample = () => blocks.map((log) => [Math.exp(log + own())]);
      return pairedRatio(sample(), sample());
    });
    expect(intervals.filter(({ low, high }) => low <= 1 && high >= 1).length / 2000, name).toBeGreaterThan(0.93);
    const wrong = intervals.filter((interval) => ['faster', 'slower'].includes(judge(interval, 0.05)));
    expect(wrong.length / 2000, name).toBeLessThan(0.03);
  }
});

test('paired ratio: what slows a whole block cancels', () => {
  const loudness = [1, 3, 0.5, 4, 2, 1, 5, 0.7];
  const a = loudness.map((factor) => [200 * factor]);
  const b = loudness.map((factor) => [100 * factor]);
  const paired = pairedRatio(a, b);
  expect(paired.low).toBeCloseTo(2, 12);
  expect(paired.high).toBeCloseTo(2, 12);
  const independent = independentRatio(a, b, { seed: 1 });
  expect(independent.high / independent.low).toBeGreaterThan(2);
});

test('paired ratio: A over B is the reciprocal of B over A in the estimate', () => {
  fc.assert(
    fc.property(pairedBlocks, (pairs) => {
      const a = pairs.map(([block]) => block);
      const b = pairs.map(([, block]) => block);
      const there = pairedRatio(a, b);
      const back = pairedRatio(b, a);
      expect(there.estimate * back.estimate).toBeCloseTo(1, 9);
      expect(there.low).toBeLessThanOrEqual(there.high);
    }),
  );
});

test('paired ratio: scaling A scales estimate and interval', () => {
  fc.assert(
    fc.property(pairedBlocks, (pairs) => {
      const a = pairs.map(([block]) => block);
      const b = pairs.map(([, block]) => block);
      const plain = pairedRatio(a, b);
      const scaled = pairedRatio(
        a.map((block) => block.map((value) => 8 * value)),
        b,
      );
      for (const end of ['estimate', 'low', 'high'] as const) expect(scaled[end] / plain[end]).toBeCloseTo(8, 9);
    }),
  );
});

test('independent ratio: known answer, and the sides may differ in size', () => {
  const ratio = independentRatio(
    [
      [30, 32],
      [28, 31, 29],
    ],
    [[10, 10, 10]],
    { seed: 1 },
  );
  expect(ratio.estimate).toBeCloseTo(3, 12);
  expect(ratio.low).toBeGreaterThanOrEqual(2.8 - 1e-9);
  expect(ratio.high).toBeLessThanOrEqual(3.2 + 1e-9);
  expect(ratio.low).toBeLessThan(3);
  expect(ratio.high).toBeGreaterThan(3);
});

test('independent ratio: ordered, and repeated with its seed', () => {
  fc.assert(
    fc.property(blocks, blocks, seeds, (a, b, seed) => {
      const ratio = independentRatio(a, b, { seed, ...few });
      expect(ratio.low).toBeLessThanOrEqual(ratio.high);
      expect(independentRatio(a, b, { seed, ...few })).toEqual(ratio);
    }),
  );
});

test('ratios: about 95 % of the intervals contain the true ratio of noisy blocks', () => {
  const normal = normalSource(7);
  const noisy = (centre: number, n: number) => Array.from({ length: n }, () => [centre * (1 + 0.05 * normal())]);
  const inside = { paired: 0, independent: 0 };
  for (let seed = 0; seed < 300; seed++) {
    const a = noisy(300, 12);
    const b = noisy(200, 12);
    const paired = pairedRatio(a, b);
    const independent = independentRatio(a, b, { seed, resamples: 500 });
    if (paired.low <= 1.5 && paired.high >= 1.5) inside.paired++;
    if (independent.low <= 1.5 && independent.high >= 1.5) inside.independent++;
  }
  for (const count of Object.values(inside)) {
    expect(count / 300).toBeGreaterThan(0.89);
    expect(count / 300).toBeLessThanOrEqual(0.995);
  }
});

test('ratios: unequal or missing blocks and values that are not positive are refused', () => {
  expect(() => pairedRatio([[1], [2]], [[1]])).toThrow('got 2 and 1');
  expect(() => pairedRatio([], [])).toThrow('got 0 and 0');
  expect(() => pairedRatio([[1]], [[0]])).toThrow('got 0');
  expect(() => independentRatio([[1]], [[-3]], { seed: 1 })).toThrow('got -3');
  expect(() => independentRatio([[Number.NaN]], [[1]], { seed: 1 })).toThrow('got NaN');
});
