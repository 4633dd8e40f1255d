import { describe, expect, test } from 'vitest';
import { chartsOf } from '../../src/compare/collect/charts.ts';
import { summaryOf } from '../../src/compare/collect/summary.ts';
import { timeText } from '../../src/compare/collect/times-table.ts';
import { markedName, summaryNotes } from '../../src/compare/collect/words.ts';
import { compareSides } from '../../src/compare/compare.ts';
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
  const { keyRows } = compareSides(sides, { reference: null, isSameMachine: false });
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

describe.each(['an id', null])('with %s as the id, a run without a label', (id) => {
  /** Each run is a folder and a label. */
  function machinesOf(...planned: [folder: string, label: string | null][]): string[] {
    const runs = planned.map(([, label]) => {
      const run = runOn({ cpus: 2, contended: [2] });
      return { ...run, machine: { ...run.machine, id, label } };
    });
    const fileOf = (run: LabResult) => `${planned[runs.indexOf(run)][0]}/reports/${run.lab.name}.json`;
    const { machines, kinds, comparisons } = collectionOf(runs, (run) => ({ file: fileOf(run) }));
    const all = new Set(machines.values());
    const [{ medians }] = comparisons.values();
    for (const { figures } of medians.values()) {
      expect(new Set(figures.keys())).toEqual(all);
      expect([...figures.values()].flat()).toHaveLength(runs.length);
    }
    expect([...kinds.values()].map((kind) => kind.machines)).toEqual([all]);
    return [...all].map(({ name, timings }) => `${name} ${timings.rankable()[0].runs.size}`).sort();
  }

  test('belongs to the labelled machine of the same person, in any order', () => {
    expect(machinesOf(['anna', null], ['anna', 'tiny'])).toEqual(['tiny 2']);
    expect(machinesOf(['anna', 'tiny'], ['ben', null], ['anna', null], ['ben', 'big'])).toEqual(['big 2', 'tiny 2']);
  });

  test('stays apart from two labels, and from the label of someone else', () => {
    expect(machinesOf(['anna', 'one'], ['anna', null], ['anna', 'two'])).toEqual(['anna 1', 'one 1', 'two 1']);
    expect(machinesOf(['anna', null], ['ben', 'big'])).toEqual(['anna 1', 'big 1']);
  });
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
