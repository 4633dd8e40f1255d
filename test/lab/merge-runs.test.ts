import { expect, test } from 'vitest';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { sampleRecord } from '../results/sample.ts';

const sample = sampleRecord();
/** One section is enough: every cell costs a bootstrap. Its cells have latencies. */
const sections = sample.sections.slice(-1);
const record: LabResult = {
  ...sample,
  sections,
  cells: sample.cells.filter(({ id }) => sections[0].cells.includes(id)),
};

/** Runs of the sample's cells, all trials of a run slower or faster by one factor. */
const runs = [1, 1.1, 0.9, 1.05, 0.95, 1.2].map((speed) => ({
  ...record,
  cells: record.cells.map((cell) => ({
    ...cell,
    trials: cell.trials.map((trial) => ({ ...trial, ops: trial.ops * speed })),
  })),
}));

const widthOf = (of: LabResult) => {
  const [{ rows }] = summarize(of);
  const row = rows.find(({ low }) => low !== null);
  return row === undefined ? null : Math.log((row.high ?? 0) / (row.low ?? 0));
};

test('intervals over a series are as wide as its runs are apart, and need two of them', () => {
  expect(widthOf(mergeRuns(runs))).toBeGreaterThan(2 * (widthOf(record) ?? 0));
  expect(widthOf(mergeRuns(runs.slice(0, 2)))).not.toBeNull();
  expect(widthOf(mergeRuns([record]))).toBeCloseTo(widthOf(record) ?? 0);
});

test('the error of one run and the broken invariant of another are those of the series; percentiles cover all runs', () => {
  const at = record.cells.findIndex(({ latency }) => latency !== undefined);
  const change = (run: number, changed: object) => ({
    ...runs[run],
    cells: runs[run].cells.map((cell, i) => (i === at ? { ...cell, ...changed } : cell)),
  });
  const merged = mergeRuns([
    change(0, { error: 'It hung.' }),
    change(1, { checks: { invariantsHeld: false, details: ['One was lost.'] } }),
    { ...runs[2], complete: false, cells: [] },
  ]);
  expect(merged.complete).toBe(false);
  const cell = merged.cells[at];
  expect(cell).toMatchObject({ error: 'It hung.', checks: { invariantsHeld: false, details: ['One was lost.'] } });
  expect(new Set(cell.trials.map(({ block }) => block))).toEqual(new Set([0, 1]));
  expect(cell.latency?.hdr).not.toBe(record.cells[at].latency?.hdr);
});
