/** What a run tells its progress display. */
import { expect, test } from 'vitest';
import { Findings } from '../../src/lab/conclude/findings.ts';
import { overviewTables } from '../../src/lab/conclude/overview-tables.ts';
import { findLab, findLabs } from '../../src/lab/find.ts';
import { groupWords } from '../../src/lab/measure/group-words.ts';
import { ProvisionalTable } from '../../src/lab/measure/provisional-table.ts';
import type { CellRun, RunProgress } from '../../src/lab/measure/run.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { OverviewTable } from '../../src/results/format/schema.ts';
import { shownTable } from '../../src/results/values/overview-table.ts';
import { invent, recordOf, subjects } from '../labs/invented-runs.ts';
import { scriptedRun } from '../labs/scripted-machine.ts';

const MACHINE = { coresPerL3: 2 };
const counters = await findLab('counters');

test.for([...(await findLabs())])('%s: the provisional table has the cases of the final one', ([, lab]) => {
  const invented = invent(lab, MACHINE, 'quick');
  const record = recordOf(invented, ({ id }) => ({ ns: 100 + id.length }));
  const runs = invented.plan.cells.map((cell) => ({ cell, trials: [{}], error: null }) as CellRun);
  const provisional = new ProvisionalTable(invented.plan, subjects, (own) => ({
    ...record,
    cells: record.cells.filter(({ id }) => own.some(({ cell }) => cell.id === id)),
  }));
  const [final] = overviewTables(lab.overview, new Findings(record, subjects));
  expect(provisional.update(runs)?.rows).toEqual(shownTable(record, final).rows);
  expect(provisional.update(runs)).toBeUndefined();
});

async function watchedRun(lab: LabSpec) {
  const shown: { table: OverviewTable; block: number }[] = [];
  let block = 0;
  const progress: RunProgress = {
    visit() {},
    trial(_cell, trial) {
      block = trial.block;
    },
    table: (table) => void shown.push({ table, block }),
  };
  return { shown, record: await scriptedRun(lab, {}, { progress }) };
}

test('the first table comes from the first block and lacks no row, and the next block updates it', async () => {
  const { shown, record } = await watchedRun(counters);
  const casesOf = (table?: OverviewTable) => table?.rows.flatMap(({ cells }) => cells).sort();
  expect(shown.slice(0, 2).map(({ block }) => block)).toEqual([0, 1]);
  expect(casesOf(shown[0].table)).toEqual(casesOf(record.overview?.tables[0]));
});

test('a table that throws costs no trial', async () => {
  const rows = (): never => {
    throw new Error('A bug.');
  };
  const { shown, record } = await watchedRun({ ...counters, overview: { tables: [{ name: 'Broken', rows }] } });
  expect(shown).toEqual([]);
  expect(record.complete).toBe(true);
});

test('a case, and cases that take turns, are named in words', () => {
  const [section] = invent(counters, MACHINE).plan.sections;
  const { title } = section.spec;
  const cells = section.cells.filter(({ subject, backend }) => subject.spec.name === 'fetch-add' && backend === 'wasm');
  const contended = cells.filter(({ threads }) => threads === 2);
  expect(groupWords([section], contended, false)).toBe(`${title}: fetch-add, 2 threads, in WebAssembly`);
  expect(groupWords([section], cells, false)).toBe(`${title}: ${cells.length} cases take turns (fetch-add)`);
});
