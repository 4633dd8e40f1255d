/** What a report opens with, and what its slide shows. */

import { describe, expect, test } from 'vitest';
import { readRun } from '../../../src/cli/lab/gallery.ts';
import { html } from '../../../src/io/html/html.ts';
import { renderColumnTrials } from '../../../src/report/page/drawn-columns.ts';
import { renderReport } from '../../../src/report/page/page.ts';
import { tableCurves } from '../../../src/report/page/table-curves.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import type { LabTable } from '../../../src/results/values/overview-table.ts';
import { shownFigure } from '../../../src/results/values/shown-figure.ts';
import { tableFromColumns } from '../../../src/results/values/shown-table.ts';
import { atOneDistance } from '../../../src/results/values/trials-at-distance.ts';
import { inventedScreen, MACHINES, type Timing } from '../../labs/invented-screens.ts';

const SOURCE = { fileName: 'run.json', sha256: '' };
const timing: Timing = (name, { threads }) => (name.startsWith('mcs') ? 50 : 20 * threads);

describe('on a machine with two L3 caches', async () => {
  const { record } = inventedScreen('locks', MACHINES['two L3 caches'], timing);
  const [table] = record.overview.tables;
  const links = { summaryUrl: 'suite.html', indexUrl: '../index.html' };
  const { page, curves: slide } = await renderReport(record, { ...SOURCE, ...links });

  test('the page has the finding, the curve and the recommendation before any table', () => {
    const texts = [
      'class="lead"',
      'class="curve-panels"',
      `class="advice">${record.overview.choice?.sentence}`,
      '<table',
    ];
    const places = texts.map((text) => page.indexOf(text));
    expect(places).not.toContain(-1);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
  });

  test('the slide has every row in the panel of its family, and the boundaries', () => {
    const { panels } = slide!.curves;
    expect(panels.length).toBeGreaterThan(1);
    const drawn = panels.flatMap(({ title, lines }) => lines.map(({ name }) => [name, title]));
    expect(drawn).toEqual(table.rows.map(({ name, group }) => [name, expect.stringContaining(group!)]));
    for (const { boundaries } of panels) expect(boundaries.map(({ count }) => count)).toEqual([8, 16, 32]);
  });

  test('a line has the throughput at each thread count', () => {
    const tas = slide!.curves.panels[0].lines.find(({ name }) => name === 'tas')!;
    expect(tas.points.map(({ count }) => count)).toEqual([1, 2, 4, 8, 16, 32]);
    for (const { count, value } of tas.points) expect((value.estimate * count) / 50).toBeCloseTo(1, 1);
  });

  test('few rows share one panel, and a row without a value has no line', () => {
    const [first, second, third] = table.rows;
    const rows = [first, second, { ...third, figures: third.figures.map(() => null) }];
    const curves = tableCurves({ ...record, overview: { ...record.overview, tables: [{ ...table, rows }] } }, 0);
    expect(curves?.panels.map(({ lines }) => lines.map(({ name }) => name))).toEqual([[first.name, second.name]]);
  });

  test('the page links to the index and to the summary of its suite', () => {
    for (const url of Object.values(links)) expect(page).toContain(`href="${url}"`);
  });
});

test('of several curves, only the first explains the axes on the page, but each does in a saved picture', async () => {
  const { record } = await readRun('reports/gallery/laptop.simulated/locks.json.gz');
  const { page } = await renderReport(record, SOURCE);
  const figures = [...page.matchAll(/class="curve-panels"(.*?)>.*?<figcaption>(.*?)<\/figcaption>/gs)];
  const explainsAxes = (text: string) => text.includes('Both axes are logarithmic, and higher is faster.');
  expect(figures.filter(([, , caption]) => explainsAxes(caption))).toEqual([figures[0]]);
  expect(figures.filter(([, attributes]) => explainsAxes(attributes)).length).toBeGreaterThan(1);
});

test('the trials behind a column of dots are listed as numbers', () => {
  const wait = { cells: [], quantity: 'wait', unit: 'ns', estimate: 2000, low: null, high: null, trials: [900, 3e6] };
  const plain = tableFromColumns(
    'Locks',
    [{ name: 'tas' }],
    [{ head: 'longest wait', values: [{ text: '', figure: shownFigure(wait, 'measured') }] }],
  );
  const table = { ...plain, columns: [{ ...plain.columns[0], view: 'dots' }] } as LabTable;
  expect(html`${renderColumnTrials(table)}`.text).toMatch(/longest wait.*tas.*900 ns.*3\.0 ms/);
});

test('each value at both distances has its workload, also where the lab names no column', () => {
  const isFar = (block: number): boolean => block >= 3;
  const slowerWhenFar = () => ({ ns: 100, noise: (block: number) => (isFar(block) ? 4 : 1) + block / 100 });
  const withControls = (record: LabResult): LabResult => {
    const cells = record.cells.map((cell) => {
      const trials = cell.trials.map((trial) => ({ ...trial, controlNs: isFar(trial.block) ? 450 : 60 }));
      return { ...cell, trials };
    });
    return atOneDistance({ ...record, cells });
  };
  const { record } = inventedScreen(
    'barriers',
    { shape: {}, choice: { effort: 'quick' } },
    slowerWhenFar,
    withControls,
  );
  const workloads = record.overview.otherDistance?.effects?.values.map(({ workload }) => workload);
  expect(workloads).toContainEqual(expect.stringContaining('8 threads on 2 CPUs'));
  expect(workloads).not.toContain(undefined);
});

test.for([
  ['ringbuf', 1],
  ['locks', 1],
  ['barriers', 0],
] as const)('the report of %s explains the ordering of atomic stores %i times', async ([lab, times]) => {
  const { record } = inventedScreen(lab, { shape: {}, choice: { effort: 'quick' } }, timing);
  const { page, curves } = await renderReport(record, SOURCE);
  expect(page.split('Every atomic store is sequentially consistent')).toHaveLength(times + 1);
  expect(curves).toBeNull();
});
