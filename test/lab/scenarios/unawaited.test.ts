/** A row that was not awaited is ranked only against others of its kind. The trials are invented. */
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import exportCommand from '../../../src/cli/results/export.ts';
import { answerFor } from '../../../src/compare/answer.ts';
import { changeOf, trendOf } from '../../../src/compare/ci/trend.ts';
import { Collection } from '../../../src/compare/collect/collection.ts';
import { tablesOf } from '../../../src/compare/collect/table.ts';
import { gateOf } from '../../../src/compare/compare.ts';
import { withFunctionCases } from '../../../src/compare/function-cases.ts';
import type { Side } from '../../../src/compare/read-sides.ts';
import { concluded } from '../../../src/lab/conclude/concluded.ts';
import { mergeRuns } from '../../../src/lab/conclude/merge-runs.ts';
import type { PlannedLab } from '../../../src/lab/measure/measure.ts';
import { isRankable } from '../../../src/results/caveats/ranking-rule.ts';
import { readResult } from '../../../src/results/format/read-result.ts';
import { type Cell, type LabResult, SCHEMA_VERSION } from '../../../src/results/format/schema.ts';
import { figuresOf } from '../../../src/results/text/finding-text.ts';
import { ratioTo } from '../../../src/results/values/compare-cells.ts';
import { streamsOf } from '../../cli/in-process.ts';
import { temporaryFolder } from '../../temporary-folder.ts';
import { concludedFrom, plannedFor } from '../invented-experiments.ts';

const ROWS = `const row = () => ({ params: { bytes: [1] }, setup: () => 0, threads: [() => 1] });
  export const a = row(), b = row(), c = row(), d = row();`;

function plan(subjects: string, ...flags: string[]): Promise<PlannedLab> {
  const file = join(temporaryFolder({ 'rows.js': ROWS }), 'rows.js');
  return plannedFor([file, '--threads', '1', '--subjects', subjects, ...flags]);
}

/** Most tests share this plan, because planning starts several workers. */
let two: PlannedLab;
beforeEach(async () => {
  two ??= await plan('a,b');
});

function run(planned: PlannedLab, times: Record<string, number>, ...unawaited: string[]): LabResult {
  const record = concludedFrom(planned, (name) => times[name] ?? 1);
  const cells = record.cells.map(
    (cell): Cell => (unawaited.includes(cell.subject) ? { ...cell, unawaited: true } : cell),
  );
  const subjects = planned.request.registry.subjects.map(({ spec }) => spec);
  return concluded(planned.lab, { ...record, schemaVersion: SCHEMA_VERSION, cells }, subjects);
}

/** Returns each ratio of two rows that a run states. */
function ratiosIn({ overview, cells }: LabResult): string[] {
  const figures = overview.findings.flatMap(figuresOf);
  const ratios = figures.flatMap(({ cells: ids, estimate }) => {
    const rows = [...new Set(ids.map((id) => cells.find((cell) => cell.id === id)?.subject))];
    return rows.length > 1 ? `${rows.join('/')} ${Math.round(estimate)}` : [];
  });
  return [...new Set(ratios)];
}

const tableIn = ({ overview }: LabResult) =>
  overview?.tables[0].rows.map(({ name, detail, size }) => [name, detail, size > 0]);

describe('in a lab', () => {
  test('it keeps its value, but has no ratio to an awaited row', () => {
    const record = run(two, { a: 1000, b: 100 }, 'b');
    expect([ratiosIn(record), record.overview.choice]).toEqual([[], undefined]);
    expect(tableIn(record)).toEqual([
      ['a', undefined, true],
      ['b', 'not awaited', false],
    ]);
    expect(record.overview?.tables[0].rows[1].values).toEqual(['10 M/s']);
    expect(record.headline).toContain('b was not awaited');
    expect(ratioTo(record.cells[0], record.cells[1], {})).toBeNull();
  });

  test('two such rows are compared with each other', () => {
    const record = run(two, { a: 300, b: 100 }, 'a', 'b');
    expect(ratiosIn(record)).toEqual(['b/a 3']);
    expect(tableIn(record)?.[0]).toEqual(['b', 'not awaited', true]);
  });

  test('the awaited rows have the headline', async () => {
    const four = await plan('a,b,c,d');
    expect(ratiosIn(run(four, { a: 2000, b: 1000, c: 300, d: 100 }, 'c', 'd'))).toEqual(['b/a 2', 'd/c 3']);
  });

  test('it wins no sweep', async () => {
    const swept = await plan('a,b,c', '--param', 'bytes=1,2');
    expect(ratiosIn(run(swept, { a: 2000, b: 1000, c: 100 }, 'c'))).toEqual(['b/a 2']);
    const record = run(swept, { a: 2000, b: 300, c: 100 }, 'b', 'c');
    expect([ratiosIn(record), record.overview.choice]).toEqual([[], undefined]);
  });

  test('a series that awaited it only in some runs does not rank it', () => {
    const series = mergeRuns([run(two, { a: 1000, b: 1000 }), run(two, { a: 1000, b: 100 }, 'b')]);
    expect(series.cells.slice(0, 2).map((cell) => isRankable(cell, series))).toEqual([true, false]);
  });

  test('a file of 0.15.0 names it in a warning', () => {
    const warning = { code: 'scenario/unawaited-thenable', severity: 'warn', message: '', cure: '' };
    const stored = { ...run(two, { a: 1000, b: 100 }), warnings: [{ ...warning, evidence: { subjects: ['b'] } }] };
    const { cells } = readResult(JSON.stringify(stored));
    expect(cells.filter(({ unawaited }) => unawaited).map(({ subject }) => subject)).toEqual(['b']);
  });
});

describe('in a comparison', () => {
  const sidesOf = (...records: LabResult[]): Side[] =>
    records.map((record, at) => ({
      from: `side ${at}`,
      runs: [{ path: `${at}`, sha256: '', record: { ...record, runId: `run ${at}`, seriesId: `series ${at}` } }],
    }));
  const onOwnMachine = (record: LabResult, id: string): LabResult => ({
    ...record,
    machine: { ...record.machine, id, label: id, profile: id },
  });
  const correct = (): LabResult => run(two, { a: 1000, b: 1000 });
  const withTypo = (ns: number = 100): LabResult => run(two, { a: 1000, b: ns }, 'b');

  async function compared(...records: LabResult[]) {
    const { sides, comparison } = await answerFor(sidesOf(...records), { isSameMachine: true, reference: 'a' });
    const rows = comparison.tables.flatMap(({ quantity, rows }) => rows.map((row) => ({ ...row, quantity })));
    const reasons = gateOf(sides, comparison, []).findings.map(({ reason }) => reason);
    const stopsGate = reasons.some((reason) => reason.includes('awaited'));
    return { ...comparison, rowsOfB: rows.filter(({ subject }) => subject === 'b'), stopsGate };
  }

  test('it has no ratio to its awaited run, and does not pass the gate', async () => {
    for (const records of [
      [correct(), withTypo()],
      [withTypo(), correct()],
    ]) {
      const { rowsOfB, means, warnings, stopsGate } = await compared(...records);
      expect(rowsOfB.map(({ quantity, against }) => [quantity, against])).toEqual([['cost', []]]);
      expect(rowsOfB[0].sides.find((side) => side?.unawaited)?.figure?.estimate).toBeCloseTo(100, -1);
      expect([means.cases, stopsGate]).toEqual([1, true]);
      expect(warnings.join()).toContain('not awaited');
    }
  });

  test.for([
    ['another such run', () => withTypo(200)],
    ['a run of 0.13.0, which awaited no thenable', () => ({ ...run(two, { a: 1000, b: 200 }), schemaVersion: '1.11' })],
  ] as const)('it is compared with %s', async ([, baseline]) => {
    const { rowsOfB, stopsGate } = await compared(baseline(), withTypo());
    expect(rowsOfB.map(({ quantity }) => quantity)).toEqual(['cost']);
    expect(rowsOfB[0].against[0].ratio.estimate).toBeCloseTo(2, 1);
    expect(stopsGate).toBe(false);
  });

  test('it is no machine’s best strategy', async () => {
    const { comparison } = await answerFor(sidesOf(onOwnMachine(withTypo(), 'x'), onOwnMachine(withTypo(), 'y')));
    const winners = comparison.bestStrategies?.flatMap(({ sides }) => sides.map((side) => side?.best));
    expect(comparison.isSameMachine).toBe(false);
    expect(winners).not.toContain('b');
  });

  test('a collection lists it in a table of its own', () => {
    const collection = new Collection();
    for (const [at, record] of [correct(), withTypo()].entries())
      collection.add(
        { ...onOwnMachine(record, `machine ${at}`), runId: `run ${at}` },
        { path: `${at}`, file: `${at}`, student: null },
      );
    const tables = tablesOf(collection).map(({ lines }) => lines.map(({ median }) => Math.round(median / 1e6)));
    expect(tables).toEqual([[1, 1], [10]]);
  });

  test('an export warns of it', async () => {
    const folder = temporaryFolder({ 'run.json': JSON.stringify(run(two, { a: 1000, b: 10 }, 'b')) });
    const { stderr } = await streamsOf(exportCommand, folder, '--format', 'bencher');
    expect(stderr).toMatch(/^\S*\/b\/\S* was not awaited[^\n]*\n$/);
  });

  test('a trend shows no gain from it', () => {
    const runs = sidesOf(correct(), withTypo()).flatMap((side) => side.runs);
    const { labs } = trendOf(withFunctionCases([{ from: '', runs }]));
    expect(changeOf(labs[0].points)).toMatchObject({ cases: 1, ratio: expect.closeTo(1, 1) });
  });
});
