/** A section whose values stand in a table has no heading or sentence, and its trials are folded below that table. */
import { expect, test } from 'vitest';
import { html } from '../../../src/io/html/html.ts';
import { reconcluded } from '../../../src/lab/conclude/reconclude.ts';
import { renderCode } from '../../../src/report/page/code.ts';
import { renderPage } from '../../../src/report/page/page.ts';
import { sectionFindings } from '../../../src/results/text/finding-text.ts';
import { recordedRun } from '../../results/recorded-runs.ts';

const record = await reconcluded(recordedRun('epyc/locks'));
const page = await renderPage(record, { fileName: 'run.json', sha256: '' });
const visible = page.replaceAll(/<(details|script).*?<\/\1>/gs, '');

test('the table of workloads stands for the section with more threads than CPUs', () => {
  const section = record.sections.find(({ id }) => id === 'crowded')!;
  expect(visible).not.toContain(`${section.title}</h`);
  for (const { sentence, table } of sectionFindings(record, section))
    if (table === undefined) expect(visible).not.toContain(html`${sentence}`.text);

  const [fold] = /<details><summary>Trials and source.*?<\/details>/s.exec(
    page.slice(page.indexOf('<figure class="board"')),
  )!;
  const own = fold.slice(fold.indexOf('id="s-crowded"'));
  expect(own).toContain('<td class="trials">');
  expect(own).toContain('--section crowded');
});

test('a section whose values are in no table keeps its heading', () => {
  expect(visible).toContain(`${record.sections.find(({ id }) => id === 'uncontended')!.title}</h`);
});

test('every section is on the page once', () => {
  for (const { id } of record.sections) expect(page.split(` id="s-${id}"`), id).toHaveLength(2);
});

test('printed code has a block for each file, and any other comment stays in its file', () => {
  const code = '// sender.js\nsend(1);\n// see sender.js\n// receiver.js, with handle()\nhandle(a < b);';
  expect(renderCode(code).map(({ text }) => /<code>(.*)<\/code>/s.exec(text)?.[1])).toEqual([
    '// sender.js\nsend(1);\n// see sender.js',
    '// receiver.js, with handle()\nhandle(a &lt; b);',
  ]);
});

test('advice that the opening has stated, and that has no code, leaves no empty part', async () => {
  const choice = { sentence: 'Use mutex().', cell: record.cells[0].id, code: '' };
  const own = { ...record, overview: { ...record.overview, choice } };
  const text = await renderPage(own, { fileName: 'run.json', sha256: '' });
  expect(text).toContain('Use mutex().');
  expect(text).not.toMatch(/What to use<\/h2>\s*(<p><\/p>)?\s*<\/section>/);
});
