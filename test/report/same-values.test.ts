/** A sample of same-values.deep.test.ts: the screen, the page, the slide and the CSV files have the same values. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import { renderReport } from '../../src/report/page/page.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import { withIntervals } from '../../src/results/values/shown-table.ts';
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
