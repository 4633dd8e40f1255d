/** The headline, the tables, the slide and the CSV file of a comparison agree with each other. */

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { writeAnswer } from '../../src/cli/results/compare-files.ts';
import { answerFor, reconcludedSide } from '../../src/compare/answer.ts';
import { mainCsv } from '../../src/compare/files/main-csv.ts';
import { mainSlide } from '../../src/compare/files/main-slide.ts';
import { mainTable } from '../../src/compare/files/main-table.ts';
import { readSides, type Side } from '../../src/compare/shared/runs/read-sides.ts';
import type { Answer } from '../../src/compare/shown-answer.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { concludedFrom, plannedFor } from '../lab/invented-experiments.ts';
import { recordedPath } from '../results/recorded-runs.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import { onMachines, shownComparison } from './lab-screens.ts';
import { series } from './series.ts';

const rings = await plannedFor(['ringbuf']);
const locks = await plannedFor(['locks'], { coresPerL3: 2 }, ['--pin', 'cores']);
const ringRun = (usualNs: number, ns: Record<string, number> = {}) =>
  concludedFrom(rings, (name) => ns[name] ?? usualNs);
const slideOf = (answer: Answer) => mainSlide(mainTable(answer), answer)!;

function withOtherCode(run: LabResult, subject: string) {
  const changed = (cell: Cell) => ({ ...cell, subjectCodeHash: 'other', usedCode: undefined });
  return { ...run, cells: run.cells.map((cell) => (cell.subject === subject ? changed(cell) : cell)) };
}

test('the slide of five machines keeps the fastest lock, which is late in the table, and marks it', async () => {
  const runs = [1, 2, 3, 4, 5].map((factor) =>
    concludedFrom(locks, (name) => factor * (name === 'adaptive' ? 10 : 100)),
  );
  const { answer, table } = await onMachines(...runs);
  const { rows } = slideOf(answer).table;
  expect(rows.length).toBeLessThan(table!.rows.length);
  const marked = rows.filter(({ styles }) => styles!.some(({ isFramed }) => isFramed));
  expect(new Set(marked.map(({ name }) => name))).toEqual(new Set(['adaptive']));
});

test('the slide of five machines keeps the exception that its headline names', async () => {
  const others = [60, 70, 80].map((ns) => ringRun(ns));
  const { table } = await onMachines(ringRun(100), ringRun(25));
  const last = table!.rows.at(-1)!.label;
  const exception = ringRun(10, { [table!.rows.at(-1)!.runs[0][0].cell.subject]: 400 });
  const slide = slideOf((await onMachines(ringRun(100), exception, ...others)).answer);
  expect(slide.headline).toContain(last);
  expect(slide.table.rows.map(({ name }) => name)).toContain(last);
});

describe('the slide of five machines, one of which is larger and has only a quick run', async () => {
  const inGallery = ['epyc-kvm-2c/locks.json', 'xeon-kvm-2c/locks.json.gz', 'laptop.simulated/suite.json.gz'];
  const paths = [
    ...['epyc/locks', 'xeon/locks'].map(recordedPath),
    ...inGallery.map((path) => join(import.meta.dirname, '../../reports/gallery', path)),
  ];
  const { sides } = await readSides(paths.map((path) => [path, path] as const));
  const ofLocks = sides.map((side) => ({
    ...side,
    runs: side.runs.flatMap((run) => (run.record.lab.name === 'locks' ? { ...run, path: run.record.runId } : [])),
  }));
  const { answer, cited } = await shownComparison(await Promise.all(ofLocks.map(reconcludedSide)));
  const { table, notes } = slideOf(answer);

  test('has at most 27 bars in a panel', () => {
    expect(5 * new Set(table.rows.map(({ name }) => name)).size).toBeLessThanOrEqual(27);
  });

  test('has the row with which its headline begins', () => {
    expect(table.rows).toContainEqual(expect.objectContaining({ label: cited[0].label, group: cited[0].group }));
  });

  test('has one bold value for a machine in a panel', () => {
    const bold = table.rows.flatMap(({ group, styles }) =>
      styles!.flatMap(({ isFramed }, side) => (isFramed ? `${side} ${group}` : [])),
    );
    expect(bold.length).toBeGreaterThan(5);
    expect(bold).toEqual([...new Set(bold)]);
    expect(notes[0]).not.toContain('guarantee less');
  });
});

test('the headline says which rings it counts', async () => {
  const faster = ringRun(25);
  const lacking = { ...faster, cells: faster.cells.filter(({ subject }) => subject !== 'mpmc-mutex') };
  const leadWith = async (run: LabResult) => (await onMachines(ringRun(100), run)).paragraphs[0];
  expect(await leadWith(faster)).toMatch(/with all \d+ rings\.$/);
  expect(await leadWith(lacking)).toMatch(/with all \d+ rings that both ran\.$/);
  expect(await leadWith(withOtherCode(faster, 'mpmc-mutex'))).toMatch(/rings that both ran with the same code\.$/);
});

test('the headline does not blame two machines for the different code of a third', async () => {
  const { paragraphs } = await onMachines(ringRun(100), ringRun(25), withOtherCode(ringRun(90), 'mpmc-mutex'));
  expect(paragraphs[0]).toMatch(/^m1 .* as fast as m0 with all 7 rings that have the same code on all machines\./);
});

test('a changed benchmark loop is marked on the slide and in the CSV file of two versions', async () => {
  const withLoop = (side: Side, scenarioCodeHash: string) => ({
    ...side,
    runs: side.runs.map((run) => {
      const cells = run.record.cells.map((cell) => ({
        ...cell,
        subjectCodeHash: 'a',
        scenarioCodeHash,
        usedCode: undefined,
      }));
      return { ...run, record: { ...run.record, cells } };
    }),
  });
  const answer = await answerFor(['old', 'newer'].map((name) => withLoop(series({ name, runs: 1 }), name)));
  const { table, notes } = slideOf(answer);
  expect(table.rows[0].name).toMatch(/\*$/);
  expect(notes[0]).toContain('different benchmark loops');
  expect([...mainCsv(mainTable(answer), answer)][1]).toMatch(/,loop,measured,\n$/);
});

test('all tables refer to one machine, although each machine is the slower one somewhere', async () => {
  const { table } = await onMachines(ringRun(100), ringRun(25));
  const inFirstTable = new Set(table!.rows.map(({ runs }) => runs[0][0].cell.id));
  const mixed = concludedFrom(rings, (_, { id }) => (inFirstTable.has(id) ? 25 : 400));
  const { labs, comparison, page } = await onMachines(ringRun(100), mixed);
  expect(labs[0].tables.length).toBeGreaterThan(1);
  expect(new Set(labs[0].tables.map(({ reference }) => reference))).toEqual(new Set([0]));
  expect(comparison.relativeTo).toBe('A');
  expect(new Set(page().match(/over m\d/g))).toEqual(new Set(['over m0']));
});

test('a short name with a space is not broken in a head, and the CSV file has a byte-order mark', async () => {
  const { answer } = await onMachines(ringRun(100), ringRun(25), ringRun(50));
  const named = await shownComparison(answer.sides.map((side, at) => ({ ...side, givenName: `Zen ${at + 3}` })));
  for (let columns = 40; columns <= 100; columns += 4)
    expect(named.tableLines(columns).filter((line) => /Zen {2}|Zen [^\d]| {2}Zen$/.test(line))).toEqual([]);
  const folder = temporaryFolder();
  writeAnswer({ columns: 80, colour: false, line() {} }, folder, named.answer);
  expect(readFileSync(join(folder, 'comparison.csv'), 'utf8')).toMatch(/^\ufefftable,/);
});
