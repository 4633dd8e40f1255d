import { expect, test } from 'vitest';
import { html } from '../../../src/io/html/html.ts';
import { reconcluded } from '../../../src/lab/conclude/reconclude.ts';
import { buildViews } from '../../../src/report/page/build-views.ts';
import { FirstMention, sentencesOf } from '../../../src/report/page/first-mention.ts';
import { sectionParts } from '../../../src/report/page/lab-section.ts';
import { placeSections } from '../../../src/report/page/section-places.ts';
import { findingText, sectionFindings } from '../../../src/results/text/finding-text.ts';
import { findingInterval } from '../../../src/results/text/interval-scope.ts';
import { rowStyles } from '../../../src/results/text/row-styles.ts';
import { ALGORITHM_COLOURS, algorithmColour } from '../../../src/results/text/series-style.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { recordedRun } from '../../results/recorded-runs.ts';

const record = await reconcluded(recordedRun('epyc/locks'));
const summaries = summarize(record);
const views = await Promise.all(summaries.map((summary) => buildViews(record, summary)));

/** As in a run without tables, which would stand for some sections. */
function partsOf(own: typeof summaries, built: typeof views) {
  const of = { ...record, overview: { ...record.overview, tables: [] } };
  return sectionParts(of, placeSections(of, own, built, undefined, null), null, new FirstMention([]));
}

test('a section says what the threads do, shows its chart, gives its finding with the cause, and folds the rest', () => {
  const at = summaries.findIndex(({ section }) => section.id === 'contended');
  const [part] = partsOf([summaries[at]], [views[at]]);
  const [shown, folded] = html`${part.content}`.text.split('<div class="folds');
  const { setup, law } = summaries[at].section;
  const [finding] = sectionFindings(record, { id: 'contended' });
  const text = `${findingText(finding)} ${finding.cause}`;
  const [before, after] = shown.split(/<figure.*<\/figure>/s).map((part) => part.replaceAll(/<.*?>/g, '').trim());
  expect([before, after]).toEqual([setup, `${text} (${findingInterval(finding, record)})`]);
  expect(sentencesOf(text)).toHaveLength(3);
  expect(folded).toContain(law);
});

test('a section without a clear result is folded', () => {
  const fold = html`${partsOf(summaries, views).at(-1)?.folds}`.text;
  const undecided = record.overview.findings.filter(
    ({ section, sentence }) => section && /^[^.;]* (?:may be|about as) /.test(sentence),
  );
  expect(undecided.length).toBeGreaterThan(0);
  for (const { section } of undecided) expect(fold).toContain(`<div id="s-${section}" class="brief">`);
});

/** Returns what a section with the given views shows outside its fold. */
async function openPart(id: string, names: string[]): Promise<string> {
  const whole = summaries.find(({ section }) => section.id === id)!;
  const summary = { ...whole, section: { ...whole.section, views: names } };
  const own = await buildViews(record, summary);
  const [part] = partsOf([summary], [own]);
  return html`${part.content}`.text.split('<div class="folds')[0];
}

test('a map of winners is an open table with a row for each workload', async () => {
  const shown = await openPart('map', ['winner-map', 'handoffs']);
  expect(shown.match(/<th scope="row">/g)).toHaveLength(9);
  expect(shown).not.toContain('<figure');
});

test('only a chart of times has the caption that explains them', async () => {
  expect(await openPart('map', ['curves'])).toContain('elapsed time is divided');
  expect(await openPart('map', ['handoffs'])).not.toContain('elapsed time is divided');
});

test('an algorithm has one colour in all charts, and no other algorithm has it', () => {
  const names = record.subjects.map(({ name }) => name);
  const marks = views
    .flat()
    .flatMap(({ result }) => result.chart?.data ?? [])
    .flatMap(({ labels = [], datasets }) =>
      datasets.flatMap(({ label, borderColor }) =>
        Array.isArray(borderColor) ? labels.map((name, at) => [name, borderColor[at]]) : [[label, borderColor]],
      ),
    )
    .filter(([name]) => names.includes(name));
  expect(marks.length).toBeGreaterThan(3 * names.length);
  expect(new Set(marks.map(String)).size).toBe(names.length);
  expect(new Set(marks.map(([, colour]) => colour)).size).toBe(names.length);
});

test('variants share a colour but no style, and a colour is used again only outside its sections', () => {
  const rows = (...labels: string[]) => labels.map((label) => ({ label, cell: { subject: label.split(' ')[0] } }));
  const all = Array.from({ length: ALGORITHM_COLOURS }, (_, at) => `a${at}`);
  const [first, second] = rowStyles([rows(...all), rows('a0 (spins)', 'a0 3P1C', 'b')]);
  expect(new Set(second.values()).size).toBe(3);
  const colour = algorithmColour(first.get('a0')!);
  expect([...second.values()].map((style) => algorithmColour(style) === colour)).toEqual([true, true, false]);
});

test('a section has one fold, which lists every case and repeats no table as bars', () => {
  for (const [at, summary] of summaries.entries()) {
    const parts = partsOf([summary], [views[at]]);
    const [, fold, ...others] = html`${parts.map(({ content }) => content)}`.text.split('<details');
    expect(others).toEqual([]);
    expect(fold).not.toMatch(/<figure id="[\w-]+-(?:strategies|fairness|breakdown)"/);
    for (const { label } of summary.rows) expect(fold).toContain(`<th scope="row">${label}</th>`);
  }
});

test('a single case gets no chart, whether its bar is whole or stacked', async () => {
  const summary = summaries.find(({ section }) => section.id === 'contended')!;
  const built = await buildViews(record, { ...summary, rows: summary.rows.slice(0, 1) });
  expect(built.map(({ title }) => title)).toContain('Fairness');
  expect(built.flatMap(({ result }) => result.chart ?? [])).toEqual([]);
});

test('the bars have the ratio of their times, even if the fastest is a control', () => {
  const at = summaries.findIndex(({ section }) => section.id === 'uncontended');
  const points = views[at][0].result.chart!.data.datasets.flatMap(({ data }) => data as { x: number | null }[]);
  const times = summaries[at].rows.map(({ perOpNs }) => perOpNs!).sort((a, b) => a - b);
  const lengths = points.flatMap(({ x }) => x ?? []).sort((a, b) => a - b);
  expect(lengths).toEqual(times.map((ns) => expect.closeTo(ns)));
});
