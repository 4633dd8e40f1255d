import { expect, test } from 'vitest';
import { compareVersions } from '../../src/compare/versions/compare-versions.ts';
import { gateOf } from '../../src/compare/versions/gate.ts';
import { reconcluded } from '../../src/lab/conclude/reconclude.ts';
import { shownWarnings } from '../../src/report/page/warnings.ts';
import { whyBelowLimit, withLimitsChecked } from '../../src/results/caveats/limits.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { figuresOf } from '../../src/results/text/finding-text.ts';
import { failureOf } from '../../src/results/values/value.ts';
import { createRandom } from '../../src/stats/random.ts';
import { series, sideOf } from '../compare/series.ts';
import { recordedRun } from './recorded-runs.ts';
import { type CellPlan, sampleCell, sampleRecord } from './sample.ts';

const sample = sampleRecord();

/** Two threads on two CPUs, at 1 µs per operation. */
function cellOf(limits: NonNullable<Cell['limits']>, plan: Partial<CellPlan> = {}): Cell {
  const usual = { scenario: 's', subject: 'a', backend: 'js', value: 1e6, noise: 0 } as const;
  return { ...sampleCell({ ...usual, ...plan }, createRandom(1)), limits };
}

const exceeded = (cell: Cell) => [whyBelowLimit(cell, sample) ?? []].flat();

test('two CPUs finish at most twice the work', () => {
  expect(exceeded(cellOf({ workNs: 2000 }))).toEqual([]);
  expect(exceeded(cellOf({ workNs: 2600 }))[0]).toBe(
    'an operation took 1.00 µs, less than its 2.60 µs of work divided by 2 CPUs',
  );
});

test('an operation is no shorter than its serial part', () => {
  expect(exceeded(cellOf({ serialNs: 1000 }))).toEqual([]);
  expect(exceeded(cellOf({ serialNs: 1200 }))).toEqual([
    'an operation took 1.00 µs, less than its serial part of 1.20 µs',
  ]);
});

test('calibrated work needs its CPU time, unless other threads do it', () => {
  expect(exceeded(cellOf({ workNs: 1000 }, { busy: 0.1 }))).toEqual([
    'an operation used 200 ns of CPU time, less than its 1.00 µs of work',
  ]);
  expect(exceeded(cellOf({ workNs: 1000, hasOtherThreads: true }, { busy: 0.1 }))).toEqual([]);
});

test('a single trial with a share above 100 % breaks the case', () => {
  const cell = cellOf({ shares: ['lost'] });
  const losing = (share: number) => ({
    ...cell,
    trials: cell.trials.map((trial, at) => ({ ...trial, figures: { lost: trial.ops * (at === 3 ? share : 0.5) } })),
  });
  expect(failureOf(withLimitsChecked({ ...sample, cells: [losing(1)] }).cells[0])).toBeNull();
  const [broken] = withLimitsChecked({ ...sample, cells: [losing(1.01)] }).cells;
  expect(failureOf(broken)).toBe('“lost” counted 101 % of the operations');
});

/** Gives one case a limit that its time is below. */
function withImpossible(record: LabResult, id: string): LabResult {
  const cells = record.cells.map((cell) => (cell.id === id ? { ...cell, limits: { serialNs: 1e9 } } : cell));
  return withLimitsChecked({ ...record, cells });
}

function citedCases({ overview }: LabResult): string[] {
  return overview.findings.flatMap(figuresOf).flatMap(({ cells }) => cells);
}

test('a time below its limit gets a warning and supports no conclusion, but its case is not broken', async () => {
  const usual = await reconcluded(recordedRun('xeon/locks'));
  const [id] = citedCases(usual);
  const doubted = await reconcluded(withImpossible(usual, id));
  expect(doubted.cells.flatMap((cell) => failureOf(cell) ?? [])).toEqual([]);
  expect(shownWarnings(doubted).at(-1)).toMatchObject({ code: 'analysis/below-limit', evidence: { cells: [id] } });
  expect(citedCases(doubted)).not.toEqual([]);
  expect(citedCases(doubted)).not.toContain(id);
});

test('a baseline below its limit makes the gate inconclusive, and is no regression', () => {
  const after = series({ name: 'after', runs: 6, isIntact: true });
  const [{ id }] = after.runs[0].record.cells;
  const before = series({ name: 'before', runs: 6, isIntact: true, factor: (cell) => (cell.id === id ? 0.5 : 1) });
  const sides = [sideOf(before.runs.map(({ record }) => withImpossible(record, id))), after];
  const gate = gateOf(sides, compareVersions(sides), []);
  expect(gate).toMatchObject({ outcome: 'undecided', findings: [{ items: [`${id}: below limit`] }] });
});
