/** A sample of same-values.deep.test.ts: the screen, the page, the slide and the CSV files have the same values. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { mainCsv } from '../../src/compare/files/main-csv.ts';
import { mainTable } from '../../src/compare/files/main-table.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { SavedChart } from '../../src/report/charts/view.ts';
import { chartEntries } from '../../src/report/page/chart-entries.ts';
import { renderReport } from '../../src/report/page/page.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import { withIntervals } from '../../src/results/values/shown-table.ts';
import { chartsOf } from '../compare/page-text.ts';
import { sideOf } from '../compare/series.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { expectSameComparedValues, expectSameValues } from './same-values.ts';

const labs = await findLabs();
const GALLERY = join(import.meta.dirname, '../../reports/gallery');
const MESSAGE = 'zen3-kvm-2c/examples/message';

function galleryRun(name: string) {
  const path = join(GALLERY, `${name}.json.gz`);
  return reconcluded(readResults(readResultFile(path)).runs[0]);
}

test.for(['zen3-kvm-2c/locks', 'zen3-kvm-2c/ringbuf', 'laptop.simulated/locks', MESSAGE])('%s', async (name) => {
  const record = await galleryRun(name);
  await expectSameValues(record, labs.get(record.lab.name));
});

test.for(['locks --param insideNs=200,2000', 'locks --section fairness'])('%s', async (command) => {
  const planned = await plannedFor(command.split(' '));
  await expectSameValues(
    concludedFrom(planned, (name) => 300 * name.length),
    planned.lab,
  );
});

test('the slide on a user’s message marks the total CPU time, which its headline compares', async () => {
  const { table } = await renderReport(await galleryRun(MESSAGE), { fileName: 'run.json', sha256: '' });
  const { heads, columns } = table!.table;
  expect(heads.filter((_, at) => columns[at].quantity === table!.compared.quantity)).toEqual(['total CPU']);
});

test('a comparison of a real machine with a simulated one', async () => {
  const runs = await Promise.all(['zen3-kvm-2c/counters', 'laptop.simulated/counters'].map(galleryRun));
  expectSameComparedValues(await answerFor(runs.map((run) => sideOf([run]))));
});

test('a comparison of versions, with their relative speeds', async () => {
  const runs = await Promise.all(['zen3-kvm-2c/barriers', 'zen5-kvm-2c/barriers'].map(galleryRun));
  const sides = runs.map((run) => sideOf([run]));
  expectSameComparedValues(await answerFor(sides, { question: 'versions' }));
});

test('a relative speed has its confidence interval once', async () => {
  const paths = globSync('zen3-kvm-2c/ringbuf/*', { cwd: GALLERY }).map((path) => path.replace('.json.gz', ''));
  const runs = await Promise.all(paths.map(galleryRun));
  const { caseTable, cases } = await answerFor([sideOf(runs.slice(0, 2)), sideOf(runs.slice(2))]);
  const [{ values }] = withIntervals(caseTable('Times', cases)).rows;
  expect(values[2]).toMatch(/^[\d.]+x \([\d.]+–[\d.]+\)$/);
});

test('comparison.csv marks the speedups that have a ? on the screen', async () => {
  const runs = await Promise.all(['zen3-kvm-2c/barriers', 'xeon-kvm-2c/barriers'].map(galleryRun));
  const answer = await answerFor(runs.map((run) => sideOf([run])));
  const table = mainTable(answer);
  const doubtful = table.rows.flatMap(({ styles = [] }) => styles.map(({ factor }) => !!factor?.text.endsWith('?')));
  const lines: Record<string, string>[] = parse([...mainCsv(table, answer)].join(''), { columns: true });
  expect(doubtful).toContain(true);
  expect(lines.map(({ marks }) => marks.includes('undecided'))).toEqual(doubtful);
});

test('the CSV file of latency under load marks the hollow points', async () => {
  const { page } = await renderReport(await galleryRun('zen3-kvm-2c/ringbuf'), { fileName: 'run.json', sha256: '' });
  const chart = chartsOf(page).find((one) => JSON.stringify(one).includes('"yTail"')) as SavedChart;
  const datasets = chart.data.datasets as { pointBackgroundColor: string[] }[];
  const isHollow = datasets.flatMap((line) => line.pointBackgroundColor.map((fill) => fill === 'var(--paper)'));
  const entries = chartEntries(chart).slice(0, isHollow.length);
  expect(isHollow).toContain(true);
  expect(entries.map(({ marks }) => marks.includes('unranked'))).toEqual(isHollow);
});

test('a chart says why its shortest bar is not called the fastest', async () => {
  const { page } = await renderReport(await galleryRun('zen3-kvm-2c/locks'), { fileName: 'run.json', sha256: '' });
  expect(page.includes('exchange is only a baseline, so it is not ranked.')).toBe(true);
});

test('a comparison of runs with latencies at a fixed rate', async () => {
  const runs = await Promise.all(['zen5-kvm-2c/ringbuf', 'zen3-kvm-2c/ringbuf'].map(galleryRun));
  expectSameComparedValues(await answerFor(runs.map((run) => sideOf([run]))));
});
