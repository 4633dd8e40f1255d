import { expect, test } from 'vitest';
import { renderPage } from '../../../src/report/page/page.ts';
import { MODEL_ERROR_SENTENCE } from '../../../src/results/caveats/model-error.ts';
import type { Figure, LabResult } from '../../../src/results/format/schema.ts';
import { advisedRecord, CODE, HEADLINE, HOST_WARNING, simulated } from '../advised-record.ts';

const record = advisedRecord();

async function bodyOf(one: LabResult): Promise<string> {
  const page = await renderPage(one, { fileName: 'run.json', sha256: '' });
  return page.slice(page.indexOf('<main'), page.indexOf('</main>'));
}

const body = await bodyOf(record);
const openingOf = (page: string) => page.slice(0, page.indexOf('<section'));

/** The texts of the ranking's rows, without the bars. */
function rankingIn(page: string): string[] {
  const [, rows] = /<figure class="ranking">.*?<tbody>(.*?)<\/tbody>/s.exec(page) ?? [];
  const texts = rows.split('</tr>').map((row) => row.replaceAll(/<svg.*?<\/svg>|<[^>]*>/g, ' '));
  return texts.map((text) => text.replaceAll(/\s+/g, ' ').trim()).filter(Boolean);
}

function withGain(gain: Partial<Figure>): LabResult {
  const [first] = record.advice ?? [];
  return { ...record, advice: [{ ...first, gain: { ...(first.gain as Figure), ...gain } }] };
}

test('the page opens with the title, the headline, the ranking and the code', () => {
  const places = ['<h1>Locks</h1>', `${HEADLINE}.`, 'class="ranking"', CODE].map((text) =>
    openingOf(body).indexOf(text),
  );
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

test('the ranking has the competitors of the advised situation, best first, and no control', () => {
  expect(rankingIn(body)).toEqual([
    'fast recommended How fast works 40.0 4.00x 4.00–4.00',
    'twin tie How twin works 39.0 3.90x 3.90–3.90',
    'middle How middle works 20.0 2.00x 2.00–2.00',
    'usual How usual works 10.0 1.00x',
  ]);
});

test('an algorithm is described once outside the table of all algorithms', () => {
  const main = body.slice(0, body.indexOf('id="method"'));
  for (const { title } of record.subjects) expect(main.split(title), title).toHaveLength(2);
});

test('the usual choice is recommended without a clear winner, and if the candidate is slower', async () => {
  const unclear = await bodyOf(withGain({ low: 0.9 }));
  const slower = await bodyOf(withGain({ estimate: 0.5, low: 0.4, high: 0.6 }));
  for (const page of [unclear, slower])
    expect(rankingIn(page).filter((row) => row.includes('recommended'))).toEqual([expect.stringMatching(/^usual /)]);
  for (const page of [unclear, slower]) expect(page).not.toContain(CODE);
});

test('an older file, whose headline has no number, opens with the size of the difference', async () => {
  const { highlight: _, ...older } = record;
  expect(openingOf(await bodyOf({ ...older, headline: 'Use fast or twin' }))).toContain(HEADLINE);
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

test('a faster algorithm that the advice could not choose is named as such', async () => {
  const [{ gain }] = record.advice ?? [];
  const middle = record.cells.find(({ subject, threads }) => subject === 'middle' && threads === 2)?.id ?? '';
  const advice = [{ use: [middle], gain: gain && { ...gain, cells: [middle, gain.cells[1]] } }];
  expect(await bodyOf({ ...record, advice })).toContain('Not among the candidates for this use: fast, twin.');
  expect(body).not.toContain('Not among');
});

test('without advice, the main chart is of the section with the headline’s cases, whose rows it shades', async () => {
  const [section] = record.sections;
  const sections = [2, 8].map((threads) => ({
    ...section,
    ...{ id: `t${threads}`, x: null, views: ['strategies'] },
    cells: record.cells.filter((cell) => cell.threads === threads).map(({ id }) => id),
  }));
  const highlight = { section: 't2', cells: sections[1].cells.slice(0, 1) };
  const page = await renderPage({ ...record, advice: [], sections, highlight }, { fileName: '', sha256: '' });
  expect(/<figure id="([^"]*)"/.exec(page)?.[1]).toBe('s-t8-strategies');
  expect(page.match(/"shaded\d"/g)).toEqual(['"shaded4"']);
});

test('a stored speedup that differs from today’s estimate is explained', async () => {
  const note = 'keeps the estimate of the version that recorded the run';
  expect(await bodyOf(withGain({ estimate: 4.05 }))).toContain(note);
  expect(body).not.toContain(note);
});
