import { expect, test } from 'vitest';
import { renderPage } from '../../../src/report/page/page.ts';
import { MODEL_ERROR_SENTENCE } from '../../../src/results/caveats/model-error.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { recordedRun } from '../../results/recorded-runs.ts';
import { advisedRecord, CODE, HEADLINE, HOST_WARNING, simulated } from '../advised-record.ts';

const record = advisedRecord();

async function bodyOf(one: LabResult): Promise<string> {
  const page = await renderPage(one, { fileName: 'run.json', sha256: '' });
  return page.slice(page.indexOf('<main'), page.indexOf('</main>'));
}

const body = await bodyOf(record);
const openingOf = (page: string) => page.slice(0, page.indexOf('<section'));

test('the page has the title, the headline, the chart and the recommendation, then the code, then the other advice', () => {
  const texts = [
    '<h1>Locks</h1>',
    `${HEADLINE}.`,
    '<figure',
    'use fast.',
    '<section',
    CODE,
    'Use middle with 8 threads',
  ];
  const places = texts.map((text) => body.indexOf(text));
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

test('an algorithm is described once outside the table of all algorithms', () => {
  const main = body.slice(0, body.indexOf('id="method"'));
  for (const { title } of record.subjects) expect(main.split(title), title).toHaveLength(2);
});

test.for([
  [{ low: 0.9 }, 'No recommendation: fast measured 4.0x as fast as usual'],
  [{ estimate: 0.5, low: 0.4, high: 0.6 }, 'Keep usual: it is 2.0x as fast as fast'],
] as const)('a candidate with a speedup of %j is not recommended', async ([gain, lead]) => {
  const page = await bodyOf(advisedRecord(gain, { highlight: undefined }));
  expect(openingOf(page)).toContain(lead);
  expect(page).not.toContain(CODE);
});

test('an older file, whose headline has no number, opens with the size of the difference', async () => {
  const older = advisedRecord({}, { highlight: undefined, headline: 'Use fast or twin' });
  expect(openingOf(await bodyOf(older))).toContain(HEADLINE);
});

test('a simulated report says so, and has the model’s error instead of intervals and the host’s warnings', async () => {
  const model = await bodyOf(simulated(record));
  expect(openingOf(model)).toContain('<h1>Locks (simulated)</h1>');
  expect(openingOf(model)).toContain(MODEL_ERROR_SENTENCE);
  for (const text of ['95 % CI', HOST_WARNING]) {
    expect(body).toContain(text);
    expect(model).not.toContain(text);
  }
});

test('the main chart is of the section with the headline’s cases, whose rows it shades', async () => {
  const [section] = record.sections;
  const sections = [2, 8].map((threads) => ({
    ...section,
    ...{ id: `t${threads}`, x: null, views: ['strategies'] },
    cells: record.cells.filter((cell) => cell.threads === threads).map(({ id }) => id),
  }));
  const figure = {
    cells: sections[1].cells.slice(0, 1),
    quantity: 'cost',
    unit: 'ns',
    estimate: 1000,
    low: 990,
    high: 1010,
  };
  const overview = { tables: [], ranksByTime: true, findings: [{ sentence: 'It is slow.', section: 't2', figure }] };
  const page = await renderPage({ ...record, sections, overview }, { fileName: '', sha256: '' });
  expect(/<figure id="([^"]*)"/.exec(page)?.[1]).toBe('s-t8-strategies');
  expect(page.match(/"shaded\d"/g)).toEqual(['"shaded4"']);
});

test('the two titles of the opening chart stay apart as plain text, which its saved picture has', async () => {
  const [, caption] = /<p class="caption">(.*?)<\/p>/.exec(await bodyOf(recordedRun('xeon-4s.locks'))) ?? [];
  expect(caption.replace(/<\/?b>/g, '')).toBe('Throughput by thread count (Scaling with threads)');
});
