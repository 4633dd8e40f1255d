import { expect, test } from 'vitest';
import { contestChoice } from '../../src/lab/conclude/contest-choice.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { contestOf } from '../../src/results/values/baseline-contest.ts';
import { entrantOf, rankColumn } from '../../src/results/values/column-ranking.ts';
import { isOpenGain } from '../../src/results/values/contest.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { createRandom } from '../../src/stats/random.ts';
import { subjects } from '../labs/invented-runs.ts';
import { sampleCell, sampleRecord, withPlans } from './sample.ts';

const sample = sampleRecord();
/** The first is the baseline. */
const LOCKS = ['tas', 'ttas', 'mcs', 'clh', 'ticket', 'futex', 'anderson', 'adaptive'];

/** The first speed is the baseline's. @param spread - of the logarithms. */
function contest(speeds: readonly number[], spread: number, seed: number, blocks = 7) {
  const random = createRandom(seed);
  const normal = () => Math.sqrt(-2 * Math.log(1 - random.next())) * Math.cos(2 * Math.PI * random.next());
  const cells = speeds.map((speed, at) => {
    const shape = () => Math.exp(spread * normal());
    const cell = sampleCell(
      { scenario: 's', subject: LOCKS[at], backend: 'js', value: 1e7 * speed, noise: 0, shape, trials: blocks },
      random,
    );
    return { ...cell, kind: 'lock' };
  });
  const sections = [{ ...sample.sections[0], cells: cells.map(({ id }) => id), baseline: null }];
  const record = withPlans({ ...sample, noiseFloor: null, cells, sections });
  const [baseline, ...others] = summarize(record)[0].rows;
  const ranked = others.toSorted((a, b) => (a.perOpNs ?? 0) - (b.perOpNs ?? 0));
  const found = contestOf(record, baseline, ranked);
  if (found === null) throw new Error('no contest');
  const choice = contestChoice(new Findings(record, subjects), [], {} as LabSpec, [found.gain]);
  const ranking = rankColumn(
    [baseline, ...others].map((row) => entrantOf(record, row)),
    { comparisons: others.length },
  );
  return {
    gain: found.gain,
    isOpen: isOpenGain(record, found.gain),
    name: cells.find(({ id }) => id === choice?.cell)?.subject,
    notSlower: ranking.filter(({ isTie, isBeaten }) => isTie || !isBeaten).map(({ row }) => row.cell.subject),
  };
}

const seeds = (count: number, first = 0) => Array.from({ length: count }, (_, seed) => first + seed);

test.for([0.05, 0.2, 0.6])(
  'identical algorithms get a winner in at most one run of 20, at a spread of %f',
  (spread) => {
    const winners = seeds(300).filter((seed) => (contest(Array(8).fill(1), spread, seed).name ?? 'tas') !== 'tas');
    expect(winners.length).toBeLessThanOrEqual(15);
  },
);

test('a real gain is found, and stated over the baseline', () => {
  const { name, gain } = contest([1, 0.2, 2, 1.1], 0.1, 1);
  expect(name).toBe('mcs');
  expect(gain.cells[1]).toContain('/tas/');
  expect(gain.low).toBeGreaterThan(1.05);
});

test('a contest stays open unless the interval rules out a large gain', () => {
  expect(contest([1, 1, 0.5], 0.02, 1).isOpen).toBe(false);
  expect(contest([1, 1, 0.5], 0.8, 1)).toMatchObject({ isOpen: true, name: undefined });
});

test('of ten runs, hardly ever does one recommend what another calls clearly slower', () => {
  const contradicting = seeds(40).filter((series) => {
    const runs = seeds(10, 10 * series).map((seed) => contest([1, 1.9, 2, 1.7, 0.8, 1.2], 0.15, seed));
    return runs.some(({ name }) => name !== undefined && runs.some(({ notSlower }) => !notSlower.includes(name)));
  });
  expect(contradicting.length).toBeLessThanOrEqual(2);
});
