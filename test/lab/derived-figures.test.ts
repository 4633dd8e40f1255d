/** The numbers that tables derive from trials, for two locks that take 100 and 400 ns. */
import { expect, test } from 'vitest';
import { RETRIES, SLEEPS } from '../../src/lab/conclude/counts.ts';
import { Findings } from '../../src/lab/conclude/findings.ts';
import type { TableSpec } from '../../src/lab/conclude/overview.ts';
import { overviewTables } from '../../src/lab/conclude/overview-tables.ts';
import { COST, FAIRNESS, LEAST_SERVED, RATE, unpaired } from '../../src/lab/conclude/quantities.ts';
import { FirstMention } from '../../src/report/page/first-mention.ts';
import { measurementsTable } from '../../src/report/page/measurements.ts';
import { renderTable } from '../../src/report/terminal/table.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { typicalCpuNs } from '../../src/results/values/cpu-per-operation.ts';
import { barShares, shownTable } from '../../src/results/values/overview-table.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { workShares } from '../../src/results/values/work-shares.ts';
import { subjects } from '../labs/invented-runs.ts';
import { experiment } from './invented-experiments.ts';

/** This cancels the drift of invented trials. */
const noise = (block: number): number => 1 / (1 + block / 1000);
const run = await experiment(
  'locks --subjects tas,mcs --param insideNs=1 --threads 2 --backend js'.split(' '),
  (name) =>
    name === 'tas' ? { ns: 100, noise, shares: [0.8, 0.2], busy: (rank) => [0.9, 0.3][rank] } : { ns: 400, noise },
);

/** Each thread sleeps once per 4 µs, and fails three times for each of its operations. */
function withEvents(cell: Cell): Cell {
  const trials = cell.trials.map((trial) => ({
    ...trial,
    perThread: trial.perThread.map((thread) => ({
      ...thread,
      voluntarySwitches: trial.durationNs / 4000,
      failedTries: 3 * thread.ops,
    })),
  }));
  return { ...cell, trials };
}

const [tas, mcs] = ['tas', 'mcs'].map((name) => withEvents(run.cells.find(({ subject }) => subject === name)!));
const section = { ...run.sections[0], cells: [tas.id, mcs.id], baseline: mcs.id };
const record: LabResult = { ...run, cells: [tas, mcs], sections: [section] };

function tableOf(spec: Partial<TableSpec>) {
  const [table] = overviewTables(
    { tables: [{ name: 'Locks', section: section.id, ...spec }] },
    new Findings(record, subjects),
  );
  return shownTable(record, table);
}

test.for<[string, Partial<TableSpec>, string[]]>([
  ['time', {}, ['100 ns', '400 ns']],
  ['rate', { quantity: RATE }, ['10 M/s', '2.5 M/s']],
  ['speedup', { than: { subject: 'mcs' } }, ['4.0x', '1.0x']],
  ['relative time', { than: { subject: 'mcs' }, quantity: COST }, ['0.25x', '1.0x']],
  ['Jain’s index', { quantity: FAIRNESS }, ['0.735', '1.000']],
  ['smallest share', { quantity: LEAST_SERVED }, ['40 %', '100 %']],
  ['sleeps per operation', { count: SLEEPS }, ['0.050', '0.20']],
  ['retries per operation', { count: RETRIES }, ['3.0', '3.0']],
])('the screen’s %s', ([, spec, expected]) => {
  expect(tableOf(spec).rows.map(({ values }) => values.at(-1))).toEqual(expected);
});

test.for<[string, Partial<TableSpec>, number[]]>([
  ['time', {}, [0.25, 1]],
  ['rate', { quantity: RATE }, [1, 0.25]],
  ['speedup', { than: { subject: 'mcs' } }, [1, 0.25]],
  ['relative time', { than: { subject: 'mcs' }, quantity: COST }, [0.25, 1]],
  ['time on a logarithmic scale', { bars: 'log' }, [Math.log(2) / Math.log(5), 1]],
])('a bar shows the printed %s, also in older files, while the size stays a speed', ([, spec, lengths]) => {
  const table = tableOf(spec);
  const expected = lengths.map((length) => expect.closeTo(length));
  expect(barShares(table)).toEqual(expected);
  expect(barShares({ ...table, barQuantity: undefined })).toEqual(expected);
  expect(table.rows[0].size / table.rows[1].size).toBeCloseTo(4);
});

test('a column that mixes times and rates has no bars', () => {
  expect(barShares(tableOf({ rows: [{ subject: 'tas', quantity: RATE }, { subject: 'mcs' }] }))).toEqual([]);
});

test('a section’s tables have the time, the rate and the speedup, in the terminal and on the page', () => {
  const [summary] = summarize(record);
  const numbersOfTas = (text: string) =>
    /\btas\b.*/
      .exec(text)?.[0]
      .match(/\d[\d.]*/g)
      ?.map(Number);
  expect(numbersOfTas(renderTable(summary, { columns: 120, colour: false }))).toEqual([100, 4, 10]);
  const page = measurementsTable(summary, record, new FirstMention([])).text.replaceAll(/<.*?>/g, ' ');
  const trials = Array(6).fill(10);
  expect(numbersOfTas(page)).toEqual([10, 10, 10, 100, 4, 4, 4, ...trials]);
});

test('CPU time is summed over the threads, and divided among them', () => {
  expect(typicalCpuNs(tas)).toBeCloseTo(120);
  expect(workShares(tas)).toEqual([0.75, 0.25]);
});

test('the quotient of two unpaired values takes opposite ends of their intervals', () => {
  const quotient = unpaired({ estimate: 12, low: 8, high: 20 }, { estimate: 3, low: 2, high: 4 });
  expect(quotient).toEqual({ estimate: 4, low: 2, high: 10 });
});
