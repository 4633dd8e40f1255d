/** Every bar has the length of the value beside it. */
import { expect, test } from 'vitest';
import { tableBars } from '../../src/report/charts/table-bars.ts';
import type { ChartSpec } from '../../src/report/charts/view.ts';
import { FirstMention } from '../../src/report/page/first-mention.ts';
import { renderOverviewTable } from '../../src/report/page/overview.ts';
import { renderOverviewTable as renderInTerminal } from '../../src/report/terminal/overview-table.ts';
import strategies from '../../src/report/views/strategies.ts';
import { needsLogScale } from '../../src/results/values/bar-scale.ts';
import { barScale } from '../../src/results/values/overview-table.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { inventedScreen } from '../labs/invented-screens.ts';

/** A run in which all other barriers take 400 ns. */
function runWith(disseminationNs: number) {
  const { record, tables } = inventedScreen('barriers', { shape: {}, sections: ['own-cpu'] }, (name) =>
    name === 'dissemination' ? disseminationNs : 400,
  );
  const [summary] = summarize(record);
  const at = tables.findLastIndex(({ rows }) => rows.some(({ name }) => name === 'dissemination'));
  const chart = strategies.build(record, summary.section, summary).chart!;
  return { table: tables[at], chart, figure: renderOverviewTable(record, at, new FirstMention([])).text };
}

const { table, chart, figure } = runWith(100);
const pointsOf = ({ data }: ChartSpec) => data.datasets[0].data as { x: number; xMin: number; xMax: number }[];
const widthsIn = (figure: string) => [...figure.matchAll(/<rect width="([\d.]+)%/g)].map(([, width]) => Number(width));

test('a chart draws the times, each inside its whisker', () => {
  const [fast, slow] = pointsOf(chart);
  expect([fast.x, slow.x]).toEqual([expect.closeTo(100, -1), expect.closeTo(400, -1)]);
  expect(fast.xMin).toBeLessThan(fast.x);
  expect(fast.xMax).toBeGreaterThan(fast.x);
});

test('a quarter of the time is a quarter of the bar, on the page and in the terminal', () => {
  const [short, long] = widthsIn(figure);
  expect(short / long).toBeCloseTo(0.25);
  expect(figure).toContain('shorter is faster');
  const [fast, slow] = renderInTerminal(table, { columns: 120, colour: false }).match(/█+/g)!;
  expect([fast.length, slow.length]).toEqual([5, 20]);
});

test('a clear factor stands at the subject of its sentence', () => {
  const [fast, slow] = table.rows.map(({ cells }) => cells[table.barColumn]!);
  const times = table.rows.slice(0, 2);
  const rates = times.map((row) => ({
    ...row,
    figures: row.figures.map(
      (time) => time && { ...time, quantity: 'rate', unit: 'M/s', estimate: 1e3 / time.estimate },
    ),
  }));
  const tables = {
    time: { ...table, rows: times },
    speed: {
      ...table,
      rows: rates,
      columns: table.columns.map((column) => ({ ...column, better: 'higher' as const })),
    },
  };
  const labels = (cells: string[], isClear: boolean, shown: 'time' | 'speed') =>
    tableBars(tables[shown], { cells, isClear }).map(({ factor }) => factor);
  expect(labels([slow, fast], true, 'time')).toEqual(['', '4.0x']);
  expect(labels([fast, slow], true, 'time')).toEqual(['4.0x as fast', '']);
  expect(labels([fast, slow], true, 'speed')).toEqual(['4.0x', '']);
  expect(labels([slow, fast], true, 'speed')).toEqual(['', '4.0x as slow']);
  expect(labels([slow, fast], false, 'time')).toEqual(['', '']);
});

test('of two values of one case, the slower has the factor', () => {
  const rows = table.rows.slice(0, 2).map((row) => ({ ...row, cells: ['pairs'] }));
  const bars = tableBars({ ...table, rows, barColumn: 0 }, { cells: ['pairs'], isClear: true });
  expect(bars.map(({ factor }) => factor)).toEqual(['', '4.0x']);
});

test('bars of a derived column do not get the factor of the times', () => {
  const rows = table.rows
    .slice(0, 2)
    .map((row) => ({ ...row, cells: [row.name, row.name], figures: [row.figures[0], row.figures[0]] }));
  const bars = tableBars({ ...table, rows, barColumn: 1 }, { cells: rows.map(({ name }) => name), isClear: true });
  expect(bars.map(({ factor }) => factor)).toEqual(['', '']);
});

test('an outlier gives every kind of bars a logarithmic scale', () => {
  const run = runWith(400_000);
  expect(barScale(run.table).isLogarithmic).toBe(true);
  expect(run.chart.options.scales).toMatchObject({ x: { type: 'logarithmic' } });
  expect(widthsIn(run.figure)[0]).toBeCloseTo((100 * Math.log(2)) / Math.log(1001), 1);
  expect(run.figure).toContain('logarithmic');
});

test.for<[number[], boolean]>([
  [[1, 2, 1000], true],
  [[1, 2, 900, 1000], true],
  [[1, 50, 1000], true],
  [[1, 2, 30], false],
  [[0, 1, 1000], false],
  [[1, 2, 500, 900, 1000], false],
])('%j needs a logarithmic scale: %s', ([values, expected]) => {
  expect(needsLogScale(values)).toBe(expected);
});
