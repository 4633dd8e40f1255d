/** What the labs and the manual say about simulated distances agrees with the gallery's Zen 3 EPYC. */
import { expect, test } from 'vitest';
import { compareDistances, errorOf, renderDistanceAccuracy } from '../../scripts/sync/distance-accuracy.ts';
import { discover } from '../../src/kernel/registry.ts';
import { BARRIER_DISTANCE_ERROR, MODEL_MARGIN } from '../../src/results/caveats/model-error.ts';
import { geometricMean } from '../../src/simulate/check/agreement.ts';

const cases = await compareDistances(await discover());

test('the margin for far over near is just above the error', () => {
  const error = geometricMean(cases.map(errorOf));
  expect(MODEL_MARGIN.distance).toBeGreaterThan(error);
  expect(MODEL_MARGIN.distance).toBeLessThan(error + 0.15);
});

test('the barrier’s ratio is overstated by the factor that the NUMA lab gives', () => {
  const { simulatedRatio, nearNs, farNs } = cases.find(({ cell }) => cell.subject === 'dissemination')!;
  expect(simulatedRatio / (farNs / nearNs)).toBeCloseTo(BARRIER_DISTANCE_ERROR, 1);
});

test('the cases that are faster when far are so in the model too', () => {
  const faster = cases.filter(({ nearNs, farNs }) => nearNs > 1.25 * farNs);
  expect(faster.map(({ cell }) => cell.subject)).toEqual(expect.arrayContaining(['fetch-add', 'spsc-lamport']));
  expect(faster.filter(({ simulatedRatio }) => simulatedRatio >= 1)).toEqual([]);
});

test('a ratio that is too low counts as an error, as does one that is too high', () => {
  const invented = [1, 4, 8].map((simulatedRatio) => ({ cell: cases[0].cell, nearNs: 10, farNs: 40, simulatedRatio }));
  const text = renderDistanceAccuracy(invented);
  expect(text).toMatch(/^1 of 3 .* 2\.00/);
  expect(text.match(/\*\*.*?\*\*/g)).toEqual(['**1.0x**', '**8.0x**']);
});
