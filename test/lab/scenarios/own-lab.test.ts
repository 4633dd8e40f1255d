/** A teacher's lab is a file of scenarios, from its run to the class's page. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { printCollection } from '../../../src/cli/results/collect-print.ts';
import type { Output } from '../../../src/cli/terminal/output.ts';
import { collect } from '../../../src/compare/collect/collect.ts';
import { renderCollection } from '../../../src/compare/collect/page.ts';
import { PROJECT } from '../../../src/io/paths.mjs';
import { renderReport } from '../../../src/report/page/page.ts';
import { type LabResult, SCHEMA_VERSION } from '../../../src/results/format/schema.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { experiment } from '../invented-experiments.ts';

const EXAMPLE = join(PROJECT, 'docs/examples/spin-or-sleep.js');
const QUESTION = 'How long should a thread spin before it sleeps?';

/** A call takes 1 µs more for each spin. */
const measure = (file: string): Promise<LabResult> =>
  experiment([file], (_, { params }) => 1000 * (1 + (params.spins ?? 0)));

test('the teaching guide prints the example', () => {
  expect(readFileSync(join(PROJECT, 'docs/guide/teaching.md'), 'utf8')).toContain(readFileSync(EXAMPLE, 'utf8'));
});

test('the report and the collection show the title, the question and every swept value', async () => {
  const other = temporaryFolder({
    'other.cjs': "module.exports = { title: 'Other <b>', turns: { setup() {}, threads: [() => 1] } };",
  });
  const [spinning, second] = [await measure(EXAMPLE), await measure(join(other, 'other.cjs'))];
  const report = (await renderReport(spinning, { fileName: '', sha256: '', sourceRoot: undefined })).page;
  for (const text of ['<h1>Spin or sleep</h1>', QUESTION]) expect(report).toContain(text);

  const stored = (record: LabResult, runId: string): string => JSON.stringify({ ...record, runId });
  const folder = temporaryFolder({
    'ada/spin.json': stored(spinning, 'A'),
    'bob/spin.json': stored(spinning, 'B'),
    'bob/other.json': stored(second, 'C'),
  });
  const collected = await collect([folder], new AbortController().signal, () => {});
  const lines: string[] = [];
  printCollection({ columns: 200, line: (text = '') => lines.push(text) } as unknown as Output, collected);
  const screen = lines.join('\n');
  const page = renderCollection(collected);
  for (const text of ['Spin or sleep', QUESTION, ...[0, 10, 100, 1000, 10_000].map((spins) => `(${spins} spins)`)])
    for (const shown of [screen, page]) expect(shown).toContain(text);
  expect(screen).toContain('3 runs of 2 labs');
  expect(page).toContain('Other &lt;b&gt;');
});

test.for([
  ['one swept value', (spins: number) => spins === 10, 'turns (10 spins) failed in 2 runs: It threw a TypeError.'],
  ['every case', () => true, 'turns (10000 spins) failed in 2 runs: It threw a TypeError.'],
] as const)('the collection has a line for %s that has failed on every machine', async ([, fails, sentence]) => {
  const record = await measure(EXAMPLE);
  const cells = record.cells.map((cell) =>
    cell.subject === 'turns' && fails(cell.params.spins)
      ? { ...cell, trials: [], error: 'It threw a TypeError.' }
      : cell,
  );
  const stored = (runId: string): string => JSON.stringify({ ...record, schemaVersion: SCHEMA_VERSION, cells, runId });
  const folder = temporaryFolder({ 'ada/spin.json': stored('A'), 'bob/spin.json': stored('B') });
  const collected = await collect([folder], new AbortController().signal, () => {});
  const lines: string[] = [];
  printCollection({ columns: 200, line: (text = '') => lines.push(text) } as unknown as Output, collected);
  for (const shown of [lines.join(' '), renderCollection(collected)]) expect(shown).toContain(sentence);
});

test('the collection’s page keeps a sweep in its order, also if a later value is faster', async () => {
  const record = await experiment([EXAMPLE], (_, { params }) => (params.spins === 1000 ? 100 : 1000));
  const folder = temporaryFolder({ 'ada/spin.json': JSON.stringify(record) });
  const { charts } = await collect([folder], new AbortController().signal, () => {});
  const sweep = charts.find(({ section }) => section.views.length > 0)!;
  const expected = [0, 10, 100, 1000, 10_000].map((spins) => `turns (${spins} spins)`);
  expect((sweep.absolute ?? sweep).lines.map(({ name }) => name)).toEqual(expected);
});
