/** What the labs say about the model's error agrees with the gallery's real machines. */
import { expect, test } from 'vitest';
import { discover } from '../../src/kernel/registry.ts';
import { BARRIER_DISTANCE_ERROR, MODEL_ERRORS, MODEL_MARGIN } from '../../src/results/caveats/model-error.ts';
import { countErrors, summarizeErrors, timeError } from '../../src/simulate/check/errors.ts';
import { compareGallery, distanceErrors } from '../../src/simulate/check/gallery.ts';
import { galleryCases } from '../../src/simulate/check/gallery-cases.ts';

const measured = galleryCases();
const cases = await Array.fromAsync(compareGallery(await discover(), measured));
const distances = distanceErrors(cases);

test('every contended pair of every real machine is simulated', () => {
  expect(cases).toHaveLength(measured.length);
  expect(new Set(cases.map(({ host }) => host)).size).toBeGreaterThanOrEqual(3);
});

test.each([
  ['time', cases.map(timeError)],
  ['handoffs', countErrors(cases, 'handoffs')],
] as const)('simulated runs state the error of the %s', (quantity, errors) => {
  const { factor, furthest } = summarizeErrors(errors);
  const [typical, largest] = [factor, furthest.factor].map((error) => Number(error.toPrecision(2)));
  expect(MODEL_ERRORS[quantity]).toEqual({ typical, largest });
});

test.each([
  ['usual', cases.filter(({ cell }) => cell.kind !== 'ring').map(timeError)],
  ['rings', cases.filter(({ cell }) => cell.kind === 'ring').map(timeError)],
  ['distance', distances],
] as const)('the margin %s exceeds the typical error', (kind, errors) => {
  expect(MODEL_MARGIN[kind]).toBeGreaterThan(summarizeErrors(errors).factor);
});

test('the barrier’s ratio is overstated by the factor that the NUMA lab gives', () => {
  const { simulated, measured } = distances.find(({ subject }) => subject === 'dissemination')!;
  expect(simulated / measured).toBeCloseTo(BARRIER_DISTANCE_ERROR, 1);
});

test('an atomic add and a CAS loop are faster when far, in the model too', () => {
  const faster = distances.filter(({ measured }) => measured < 0.8);
  const modelled = faster.filter(({ simulated }) => simulated < 1);
  expect(modelled.map(({ subject }) => subject)).toEqual(expect.arrayContaining(['fetch-add', 'cas-loop']));
});

test('a ratio that is too low counts as an error, as does one that is too high', () => {
  const invented = [10, 40, 80].flatMap((farNs, host) => [
    { ...cases[0], host: String(host), isFar: false, measuredNs: 10, simulatedNs: 10 },
    { ...cases[0], host: String(host), isFar: true, measuredNs: 40, simulatedNs: farNs },
  ]);
  const summary = summarizeErrors(distanceErrors(invented));
  expect(summary).toMatchObject({ cases: 3, closeCases: 1, factor: expect.closeTo(2), furthest: { simulated: 1 } });
});
