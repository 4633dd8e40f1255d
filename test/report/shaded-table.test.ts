/** The shaded table and the slide, for invented times. */

import { expect, test } from 'vitest';
import { showsShape } from '../../src/report/charts/marks.ts';
import { shownSummaries } from '../../src/report/charts/shown-summaries.ts';
import { FirstMention } from '../../src/report/page/first-mention.ts';
import { renderReport } from '../../src/report/page/page.ts';
import { renderScoreboard } from '../../src/report/page/scoreboard.ts';
import { scoreboardOf } from '../../src/report/scoreboard/scoreboard.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { withWholeOverview } from '../../src/results/format/upgrade-run.ts';
import { screenFindings } from '../../src/results/text/finding-text.ts';
import { shownTables } from '../../src/results/values/overview-table.ts';
import { experiment, sentences } from '../lab/invented-experiments.ts';
import { inventedScreen, type Timing } from '../labs/invented-screens.ts';

const SOURCE = { fileName: 'run.json', sha256: '' };
const noise = (block: number): number => [1 / 3, 0.4, 1, 1, 2.5, 3][block];
const runOf = (lab: string, timing: Timing) => inventedScreen(lab, { shape: {} }, timing).record;
const boardOf = (record: LabResult) => scoreboardOf(record, shownSummaries(record));

const TIMES: Record<string, ReturnType<Timing>> = {
  adaptive: 98,
  tas: 150,
  ttas: { ns: 150, noise },
  'ttas-backoff': 124,
  ticket: 1_100_000,
  mcs: 1200,
  'mcs-park': { ns: 120, noise: (block: number) => noise(5 - block) },
};
const locks = runOf('locks', (subject) => TIMES[subject] ?? 100);

test('a cell has its time, and a shade that depends on the ratio but not on the noise', () => {
  const { text } = renderScoreboard(locks, boardOf(locks)!, new FirstMention([]));
  const row = text.split('<tr>').findLast((line) => line.includes('tight loop</a>'))!;
  const cells = [...row.matchAll(/<td class="\w+ shade-(\d).*?>([^<>]+)<\/a>/g)];
  expect(Object.fromEntries(cells.map(([, shade, time]) => [time, Number(shade)]))).toEqual({
    '98 ns': 0,
    '100 ns': 0,
    '120 ns': 0,
    '~120 ns': 0,
    '150 ns': 1,
    '~150 ns†': 1,
    '1.2 µs': 4,
    '1.1 ms': 6,
  });
});

test('the page and the slide open with the declared table, which has the recommended lock', async () => {
  const [declared, costs] = shownTables(locks);
  const { page, table: slide } = await renderReport(locks, SOURCE);
  const [opening] = /<h1.*?<h2/s.exec(page)!;
  const [figure] = /<figure.*?<\/figure>/s.exec(opening)!;
  const [groups, heads, ...rows] = figure.match(/<tr.*?<\/tr>/gs)!.map((row) => row.split(/<.*?> ?/).filter(Boolean));
  // Only a shade needs the mark for a row that is not clearly slower.
  const marked = (value: string) => (value === '~150 ns' ? `${value}†` : value);
  const transposed = declared.heads.map((head, at) => [head, ...declared.rows.map(({ values }) => marked(values[at]))]);
  expect(rows).toEqual(transposed);
  expect(heads.slice(-9)).toEqual(declared.rows.map(({ name }) => name));
  expect(groups).toEqual(['unfair spinning', 'FIFO', 'unfair sleeping', 'called from JavaScript']);
  expect(figure.match(/(?<=colspan=")\d/g)).toEqual(['3', '3', '2', '1']);
  expect(opening).toContain(`<b>${costs.onScreen?.title}</b>`);
  // The opening has the advice and its table, and this run has no code, so nothing is left for "What to use".
  expect(locks.overview.choice).toBeDefined();
  expect(locks.overview.choice!.code).toBeFalsy();
  expect(page).not.toContain('id="choice"');

  expect(slide!.table.rows.map(({ name, values }) => [name, ...values])).toEqual(transposed);
  expect(slide!.table.rows[0].styles!.map(({ shade }) => shade)).toEqual([1, 1, 0, 6, 4, 0, 0, 0, 0]);
});

test('a broken lock is marked in the declared table, and does not win', () => {
  const checks = { invariantsHeld: false, details: ['Two threads held the lock.'] };
  const withBrokenTas = (run: LabResult): LabResult => ({
    ...run,
    cells: run.cells.map((cell) => (cell.subject === 'tas' && cell.threads > 1 ? { ...cell, checks } : cell)),
  });
  const { record } = inventedScreen('locks', { shape: {} }, (name) => (name === 'tas' ? 10 : 100), withBrokenTas);
  const [{ rows }] = boardOf(record)!.tables;
  const standings = rows.map(({ scores }) => scores.find(({ strategy }) => strategy === 'tas')?.standing);
  expect(standings).toEqual(['best', 'invalid', undefined, ...Array(4).fill('invalid')]);
});

test.each(['waiting', 'replication'])('%s ranks nothing by time, also in older files', (lab) => {
  const record = runOf(lab, () => 100);
  const declaring = (ranksByTime: boolean) => ({ ...record, overview: { ...record.overview!, ranksByTime } });
  const { overview: _, ...older } = { ...record, schemaVersion: '1.6' };
  expect(boardOf(record)).toBeNull();
  expect(boardOf(withWholeOverview(older) as typeof record)).toBeNull();
  expect(boardOf(declaring(true))).not.toBeNull();
});

test('workloads have distinct names without the number of a variant, and a single one has no worst case', () => {
  const { tables } = boardOf(runOf('delegation', () => 100))!;
  const names = tables[0].rows.map(({ name, fastest }) => `${fastest.cell.backend} ${name}`);
  expect(new Set(names).size).toBe(names.length);
  expect(names.join()).not.toMatch(/operation \d/);
  expect(boardOf(runOf('structures', () => 100))!.worst).toBeUndefined();
});

test('a sweep of work has its curve as the slide, and does not say that more work takes longer', async () => {
  const record = await experiment(
    'locks --subjects tas,mcs --param insideNs=0,1us,20us --backend js'.split(' '),
    (name, { params }) => (100 + params.insideNs) * (name === 'tas' ? 1 : 2),
  );
  const { chart, table } = await renderReport(record, SOURCE);
  expect(table).toBeNull();
  expect(showsShape(chart!.chart)).toBe(true);
  expect(screenFindings(record.overview).map(({ figure }) => figure.estimate)).toEqual([expect.closeTo(2)]);
});

test('a sweep of threads has its curve as the slide', async () => {
  const words = 'locks --section threads --threads 1,2,3,4'.split(' ');
  const { curves } = await renderReport(await experiment(words, (name) => (name === 'ticket' ? 900 : 100)), SOURCE);
  expect(curves?.curves.panels[0].lines[0].points.map(({ count }) => count)).toEqual([1, 2, 3, 4]);
});

test('more work that makes a lock faster is stated', async () => {
  const record = await experiment(
    'locks --subjects tas --param outsideNs=0,50 --backend js'.split(' '),
    (_, { params }) => (params.outsideNs === 0 ? 900 : 300),
  );
  expect(sentences(record)[0]).toContain('3.0x');
});
