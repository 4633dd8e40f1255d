import { expect, test } from 'vitest';
import { caseWarnings, runWarnings } from '../../src/results/caveats/relevant-warnings.ts';
import type { Cell, LabResult, Trial } from '../../src/results/format/schema.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { createRandom } from '../../src/stats/random.ts';
import { sampleCell, sampleRecord, withPlans } from './sample.ts';

const sample = sampleRecord();
const cellOf = (subject: string, value: number, change: (trial: Trial, i: number) => Partial<Trial> = () => ({})) => {
  const cell = sampleCell({ scenario: 's', subject, backend: 'js', value, noise: 0.005 }, createRandom(3));
  return { ...cell, trials: cell.trials.map((trial, i) => ({ ...trial, ...change(trial, i) })) };
};
const scattered = (trial: Trial, i: number) => ({ ops: trial.ops * (1 + 0.3 * Math.sin(2.4 * i)) });
const baseline = cellOf('baseline', 1e7);
const load = { code: 'noise/load', severity: 'warn', message: '', evidence: {}, cure: null } as const;

/** What is shown of a run that compares `cell` with the baseline. */
function shown(cell: Cell, also: Partial<LabResult> = {}) {
  const sections = [{ ...sample.sections[0], cells: [baseline.id, cell.id], baseline: baseline.id }];
  const warnings = [load, { ...load, code: 'placement/unpinned' }];
  const record = withPlans({
    ...sample,
    noiseFloor: null,
    cells: [baseline, cell],
    sections,
    warnings,
    ...also,
  });
  const row = summarize(record)[0].rows[1];
  return {
    raw: row.doubts.map(({ code }) => code),
    codes: caseWarnings(record, row).map(({ code }) => code),
    run: runWarnings(record).map(({ code }) => code),
  };
}

test('noise that cannot alter a clear verdict is a diagnostic, but load is always a warning', () => {
  const { raw, ...warnings } = shown(cellOf('fast', 5e7, scattered));
  expect(raw).toContain('noise/spread');
  expect(warnings).toEqual({ codes: [], run: ['noise/load', 'placement/unpinned'] });
});

test('the same noise is a warning where the verdict is inconclusive', () => {
  const { codes, run } = shown(cellOf('close', 1.05e7, scattered));
  expect(codes).toContain('noise/spread');
  expect(run).toContain('noise/load');
});

function speedOf(cell: Cell, low: number, high: number) {
  return { cells: [cell.id, baseline.id], quantity: 'speed', unit: 'x', estimate: (low + high) / 2, low, high };
}

/** A finding with the speed of `cell` over the baseline. */
function sentenceOf(cell: Cell, low: number, high: number) {
  return { overview: { ...sample.overview, findings: [{ sentence: '', figure: speedOf(cell, low, high) }] } };
}

test('it is one where it leaves a further value of a finding in the report inconclusive', () => {
  const cell = cellOf('fast', 5e7, scattered);
  const codes = (low: number, high: number) => {
    const figures = { figure: speedOf(cell, 2, 3), furtherFigures: [speedOf(cell, low, high)] };
    const findings = [{ sentence: '', ...figures, isInReportOnly: true as const }];
    return shown(cell, { overview: { ...sample.overview, findings } }).codes;
  };
  expect(codes(0.6, 1.8)).toContain('noise/spread');
  expect(codes(2, 3)).toEqual([]);
});

test('a bias is one where a finding is only narrowly decided', () => {
  const cell = { ...cellOf('fast', 5e7), warmup: { trials: 18, steady: false } };
  expect(shown(cell, sentenceOf(cell, 1.051, 3)).codes).toContain('noise/warm-up');
  expect(shown(cell, sentenceOf(cell, 1.5, 3)).codes).toEqual([]);
});

test('it is one where a ratio in a sentence is inconclusive', () => {
  const cell = cellOf('fast', 5e7, scattered);
  expect(shown(cell, sentenceOf(cell, 0.945, 1.74)).codes).toContain('noise/spread');
  expect(shown(cell, sentenceOf(cell, 2, 3)).codes).toEqual([]);
  expect(shown(cell, sentenceOf(cell, 0.995, 1.005)).codes).toEqual([]);
});

test('it is none where the verdict spans both backends and values of the swept parameter', () => {
  const at = (cell: Cell, strideBytes: number) => ({ ...cell, params: { strideBytes } });
  const codes = (stride: number) => {
    const cell: Cell = { ...at(cellOf('close', 1.05e7, scattered), stride), backend: 'wasm' };
    const sections = [
      { ...sample.sections[0], cells: [baseline.id, cell.id], baseline: baseline.id, x: 'strideBytes' },
    ];
    return shown(cell, { cells: [at(baseline, 256), cell], sections }).codes;
  };
  expect(codes(4)).toEqual([]);
  expect(codes(256)).toContain('noise/spread');
});

test('a bias, which the interval does not show, is a warning for a narrow verdict only', () => {
  const biased = (value: number) => shown(cellOf('biased', value, () => ({ warnings: ['noise/steal'] }))).codes;
  expect(biased(1.1e7)).toEqual(['noise/steal']);
  expect(biased(2e7)).toEqual([]);
});

test('a warning about placement is always shown', () => {
  const cell = cellOf('fast', 5e7);
  expect(shown({ ...cell, placement: { ...cell.placement, verified: false } }).codes).toEqual(['placement/unverified']);
});
