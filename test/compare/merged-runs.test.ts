/** The values of several runs, of which one is short or stalled. */
import { expect, test } from 'vitest';
import { costsOf, p99Of } from '../../src/compare/shared/cases/samples.ts';
import { mergeRuns } from '../../src/lab/conclude/merge-runs.ts';
import type { Cell, LabResult } from '../../src/results/format/schema.ts';
import { caseValue } from '../../src/results/values/case-value.ts';
import { OFFERED_LOAD } from '../../src/results/values/load.ts';
import { sampleRecord } from '../results/sample.ts';
import { seriesRun } from './series.ts';

const sample = seriesRun({ name: 'sample', runs: 1, isIntact: true }, 0);

const LATENCY = sampleRecord().cells.find(({ latency }) => latency)!.latency!;

/** An open loop with these median latencies, whose p99s are five times as long. */
function runWith(latenciesNs: readonly number[], changes: Partial<Cell> = {}): LabResult {
  const [model] = sample.cells;
  const cell: Cell = {
    ...model,
    latency: { ...LATENCY, correctedForOmission: true },
    params: { [OFFERED_LOAD]: 1 },
    metric: { ...model.metric, unit: 'ns', better: 'lower' },
    trials: latenciesNs.map((value, block) => ({ ...model.trials[0], block, value, p99Ns: 5 * value })),
    ...changes,
  };
  return { ...sample, cells: [cell], sections: [{ ...sample.sections[0], cells: [cell.id], baseline: cell.id }] };
}

const steady = (ns: number): LabResult => runWith(Array(6).fill(ns));

function latenciesOf(runs: readonly LabResult[]): { median: number; p99: number | undefined; inLab: number } {
  const occurrences = runs.map((record) => ({ cell: record.cells[0], record }));
  const figure = costsOf(occurrences).figure!;
  return {
    median: figure.estimate,
    p99: p99Of(occurrences, figure),
    inLab: caseValue(mergeRuns(runs).cells[0]).estimate,
  };
}

test('a run with two trials does not count beside whole runs', () => {
  const { median, p99, inLab } = latenciesOf([steady(200), runWith([300, 2e6]), steady(800)]);
  expect([median, p99, inLab]).toEqual([400, 2000, 400].map((ns) => expect.closeTo(ns)));
});

test('short runs count if there are no others', () => {
  const { median, inLab } = latenciesOf([runWith([200, 200]), runWith([800, 800])]);
  expect([median, inLab]).toEqual([expect.closeTo(400), expect.closeTo(400)]);
});

test('a failure counts even in a short run', () => {
  const broken = runWith([200], { checks: { invariantsHeld: false, details: ['It lost an item.'] } });
  expect(mergeRuns([steady(200), broken]).cells[0].checks.invariantsHeld).toBe(false);
});

test('a stalled run raises the p99 as much as the median', () => {
  const { median, p99 } = latenciesOf([steady(200), steady(200), steady(2e5)]);
  expect([median, p99]).toEqual([expect.closeTo(2000), expect.closeTo(10_000)]);
});

test('a p99 below the median is not stated', () => {
  expect(latenciesOf([runWith([200, 200, 200, 2e6, 2e6])]).p99).toBe(undefined);
});
