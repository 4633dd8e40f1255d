/** Scaling laws in the lab `speedup`: on invented machines whose throughput obeys a known one. */
import { expect, test } from 'vitest';
import speedup from '../../labs/speedup/lab.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import { renderPage } from '../../src/report/page/page.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { scalingLaws } from '../../src/results/values/scaling-laws.ts';
import { throughputAt } from '../../src/stats/scaling-fit.ts';
import { invent, recordOf, subjects } from './invented-runs.ts';

/** Only the subjects that the laws are about, since each cell costs a bootstrap. */
const picture = speedup.sections.filter(({ id }) => id === 'picture');
const lab: LabSpec = {
  ...speedup,
  sections: picture.map((section) => ({
    ...section,
    backends: { js: false },
    subjects: ({ name }) => name === 'shared-index' || name === 'every-unit',
  })),
};

function run(cores: number, sigma: number, kappa: number): LabResult {
  const record = recordOf(invent(lab, { coresPerL3: cores }), ({ threads }) => ({
    ns: 1e9 / throughputAt({ lambda: 1e5, sigma, kappa }, Math.min(threads, cores)),
    noise: (block) => 1 + 0.01 * Math.sin(threads * 7 + block),
  }));
  return { ...record, ...conclude(lab, record, subjects) };
}

const pageOf = (record: LabResult) => renderPage(record, { fileName: 'speedup.json', sha256: '' });
const serialPartOf = (record: LabResult) =>
  scalingLaws(
    record.cells.filter(({ subject }) => subject === 'shared-index'),
    record,
  )?.serial;

test('with 1 to 16 threads, the page has the law, its predicted peak and the ceilings', async () => {
  const record = run(16, 0.02, 0.001);
  expect(serialPartOf(record)?.high).toBeLessThan(0.05);
  const page = await pageOf(record);
  expect(page).toMatch(
    /The Universal Scalability Law fits shared-index with a contention of (?:1\.9|2\.0).* predicts a peak at 3\d /,
  );
  expect(page).toContain('Amdahl’s ceiling for shared-index');
  expect(page).toContain('every-unit (control)');
});

test('a serial part of 20 % is found, and contention alone predicts no peak', async () => {
  const record = run(8, 0.2, 0);
  expect(serialPartOf(record)?.estimate).toBeCloseTo(0.2, 1);
  expect(await pageOf(record)).not.toContain('predicts a peak');
});

test('with four cores, no law is fitted', () => {
  const record = run(4, 0.02, 0.001);
  expect(serialPartOf(record)).toBeUndefined();
});
