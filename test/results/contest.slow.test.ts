import { expect, test } from 'vitest';
import { contestOf } from '../../src/results/values/baseline-contest.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleCell, sampleRecord, withPlans } from './sample.ts';

const sample = sampleRecord();

/** The first speed is the baseline's. @param spread - of the logarithms. */
function contest(speeds: readonly number[], spread: number, seed: number, blocks = 7) {
  const random = createRandom(seed);
  const normal = () => Math.sqrt(-2 * Math.log(1 - random.next())) * Math.cos(2 * Math.PI * random.next());
  const cells = speeds.map((speed, at) => {
    const shape = () => Math.exp(spread * normal());
    return sampleCell(
      { scenario: 's', subject: `s${at}`, backend: 'js', value: 1e7 * speed, noise: 0, shape, trials: blocks },
      random,
    );
  });
  const sections = [{ ...sample.sections[0], cells: cells.map(({ id }) => id), baseline: null }];
  const record = withPlans({ ...sample, noiseFloor: null, cells, sections });
  const [baseline, ...others] = summarize(record)[0].rows;
  const ranked = others.toSorted((a, b) => (a.perOpNs ?? 0) - (b.perOpNs ?? 0));
  const found = contestOf(record, baseline, ranked);
  if (found === null) throw new Error('no contest');
  const mentioned = [found.winner ?? found.challenger, ...found.ties, ...found.inconclusive];
  // Without a winner, the run says nothing against the baseline.
  const notSlower = [...mentioned, ...(found.winner === null ? [baseline] : [])].map(({ cell }) => cell.subject);
  return { ...found, name: found.winner?.cell.subject, notSlower };
}

const seeds = (count: number, first = 0) => Array.from({ length: count }, (_, seed) => first + seed);

test.for([0.05, 0.2, 0.6])(
  'identical algorithms get a winner in at most one run of 20, at a spread of %f',
  (spread) => {
    const winners = seeds(300).filter((seed) => (contest(Array(8).fill(1), spread, seed).name ?? 's0') !== 's0');
    expect(winners.length).toBeLessThanOrEqual(15);
  },
);

test('a real gain is found, and stated over the baseline', () => {
  const { name, gain } = contest([1, 0.2, 2, 1.1], 0.1, 1);
  expect(name).toBe('s2');
  expect(gain.cells[1]).toContain('/s0/');
  expect(gain).toMatchObject({ low: expect.any(Number), required: { above: 1.05 } });
});

test('the baseline wins only where the interval rules out a large gain', () => {
  expect(contest([1, 1, 0.5], 0.02, 1).name).toBe('s0');
  expect(contest([1, 1, 0.5], 0.8, 1).name).toBeUndefined();
});

test('of ten runs, hardly ever does one recommend what another calls clearly slower', () => {
  const contradicting = seeds(40).filter((series) => {
    const runs = seeds(10, 10 * series).map((seed) => contest([1, 1.9, 2, 1.7, 0.8, 1.2], 0.15, seed));
    return runs.some(({ name }) => name !== undefined && runs.some(({ notSlower }) => !notSlower.includes(name)));
  });
  expect(contradicting.length).toBeLessThanOrEqual(2);
});
