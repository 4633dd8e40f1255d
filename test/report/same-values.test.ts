/** A sample of same-values.deep.test.ts: the screen, the page, the slide and the CSV files have the same values. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { findLabs } from '../../src/lab/find.ts';
import { renderReport } from '../../src/report/page/page.ts';
import { readResults } from '../../src/results/format/read-result.ts';
import { readResultFile } from '../../src/results/format/result-file.ts';
import { sideOf } from '../compare/series.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { expectSameComparedValues, expectSameValues } from './same-values.ts';

const labs = await findLabs();
const MESSAGE = 'zen3-kvm-2c/examples/message';

function galleryRun(name: string) {
  const path = join(import.meta.dirname, '../../reports/gallery', `${name}.json.gz`);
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
