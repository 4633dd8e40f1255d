import { expect, test } from 'vitest';
import { chartsOf } from '../../src/compare/collect/charts.ts';
import { summaryOf } from '../../src/compare/collect/summary.ts';
import { timeText } from '../../src/compare/collect/times-table.ts';
import { markedName, summaryNotes } from '../../src/compare/collect/words.ts';
import { compareMachines } from '../../src/compare/machines/compare-machines.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { recordedRun, recordedSide } from '../results/recorded-runs.ts';
import { collectionOf } from './class.ts';
import { runOn } from './series.ts';

function rowsOf(runs: readonly LabResult[]): (string | null)[][] {
  const { machines, groups } = summaryOf(collectionOf(runs));
  return machines.map((machine) => [markedName(machine), ...groups[0].columns.map((one) => timeText(one, machine))]);
}

test('the columns have the times of the rows of compare', () => {
  const labs = new Set(['locks', 'counters', 'speedup']);
  const sides = ['laptop.simulated', 'xeon-2s.simulated'].map((name) => recordedSide(name, labs));
  const { machines, groups } = summaryOf(collectionOf(sides.flatMap(({ runs }) => runs.map(({ record }) => record))));
  const { keyRows } = compareMachines(sides);
  const textOf = (times: readonly unknown[] = []) =>
    times
      .map((ns) => Number(ns).toPrecision(4))
      .sort()
      .join();
  const columns = groups
    .flatMap((group) => group.columns)
    .map(({ times }) => textOf(machines.map((one) => times.get(one))));
  expect(columns.sort()).toEqual(keyRows.map(({ time }) => textOf(time?.ns)).sort());
});

test('a large machine does not lose for having more threads that contend', () => {
  const runs = [
    runOn({ label: 'large', cpus: 16, sweep: [1, 2, 16], costNs: (_, threads) => 10 * threads }),
    runOn({ label: 'small', cpus: 2, sweep: [1, 2], costNs: (_, threads) => 30 * threads }),
  ];
  expect(rowsOf(runs)).toEqual([
    ['large', '20.0 ns'],
    ['small', '60.0 ns'],
  ]);
});

test('a partial run has a missing value and a busy one a mark, in any order of the files', () => {
  const run = (label: string, ns: number, sweep: number[]) => runOn({ label, cpus: 4, sweep, costNs: () => ns });
  const slow = run('slow', 400, [1, 4]);
  const runs = [
    run('fast', 100, [1, 4]),
    run('partial', 200, [1]),
    { ...slow, environment: { ...slow.environment, otherLoadPct: 99 } },
  ];
  for (const ordered of [runs, runs.toReversed()])
    expect(rowsOf(ordered)).toEqual([
      ['fast', '100 ns'],
      ['partial', null],
      ['slow (busy)', '400 ns'],
    ]);
});

test('what the simulation does not model has no dot, and a note says so', () => {
  const collection = collectionOf([recordedRun('laptop.suite', 'numa')]);
  expect(chartsOf(collection).map(({ section }) => section.id)).toEqual(['latency']);
  expect(summaryNotes(summaryOf(collection), collection).at(-1)).toMatch(/does not model memory bandwidth/);
});
