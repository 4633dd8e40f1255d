import { expect, test } from 'vitest';
import { exclusionOf, isRankable, sameWorkIn } from '../../src/results/caveats/ranking-rule.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { contestOf } from '../../src/results/values/baseline-contest.ts';
import { type SummaryRow, summarize } from '../../src/results/values/summary.ts';
import { recordedRun } from './recorded-runs.ts';

const rings = recordedRun('ringbuf');

function rowsOf(record: LabResult, id: string): readonly SummaryRow[] {
  return summarize(record).find(({ section }) => section.id === id)!.rows;
}

test('a saturated load takes no part in a contest', () => {
  const rows = rowsOf(rings, 'load');
  const saturated = rows.find(({ cell }) => exclusionOf(cell, rings)?.word === 'saturated')!;
  const [one, other] = rows.filter(({ cell }) => isRankable(cell, rings));
  expect(saturated.x).toBeGreaterThanOrEqual(1e6);
  expect(contestOf(rings, one, [other])).not.toBeNull();
  expect(contestOf(rings, one, [saturated])).toBeNull();
  expect(contestOf(rings, saturated, [one])).toBeNull();
});

test('memory bandwidth is excluded only in a simulation', () => {
  const wordsOf = (record: LabResult) =>
    ['latency', 'bandwidth'].map((id) => exclusionOf(rowsOf(record, id)[0].cell, record)?.word);
  expect(wordsOf(recordedRun('laptop.suite', 'numa'))).toEqual([undefined, 'not modelled']);
  expect(wordsOf(recordedRun('numa'))).toEqual([undefined, undefined]);
});

test.for([
  ['ringbuf', 'one-at-a-time', 2, 'two backends, whatever the labels'],
  ['locks', 'map', 9, 'two swept parameters, whatever the spin counts'],
  ['pinning', 'lock', 3, 'three placements'],
] as const)('%s, %s has %i workloads: %s', ([lab, id, count]) => {
  const cells = rowsOf(recordedRun(lab), id).map(({ cell }) => cell);
  const isSameWork = sameWorkIn(cells);
  expect(new Set(cells.map((cell) => cells.find((other) => isSameWork(cell, other)))).size).toBe(count);
});
