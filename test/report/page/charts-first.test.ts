import { expect, test } from 'vitest';
import { groupedBars } from '../../../src/report/charts/grouped-bars.ts';
import { buildViews } from '../../../src/report/page/build-views.ts';
import { FirstMention, sentencesOf } from '../../../src/report/page/first-mention.ts';
import { renderSection } from '../../../src/report/page/lab-section.ts';
import { leadOf } from '../../../src/report/page/lead.ts';
import { rowStyles } from '../../../src/results/text/row-styles.ts';
import { ALGORITHM_COLOURS, algorithmColour } from '../../../src/results/text/series-style.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { recordedRun } from '../../results/recorded-runs.ts';

const record = recordedRun('locks');
const summaries = summarize(record);
const views = await Promise.all(summaries.map((summary) => buildViews(record, summary, leadOf(record))));

test('a section shows its chart, then one sentence, and folds the rest', () => {
  for (const [at, summary] of summaries.entries()) {
    const [shown, folded] = renderSection(record, summary, views[at], null, new FirstMention([])).text.split(
      '<div class="folds',
    );
    expect(shown.trim()).toMatch(/^<figure/);
    expect([...shown.matchAll(/<p\b.*?>(.*?)<\/p>/g)].flatMap(([, text]) => sentencesOf(text))).toHaveLength(1);
    expect(folded).toContain(summary.section.question);
  }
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

test('a reference is cut off before it shrinks the other bars, and keeps its figure', () => {
  const drawn = (isReference: boolean) => {
    const bars = [10, 900].map((value) => ({
      name: `${value}`,
      value,
      low: null,
      high: null,
      isReference: isReference && value > 10,
    }));
    const series = [{ style: {}, bars }];
    return groupedBars({ names: ['10', '900'], series, scale: { unit: 'ns', divisor: 1 }, title: [] }).data.datasets[0]
      .data;
  };
  expect(drawn(true)).toMatchObject([{ x: 10 }, { x: 15, figure: '» 900' }]);
  expect(drawn(false)).toMatchObject([{ x: 10 }, { x: 900 }]);
});
