/** Readers take a table's quantities and numbers from the result file, and not from its texts or bars. */

import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { concluded } from '../../src/lab/conclude/concluded.ts';
import { SLEEPS } from '../../src/lab/conclude/counts.ts';
import { medianOf } from '../../src/lab/conclude/quantities.ts';
import { findLab } from '../../src/lab/find.ts';
import { shownSummaries } from '../../src/report/charts/shown-summaries.ts';
import { scoreboardOf } from '../../src/report/scoreboard/scoreboard.ts';
import { readResult } from '../../src/results/format/read-result.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { barShares, shownTable } from '../../src/results/values/overview-table.ts';
import { atOneDistance } from '../../src/results/values/trials-at-distance.ts';
import { onMachines, rounded } from '../compare/lab-screens.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { invent, recordOf, subjects, withFigures } from '../labs/invented-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';

describe('a column of waits in a shaded table', async () => {
  const locks = await findLab('locks');
  const { count: _, ...workloads } = locks.overview!.tables.find(({ id }) => id === 'workloads')!;
  const quantity = medianOf('wait', 'ns', ({ figures }) => figures?.waitNs ?? Number.NaN);
  const columns = [
    { name: 'one thread', section: 'one-thread' },
    { name: 'tight loop', section: 'contended' },
    { name: 'wait', section: 'contended', quantity },
    { name: 'sleeps', section: 'contended', quantity: SLEEPS.quantity },
  ];
  const sections = locks.sections.filter(({ id }) => columns.some(({ section }) => section === id));
  const lab = { ...locks, name: 'with-waits', sections, overview: { tables: [{ ...workloads, columns }] } };
  // The fastest lock has the worst wait.
  const measured = recordOf(invent(lab, {}), ({ subject }) => ({ ns: subject.spec.name === 'adaptive' ? 10 : 100 }));
  const withWaits = withFigures(measured, ({ subject }) => ({ waitNs: subject === 'adaptive' ? 40_000 : 1000 }));
  const record = concluded(lab, { ...withWaits, lab: { ...measured.lab, name: lab.name } }, subjects);

  test('is stored with its quantity, numbers and intervals', () => {
    const [table] = readResult(JSON.stringify(record)).overview!.tables;
    expect(table.columns.map(({ quantity, better, isSpeed }) => [quantity, better, isSpeed])).toEqual([
      ['cost', 'lower', true],
      ['cost', 'lower', true],
      ['wait', 'lower', false],
      ['sleeps', null, false],
    ]);
    const [, time, wait] = table.rows.find(({ name }) => name === 'adaptive')!.figures;
    expect([time?.low, time?.estimate, time?.high, wait?.estimate]).toEqual([
      ...Array(3).fill(expect.closeTo(10, 1)),
      40_000,
    ]);
  });

  test('is shaded by its own values, and a count is not shaded', () => {
    const [{ rows }] = scoreboardOf(record, shownSummaries(record))!.tables;
    const shadesOf = (name: string) =>
      rows.map(({ scores }) => scores.find(({ strategy }) => strategy === name)?.shade);
    expect(shadesOf('adaptive')).toEqual([0, 0, 4, null]);
    expect(shadesOf('ticket')).toEqual([3, 3, 0, null]);
  });

  test('is kept by compare, although that cannot plan the lab', async () => {
    const { markdown, page } = await onMachines(record, record);
    expect(rounded(markdown())).toMatch(/adaptive.* 40 µs.* 40 µs/);
    expect(rounded(page())).toContain('40 µs');
  });
});

describe('a user’s scenario with two functions', () => {
  const text = 'export const a = { setup: () => 0, threads: [() => 1, () => 2] }, b = { ...a };';
  const rates: Record<string, number[]> = { a: [2, 8], b: [6, 4] };
  let record: LabResult;
  beforeEach(async () => {
    const planned = await plannedFor([join(temporaryFolder({ 'rows.js': text }), 'rows.js'), '--threads', '2']);
    record = concludedFrom(planned, (name) => (name in rates ? { ns: 1000, shares: rates[name] } : 1));
  });
  const valuesIn = async (run: LabResult) => {
    const { labs } = await onMachines(run, run);
    return labs[0].tables.map(({ rows }) => rows.map(({ values }) => rounded(values[0]!)));
  };
  const expected = [
    ['8.0 M/s', '4.0 M/s'],
    ['6.0 M/s', '2.0 M/s'],
  ];

  test('has its bars and its comparison from the numbers alone', async () => {
    const tables = record.overview!.tables.map((table) => ({
      ...table,
      rows: table.rows.map((row) => ({ ...row, size: 1, values: ['?'] })),
    }));
    expect(barShares(shownTable(record, tables[0]))).toEqual([1, expect.closeTo(0.5)]);
    expect(await valuesIn({ ...record, overview: { ...record.overview!, tables } })).toEqual(expected);
  });

  test('gets its numbers back if an older version stored it', async () => {
    const old = readResult(
      JSON.stringify(record, (key, value) =>
        key === 'columns' || (key === 'figures' && value[0]?.functionIndex >= 0) ? undefined : value,
      ),
    );
    expect(old.overview!.tables[1].rows[0].figures).toMatchObject([
      { quantity: 'rate', estimate: expect.closeTo(6, 1), low: null },
    ]);
    expect(await valuesIn(atOneDistance(old))).toEqual(expected);
  });
});
