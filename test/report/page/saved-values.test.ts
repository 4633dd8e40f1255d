/** The CSV files of a page hold the values behind its figures, each with its quantity and its unit. */

import { parse } from 'csv-parse/sync';
import { expect, test } from 'vitest';
import { html } from '../../../src/io/html/html.ts';
import { reconcluded } from '../../../src/lab/conclude/reconclude.ts';
import { panelCharts } from '../../../src/report/charts/curves.ts';
import { buildViews } from '../../../src/report/page/build-views.ts';
import { chartEntries } from '../../../src/report/page/chart-entries.ts';
import { type CsvEntry, figureCsv } from '../../../src/report/page/figure-csv.ts';
import { renderNearAndFar } from '../../../src/report/page/near-and-far.ts';
import { tableEntries } from '../../../src/report/page/table-csv.ts';
import { tableCurves } from '../../../src/report/page/table-curves.ts';
import type { LabResult } from '../../../src/results/format/schema.ts';
import { loadPoints } from '../../../src/results/values/load.ts';
import { shownTable } from '../../../src/results/values/overview-table.ts';
import { summarize } from '../../../src/results/values/summary.ts';
import { experiment } from '../../lab/invented-experiments.ts';
import { inventedScreen } from '../../labs/invented-screens.ts';
import { recordedRun } from '../../results/recorded-runs.ts';

const linesOf = (entries: readonly CsvEntry[]): Record<string, string>[] =>
  parse(figureCsv(entries), { columns: true });
const noise = (block: number) => [0.9, 1.1][block % 2];

async function chartsOf(record: LabResult, section?: string) {
  const summaries = summarize(record).filter((summary) => (section ?? summary.section.id) === summary.section.id);
  const views = await Promise.all(summaries.map((summary) => buildViews(record, summary)));
  return views
    .flat()
    .flatMap(({ id, source, result: { chart } }) => (chart ? { id, chart: { ...chart, source } } : []));
}

const locks = inventedScreen('locks', { shape: { coresPerL3: 8 }, sections: ['threads'] }, (name, { threads }) => ({
  ns: name === 'tas' ? 10 * threads : 50,
  noise,
})).record;

test('a table and its curve have the same values, each within its interval', () => {
  const ofTable = linesOf(tableEntries(shownTable(locks, locks.overview.tables[0])));
  const ofChart = linesOf(panelCharts(tableCurves(locks, 0)!, { heightPx: 300 }).flatMap(chartEntries));
  for (const lines of [ofTable, ofChart]) {
    const line = lines.find(({ row, x }) => row === 'tas' && x === '8')!;
    expect(line).toMatchObject({ quantity: 'throughput', unit: 'M/s', source: 'measured' });
    const [low, value, high] = [line.low, line.value, line.high].map(Number);
    expect(value).toBeCloseTo(12.5, 0);
    expect([low < value, value < high]).toEqual([true, true]);
  }
});

test('the lines that the headline names share the first panel, and every row has one line', () => {
  const { panels } = tableCurves(locks, 0)!;
  const named = panels.map(({ lines }) => lines.filter(({ isEmphasized }) => isEmphasized).map(({ name }) => name));
  expect(named).toEqual([['tas', 'mcs'], []]);
  expect(panels.flatMap(({ lines }) => lines)).toHaveLength(locks.overview.tables[0].rows.length);
});

test('a user’s own sweep over threads is drawn as throughput, with the end of the CPUs marked', async () => {
  const flags = 'locks --subjects tas,mcs --threads 1,2,4 --param insideNs=200'.split(' ');
  const [{ chart }] = await chartsOf(await experiment(flags, (_, { threads }) => 1000 * threads));
  const lines = linesOf(chartEntries(chart)).filter(({ row }) => row.startsWith('tas'));
  expect(lines.slice(0, 2).map(({ quantity, x, value }) => [quantity, Number(x), Number(value)])).toEqual([
    ['throughput', 1, expect.closeTo(1)],
    ['throughput', 2, expect.closeTo(0.5)],
  ]);
  expect(JSON.stringify(chart.options)).toContain('all CPUs');
});

test('under load, each latency and each share of a CPU has its own quantity', async () => {
  const record = await reconcluded(recordedRun('xeon/ringbuf-1'));
  const [{ chart }] = await chartsOf(record, 'load');
  const [point] = loadPoints(summarize(record).find(({ section }) => section.id === 'load')!);
  const lines = linesOf(chartEntries(chart)).filter(({ row, x }) => row === point.name && Number(x) === point.row.x);
  expect(lines.map(({ quantity, value, unit }) => [quantity, Number(value), unit])).toEqual([
    ['p50 latency', point.p50Ns, 'ns'],
    ['p99 latency', point.p99Ns, 'ns'],
    ['consumer’s CPU', point.cpuShare, 'share'],
  ]);
});

const NS_PER_UNIT: Readonly<Record<string, number>> = { ns: 1, µs: 1e3, ms: 1e6, s: 1e9 };

test.for([
  'batching',
  'counters',
  'ladder',
  'latency',
  'line-state',
  'litmus',
  'pinning',
  'speedup',
  'tail',
  'waiting',
])('every point of %s has a unit, lies within its interval, and has the time that its tooltip states', async (lab) => {
  for (const { id, chart } of await chartsOf(await reconcluded(recordedRun(lab))))
    for (const { unit, value, low, high, description } of linesOf(chartEntries(chart))) {
      expect(unit, id).not.toBe('');
      if (low !== '' && value !== '') expect(Number(low), description).toBeLessThanOrEqual(Number(high));
      const [, digits, timeUnit] = /: ([\d.,]+) ([nµm]?s)\b/.exec(description) ?? [];
      if (unit !== 'ns' || digits === undefined) continue;
      const statedNs = Number(digits.replaceAll(',', '')) * NS_PER_UNIT[timeUnit];
      expect(statedNs / Number(value), description).toBeCloseTo(1, 1);
      // An interval without a unit is in that of its value.
      const [, end] = /\(([\d.,]+)–/.exec(description) ?? [];
      if (end !== undefined)
        expect(Number(end.replaceAll(',', '')) * NS_PER_UNIT[timeUnit], description).toBeLessThanOrEqual(statedNs);
    }
});

test('the percentiles have each line’s median', async () => {
  const record = await reconcluded(recordedRun('xeon/ringbuf-1'));
  const [{ chart }] = (await chartsOf(record)).filter(({ id }) => id.endsWith('-percentiles'));
  const medians = linesOf(chartEntries(chart)).filter(({ x }) => x === '50');
  expect(medians.map(({ row }) => row)).toEqual(chart.data.datasets.map(({ label }) => label));
});

test('a simulation says so on each line, and a user’s text stays text', async () => {
  const cells = locks.cells.map((cell) => ({ ...cell, simulated: true as const }));
  const [{ chart }] = await chartsOf({ ...locks, cells }, 'threads');
  const [entry] = chartEntries(chart);
  expect(linesOf([{ ...entry, row: '=mine' }])).toMatchObject([{ source: 'simulated', row: "'=mine" }]);
});

test('near and far each have their own value', () => {
  const [near, far] = [20, 90].map((estimate) => ({ estimate, trials: [estimate, estimate] }));
  const values = [{ name: 'tas', unit: 'ns', near, far, slowdown: 4.5, isClear: true }];
  const page = html`${renderNearAndFar({ sentence: '', values }, [70, 400], { title: 'Locks' })}`.text;
  for (const line of [
    ',tas,near,,time,20,,,ns,measured,',
    ',tas,far,,time,90,,,ns,',
    ',tas,when far,,slowdown,4.5,,,x,',
  ])
    expect(page).toContain(line);
  expect(page).toContain(',tas,&quot;far, trial&quot;,2,time,90,');
});
