import { expect, test } from 'vitest';
import { html } from '../../../src/io/html/html.ts';
import { renderDetails } from '../../../src/report/page/facts.ts';
import type { Cell } from '../../../src/results/format/schema.ts';
import { sampleRecord } from '../../results/sample.ts';

const record = sampleRecord();
const methodOf = (change: object) =>
  html`${Object.values(renderDetails({ ...record, ...change }, { fileName: 'run.json', sha256: 'f00d' }))}`.text;

function cellOf(trials: number, ms: number, warmupTrials: number): Cell {
  const [cell] = record.cells;
  return {
    ...cell,
    warmup: { trials: warmupTrials, steady: true },
    trials: Array.from({ length: trials }, () => ({ ...cell.trials[0], durationNs: ms * 1e6 })),
  };
}

test('the method gives the trials and warm-ups that took place, not those of the preset', () => {
  const simulated = { ...cellOf(6, 7000, 0), simulatedNetwork: true };
  const method = methodOf({ cells: [cellOf(6, 52, 70), cellOf(4, 150, 0), simulated, cellOf(0, 0, 0)] });
  expect(method).toContain('4 to 6 per case, with a median length of 52.0 ms to 150 ms');
  expect(method).toContain('1 of 3 measured cases began with warm-up trials. The others');
  expect(method).toContain('except 1 that ran in virtual time');
});

test('equal trials have no range, and warmed cases no exception', () => {
  const method = methodOf({ cells: [cellOf(6, 52, 70), cellOf(6, 52, 70)] });
  expect(method).toContain('<dd>6 per case, with a median length of 52.0 ms</dd>');
  expect(method).toContain('2 of 2 measured cases began with warm-up trials.</li>');
});

test('the smallest step between two clock reads only bounds the resolution', () => {
  const timer = { source: 'hrtime', resolutionNs: 120, overheadNs: 130 };
  expect(methodOf({ environment: { ...record.environment, timer } })).toContain('resolution 120 ns or finer');
});

test('the load of other programs stands apart from the load average', () => {
  expect(methodOf({ environment: { ...record.environment, otherLoadPct: 0 } })).toContain('<dd>0 % of the CPUs');
});

test('the round trips of the trials show both phases of a machine', () => {
  const cell = cellOf(20, 52, 70);
  const trials = cell.trials.map((trial, at) => ({ ...trial, controlNs: at < 16 ? 57 : 340 }));
  expect(methodOf({ cells: [{ ...cell, trials }] })).toContain('57.0 ns to 340 ns in the middle 90 % of the trials');
});

test('the method tells medians of samples from elapsed time over operations', () => {
  const timed = cellOf(6, 52, 70);
  const sampled = { ...timed, trials: timed.trials.map((trial) => ({ ...trial, value: 33 })) };
  expect(methodOf({ cells: [timed] })).not.toContain('median of its samples');
  expect(methodOf({ cells: [sampled] })).not.toContain('elapsed time');
  expect(methodOf({ cells: [timed, sampled] })).toMatch(
    /In 1 of 2 .* median of its samples.* others it is the elapsed time/,
  );
});
