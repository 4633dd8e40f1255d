/** Comparisons of the lab of a user's message. */
import { expect, test } from 'vitest';
import { mainCsv } from '../../src/compare/files/main-csv.ts';
import { mainTable } from '../../src/compare/files/main-table.ts';
import { readNamed } from '../../src/compare/shared/runs/read-sides.ts';
import { costRows } from '../../src/compare/shared/words.ts';
import { PROJECT } from '../../src/io/paths.mjs';
import type { LabResult } from '../../src/results/format/schema.ts';
import { onMachines, shownComparison } from './lab-screens.ts';
import { sideOf } from './series.ts';

const [{ record: RUN }] = readNamed(`${PROJECT}/reports/gallery/zen3-kvm-2c/examples/message.json.gz`, 'message');
const [TABLE] = RUN.overview.tables;
const TEXTS = TABLE.rows.map(({ values }) => values.map((text) => (text === '–' ? null : text)));

function withTable(changes: Partial<typeof TABLE>): LabResult {
  return { ...RUN, overview: { ...RUN.overview, tables: [{ ...TABLE, ...changes }] } };
}

function scaled(factor: number): LabResult {
  const rows = TABLE.rows.map((row) => ({
    ...row,
    figures: row.figures.map((value) => value && { ...value, estimate: factor * value.estimate }),
  }));
  return withTable({ rows });
}

test.for([
  ['two machines', () => onMachines(RUN, RUN)],
  ['two versions', () => shownComparison(['a', 'b'].map((runId) => sideOf([{ ...RUN, runId }])))],
  ['two files', () => onMachines(RUN, withTable({ title: 'b.js', onScreen: { title: 'b.js', notes: [] } }))],
] as const)('%s open with every row and value of each run’s table, and no speedup', async ([, compare]) => {
  const { tables, screen } = await compare();
  expect(tables[0].rows.map(({ values }) => values)).toEqual([...TEXTS, ...TEXTS]);
  expect(new Set(tables[0].rows.map(({ name }) => name)).size).toBe(TEXTS.length);
  expect(screen().join(' ')).not.toMatch(/speedup|as fast/);
});

test('the CSV file and the cases have the values of the run’s table', async () => {
  const { answer, comparison } = await onMachines(RUN, RUN);
  const csv = [...mainCsv(mainTable(answer), answer)].join('');
  const values = TABLE.rows.flatMap(({ figures }) => figures.flatMap((value) => value ?? []));
  expect(values.filter(({ estimate }) => !csv.includes(`,${estimate},`))).toEqual([]);
  const p99s = values.filter(({ quantity }) => quantity === 'p99').map(({ estimate }) => estimate);
  expect(p99s).toEqual(expect.arrayContaining(costRows(comparison).flatMap(({ sides }) => sides[0]?.p99Ns ?? [])));
});

test('several runs of a machine have the geometric mean of their tables', async () => {
  const { tables } = await onMachines([scaled(1), scaled(4)], RUN);
  const ratios = tables[0].rows[0].figures.map((value, at) => value!.estimate / TABLE.rows[0].figures[at]!.estimate);
  expect(ratios).toEqual(ratios.map(() => expect.closeTo(2)));
});
