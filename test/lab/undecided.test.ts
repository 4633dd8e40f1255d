/** What short series and noisy runs say, from invented trials whose ratios and intervals are known. */
import { describe, expect, test } from 'vitest';
import { NOISE_MODELS } from '../../src/compare/versions/noise-models.ts';
import { checkSeries } from '../../src/compare/versions/selfcheck-series.ts';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import { versusClause } from '../../src/lab/conclude/pick.ts';
import { medianOf } from '../../src/lab/conclude/quantities.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { statedClause } from '../../src/results/text/figure-text.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { findingInterval } from '../../src/results/text/interval-scope.ts';
import { speedupClause } from '../../src/results/text/speedup-clause.ts';
import { cellsOf } from '../../src/results/text/words.ts';
import { directionOf } from '../../src/results/values/contest.ts';
import { createRandom } from '../../src/stats/random.ts';
import { subjects } from '../labs/invented-runs.ts';
import { concludedFrom, experiment, plannedFor, sentences } from './invented-experiments.ts';

const planned = await plannedFor('locks --subjects tas,mcs --param insideNs=1'.split(' '));
const factors = (text: string = ''): number[] => (text.match(/[\d.]+(?=x)/g) ?? []).map(Number.parseFloat);

function rowsOf(record: LabResult) {
  const found = new Findings(record, subjects);
  const [tas, mcs] = found.rows(record.sections[0].id, 'js');
  return { found, tas, mcs };
}

describe('a series', () => {
  function series(...speedups: number[]): LabResult {
    const runs = speedups.map((speedup) => concludedFrom(planned, (name) => (name === 'tas' ? 100 : 100 * speedup)));
    return concluded(planned.lab, mergeRuns(runs), subjects);
  }

  test('of three runs has Student’s interval and a verdict', () => {
    const record = series(4, 5, 6.25);
    const { figure } = screenFindings(record.overview)[0];
    const margin = 1.25 ** (4.303 / Math.sqrt(3));
    expect(figure).toMatchObject({ low: expect.closeTo(5 / margin), high: expect.closeTo(5 * margin) });
    expect(directionOf(record, figure)).toBe('gain');
    expect(factors(record.headline)).toEqual([5]);
  });

  test('of three runs has Student’s interval for a median too, within the range of a share', () => {
    const { found, tas } = rowsOf(series(2, 2, 2));
    const share = medianOf('share', 'share', ({ block }) => [0.7, 0.8, 0.9][block]).measure(found, tas, undefined);
    expect(share).toEqual({ estimate: 0.8, low: expect.closeTo(0.8 - 0.4303 / Math.sqrt(3)), high: 1 });
  });

  test('of two runs gives each run’s factor, however small, and no verdict', () => {
    const record = series(4, 9);
    expect(factors(record.headline)).toEqual([4, 9]);
    expect(directionOf(record, screenFindings(record.overview)[0].figure)).toBe('unclear');
    expect(factors(series(0.9, 1.6).headline)).toEqual([0.9, 1.6]);
  });

  test('of identical code rarely gets a verdict, even if each process has one of two speeds', () => {
    const model = NOISE_MODELS.find(({ name }) => name === 'far speeds')!;
    const { falseVerdicts } = checkSeries(model, 600, 0.05, createRandom(1));
    expect(falseVerdicts).toBeGreaterThan(0.01);
    expect(falseVerdicts).toBeLessThanOrEqual(0.05);
  });
});

describe('a large difference without a verdict has its interval', () => {
  // The interval reaches a factor of 2 ** (2.571 / √5) = 2.22 to each side.
  const noisy = (ns: number) => ({ ns, noise: (block: number) => (block % 2 === 0 ? 2 : 0.5) });
  const TWOFOLD = [0.9, 4.4];
  const run = (speedup: number) => concludedFrom(planned, (name) => (name === 'tas' ? noisy(100) : 100 * speedup));

  test('once in a finding, like a small one', () => {
    const [large, small] = [run(2), run(1.2)].map((record) =>
      [record.headline, findingInterval(screenFindings(record.overview)[0], record)].map(factors),
    );
    expect(large).toEqual([TWOFOLD, []]);
    expect(small).toEqual([[0.54, 2.7], []]);
  });

  test('if the slower row comes first', () => {
    const record = run(2);
    const { found, tas, mcs } = rowsOf(record);
    const [loss] = found.figure(mcs, tas);
    const clauses = [
      statedClause(loss, cellsOf(record)),
      speedupClause(record, loss, 'mcs', 'tas'),
      versusClause(found, mcs, tas, { subject: 'mcs', than: 'tas' }),
    ];
    for (const clause of clauses) {
      expect(factors(clause)).toEqual([0.23, 1.1]);
      expect(clause).toMatch(/^mcs may be slower than tas/);
    }
  });

  test('in the choice', async () => {
    const record = await experiment(['rwlocks', '--param', 'insideNs=1'], (name) =>
      name === 'rw-ticket' ? noisy(100) : 200,
    );
    expect(factors(record.overview?.choice?.sentence)).toEqual([0.23, 1.1]);
  });

  test('in a sweep, between rows and between values', async () => {
    const record = await experiment('locks --subjects tas,mcs --param dataLines=1,2'.split(' '), (name, { params }) =>
      name === 'tas' && params.dataLines === 1 ? noisy(100) : 200,
    );
    expect(sentences(record).map(factors)).toEqual([TWOFOLD, [], TWOFOLD]);
  });
});
