import { expect, test } from 'vitest';
import { loadPoints } from '../../src/results/values/load.ts';
import { summarize } from '../../src/results/values/summary.ts';
import { recordedRun } from './recorded-runs.ts';

test.for([
  [1000, 1200],
  [30_000, null],
] as const)('a p99 is never below the p50: two of six trials with a median of %d ns', ([slowNs, p99Ns]) => {
  const record = recordedRun('ringbuf');
  const cell = record.cells.find(({ id }) => id.endsWith('/ring()/js/2/cores/itemsPerSecond=10000'))!;
  const medians = [1000, 1000, 1000, 1000, slowNs, slowNs];
  const trials = medians.map((value, block) => ({ ...cell.trials[0], block, value, p99Ns: 1.2 * value }));
  const cells = record.cells.map((one) => (one === cell ? { ...cell, trials } : one));
  const points = summarize({ ...record, cells }).flatMap(loadPoints);
  expect(points.find(({ row }) => row.cell.id === cell.id)?.p99Ns).toBe(p99Ns);
});
