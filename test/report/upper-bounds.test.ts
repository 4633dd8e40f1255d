/** An upper bound is never shown as if it were a value. */
import { expect, test } from 'vitest';
import type { Html } from '../../src/io/html/html.ts';
import { csvAttribute, tableEntries } from '../../src/report/page/table-csv.ts';
import { scoreboardOf } from '../../src/report/scoreboard/scoreboard.ts';
import { barShares } from '../../src/results/values/overview-table.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { inventedScreen } from '../labs/invented-screens.ts';

const ADDED_NS: Record<string, number> = { central: 500, dissemination: 4900, parking: 6000 };
const { record, tables } = inventedScreen('barriers', { shape: {} }, (name, { params, threads, scenario }) => {
  const workNs = params.workNs * (scenario.spec.name === 'uneven' ? 4 / 3 : threads / 2);
  return workNs + (ADDED_NS[name] ?? 30_000);
});
const [table] = tables;
const LONG_PHASES = 2;

test('a bound has no shade, and other values are shaded only if the bounds prove them slower', () => {
  const { rows } = scoreboardOf(record, summarize(record))!.tables[0];
  const bounded = rows.filter(({ figures }) => figures.some((value) => value?.isUpperBound));
  const scores = bounded.flatMap((row) => row.scores);
  expect(new Set(scores.filter(({ value }) => value?.isUpperBound).map(({ shade }) => shade))).toEqual(new Set([null]));
  expect(scores.map(({ standing }) => standing)).not.toContain('best');
  expect(rows[LONG_PHASES].scores.find(({ text }) => text === '30 µs')).toMatchObject({ shade: 3, isMinRatio: true });
});

test('no worst slowdown is stated against a bound', () => {
  expect(scoreboardOf(record, summarize(record))!.worst).toBeUndefined();
});

test('a bound has no bar', () => {
  const rows = table.rows.map((row) => ({ ...row, isUnranked: undefined }));
  const shares = barShares({ ...table, rows, bars: 'linear', barColumn: LONG_PHASES });
  expect(shares.map((share) => share === 0)).toEqual(rows.map(({ values }) => values[LONG_PHASES].startsWith('<')));
  expect(shares).toContain(0);
});

test('the CSV gives a bound as the high end, without a value', () => {
  expect((csvAttribute(tableEntries(table)) as Html).text).toContain(
    `central,${table.heads[LONG_PHASES]},,added-time,,,5000,ns`,
  );
});
