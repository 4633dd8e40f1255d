/** Labs derive their values from what their tables show, and state the conditions that a result depends on. */
import { expect, test } from 'vitest';
import batching from '../../labs/batching/lab.ts';
import ringbuf from '../../labs/ringbuf/lab.ts';
import speedup from '../../labs/speedup/lab.ts';
import { conclude } from '../../src/lab/conclude/conclude.ts';
import type { PlannedCell } from '../../src/lab/plan/plan.ts';
import type { LabSpec } from '../../src/lab/spec.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { figuresOf, findingText } from '../../src/results/text/finding-text.ts';
import { batchLines, hasKnee } from '../../src/results/values/batch-costs.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { typicalFigure } from '../../src/results/values/trial-figure.ts';
import { type Doing, invent, recordOf, subjects } from './invented-runs.ts';
import { takeawaysOf } from './outcomes.ts';

function runOf(whole: LabSpec, ids: string[], doing: (cell: PlannedCell) => Doing, cores = 2): LabResult {
  const lab = { ...whole, sections: whole.sections.filter(({ id }) => ids.includes(id)) };
  const record = recordOf(invent(lab, { coresPerL3: cores }), doing);
  return { ...record, ...conclude(lab, record, subjects) };
}

const sentencesOf = (record: LabResult) => takeawaysOf(record).map(findingText).join('\n');

/** The median of such blocks is far from their typical value. */
const bimodal = (block: number) => (block < 2 ? 4 : 1);

test('a + b/k is fitted to the values in the table, also if the trials are bimodal', () => {
  const record = runOf(batching, ['barriers'], ({ params }) => ({ ns: 16 + 160 / params.batch, noise: bimodal }));
  const [{ fit, series }] = batchLines(record).filter(hasKnee);
  expect(fit.residuals.map(({ observed }) => observed)).toEqual(series.rows.map((row) => expect.closeTo(row.perOpNs)));
});

test.for([
  [16, false],
  [12, true],
] as const)('with %d ns per item in the largest batch, the knee is underestimated: %s', ([largestNs, isLow]) => {
  const ids = batching.sections.map(({ id }) => id);
  const record = runOf(batching, ids, ({ params }) => ({
    ns: params.capacitySlots === 4096 && params.batch === 1024 ? largestNs : 16 + 32 / params.batch,
  }));
  const labels = takeawaysOf(record)
    .flatMap(figuresOf)
    .map(({ label }) => label);
  const marked = 'Items per publish (underestimated by the fit)';
  expect(labels.filter((label) => label?.includes('underestimated'))).toEqual(isLow ? [marked] : []);
});

test('the work that a step needs depends on the step’s cost, and not on the cost of a unit', () => {
  const ids = batching.sections.map(({ id }) => id);
  const record = runOf(batching, ids, ({ params, scenario }) => ({
    ns: scenario.spec.kind === 'barrier' ? 16 + 200 / params.batch : 32 + 50 / params.batch,
  }));
  const [ring, barrier] = ['publishes', 'barriers'].map(
    (id) =>
      batchLines(record)
        .filter(hasKnee)
        .find(({ section }) => section.id === id)!.workNs.estimate,
  );
  expect(barrier / ring).toBeCloseTo(4, 0);
});

test('a curve that is fastest between its ends is described by its best value first', () => {
  const record = runOf(speedup, ['units-per-worker'], ({ params }) => ({ ns: params.units === 200 ? 520 : 700 }));
  expect(sentencesOf(record)).toMatch(/^shared-index is 1\.3x as fast with 200 units as/);
});

test('a figure that equals the value in every trial has the same estimate as its row', () => {
  const record = runOf(batching, ['barriers'], () => ({ ns: 100, noise: bimodal }));
  const [row] = summarize(record)[0].rows;
  const trials = row.cell.trials.map((trial) => ({ ...trial, figures: { readNs: trial.durationNs / trial.ops } }));
  expect(typicalFigure({ ...row, cell: { ...row.cell, trials } }, 'readNs')).toBeCloseTo(Number(row.perOpNs));
  expect(typicalFigure(row, 'readNs')).toBeNull();
});

test('a ratio whose confidence interval includes 1 gets its range instead of a factor', () => {
  const noisy = (block: number) => (block % 2 === 0 ? 2 : 0.6);
  const record = runOf(ringbuf, ['stay-away'], ({ params }) => ({
    ns: 50,
    ...(params.pauses === 1 && { noise: noisy }),
  }));
  expect(sentencesOf(record)).toMatch(/^spsc-cached may be faster or slower with 32 pauses than with 1 pause/);
});
