/** The figures that `npm run selfcheck:stats` prints for 10,000 comparisons, on fewer. */
import { expect, test } from 'vitest';
import { NOISE_MODELS, recordSides } from '../../src/compare/versions/noise-models.ts';
import { checkGates, checkVerdicts } from '../../src/compare/versions/selfcheck.ts';
import { FEWEST_RUNS } from '../../src/stats/judge-runs.ts';
import { createRandom } from '../../src/stats/random.ts';

test.for(NOISE_MODELS)('$name: verdicts are right, or there is none', (model) => {
  const random = createRandom(3);
  const pairs = Array.from({ length: 150 }, () => recordSides(model, FEWEST_RUNS, random));
  const { falseVerdicts, found, wrongSign, inconclusive } = checkVerdicts(pairs, 0.05);
  expect(falseVerdicts).toBeLessThanOrEqual(0.01);
  expect(wrongSign).toBe(0);
  if (model.isOpen) expect(inconclusive).toBeGreaterThan(0.5);
  else expect(found).toBeGreaterThan(0.9);
});

test('gates find a 2x slowdown, and identical code raises few alarms', () => {
  const random = createRandom(1);
  const alarms = NOISE_MODELS.map((model) => {
    const pairs = Array.from({ length: 500 }, () => recordSides(model, FEWEST_RUNS, random));
    const { falseAlarms, undecided, found, missed } = checkGates(pairs, 0.05);
    expect(missed, model.name).toBe(0);
    // The two speeds of that model are further apart than the slowdown.
    if (model.name !== 'bimodal') {
      expect(found, model.name).toBeGreaterThanOrEqual(0.99);
      expect(undecided, model.name).toBeLessThan(0.2);
    }
    return falseAlarms;
  });
  // Over all models: the 50 gates of one cannot show a rate of 1 %.
  expect(alarms.reduce((sum, share) => sum + share) / alarms.length).toBeLessThanOrEqual(0.01);
});
