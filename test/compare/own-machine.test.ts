/** A comparison answers the question of the machine's owner, on runs whose times are known. */
import { describe, expect, test } from 'vitest';
import SUITE from '../../labs/suite.ts';
import { mainSlide } from '../../src/compare/files/main-slide.ts';
import { mainTable } from '../../src/compare/files/main-table.ts';
import { speedAnswer } from '../../src/compare/machines/table-verdict.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { SCENARIO_LAB } from '../../src/results/values/function-views.ts';
import { inventedScreen } from '../labs/invented-screens.ts';
import { recordedRun } from '../results/recorded-runs.ts';
import { onMachines, shownComparison } from './lab-screens.ts';
import { runOn, sideOf } from './series.ts';

/** Returns a copy of the runs on another machine without a label, on which everything takes `factor` times as long. */
function machineWith(name: string, runs: readonly LabResult[], factor: number): Side {
  const copies = runs.map((run) => ({
    ...run,
    runId: `${name} ${run.runId}`,
    machine: { ...run.machine, id: name, label: null, cpu: { ...run.machine.cpu, model: 'EPYC', family: name.length } },
    cells: run.cells.map((cell) => ({
      ...cell,
      trials: cell.trials.map((trial) => ({ ...trial, durationNs: factor * trial.durationNs })),
    })),
  }));
  return sideOf(copies);
}

function reference(name: string, runs: readonly LabResult[], factor: number): Side {
  const side = machineWith(name, runs, factor);
  const { path } = referenceSide('laptop.simulated', new Set(['locks']))!.runs[0];
  return { from: name, isAdded: true, runs: side.runs.map((run) => ({ ...run, path })) };
}

const suite = ['latency', 'ringbuf', 'locks', 'counters', 'barriers', 'speedup'].map((lab) => recordedRun(lab));

describe.each([
  ['a lab', [recordedRun('locks')]],
  ['a suite', suite],
])('beside reference machines, the headline of %s', (_, runs) => {
  test.each([
    [[5], /^yours is 5\.0x.* as fast as ref-0 /],
    [[0.2], /^yours takes 5\.0x.* as long as ref-0 /],
    [[1], /^(?:Neither )?yours (?:is not|nor ref-0 is) clearly/],
    [[0.2, 10], /^yours takes 5\.0x.* as long as ref-0 .*yours is 10x.* as fast as ref-1 /],
  ])('begins with the own run, if they take %j times as long', async (factors, headline) => {
    const others = factors.map((factor, at) => reference(`ref-${at}`, runs, factor));
    const { lead, comparison, main } = await shownComparison([machineWith('mine', runs, 1), ...others]);
    expect(lead).toMatch(headline);
    expect([comparison.relativeTo, main?.reference]).toEqual(['A', 0]);
    expect(main?.rows.find(({ lead }) => lead)?.speedups[1]?.estimate).toBeCloseTo(1 / factors[0]);
  });
});

test.each([2, 4])(
  'the table and the slide of %i suites have a ring, a lock, a counter and a barrier',
  async (count) => {
    const { answer, main } = await shownComparison(
      [1, 2, 3, 4].slice(0, count).map((at) => machineWith(`m${at}`, suite, at)),
    );
    expect(main!.rows.slice(0, 4).map(({ name }) => name)).toEqual(['ring', 'lock', 'counter', 'barrier']);
    const { rows } = mainSlide(mainTable(answer), answer)!.table;
    const labs = rows.flatMap(({ name }) => /^(\w+): /.exec(name)?.[1] ?? []);
    expect(labs).toEqual(['ringbuf', 'locks', 'counters', 'barriers']);
  },
);

/** A quick run has a curve of four locks, and more locks with two threads. */
function quickLocks(cores: number, timeOf: (name: string) => number): LabResult {
  return inventedScreen('locks', { shape: { coresPerL3: cores }, choice: { effort: 'quick' } }, timeOf).record;
}

test('the fastest lock is judged among all that did the work, also those without a row in the table', async () => {
  const timeOf = (name: string) => ({ adaptive: 10, futex: 50 })[name] ?? 200;
  const { labs } = await onMachines(quickLocks(8, timeOf), quickLocks(16, timeOf));
  expect(labs[0].tables[0].rows.map(({ label }) => label)).not.toContain('adaptive');
  const winners = labs[0].workloads.filter(({ sides }) => sides.every((side) => side?.threads === 2));
  expect(winners.map(({ sharedTies }) => sharedTies)).toEqual([['adaptive']]);
});

test('a curve has every thread count that a suite measured', async () => {
  const sides = ['laptop.simulated', 'xeon-2s.simulated'].map((name) => referenceSide(name, new Set(SUITE))!);
  const { labs } = await shownComparison(sides);
  const { rows } = labs.find(({ lab }) => lab === 'locks')!.curves!;
  const { cells } = sides[1].runs.find(({ record }) => record.lab.name === 'locks')!.record;
  const measured = cells.filter(
    ({ subject, params, threads, placement }) =>
      subject === 'futex' && !params.insideNs && new Set(placement.cpus).size === threads,
  );
  const drawn = rows.filter(({ label, bySide }) => label === 'futex' && bySide[1]);
  expect(new Set(drawn.map(({ threads }) => threads))).toEqual(new Set(measured.map(({ threads }) => threads)));
});

test('a machine that wins with one lock is not said to win with most', async () => {
  const { table, comparison } = await onMachines(
    quickLocks(8, () => 100),
    quickLocks(8, () => 500),
  );
  const rows = table!.rows.filter(({ label }) => label === 'futex');
  expect(speedAnswer({ ...table!, rows }, 'locks', comparison).sentences).toEqual([
    expect.stringMatching(/5\.0x as fast as m1 with futex at 1, 2, 4 and 8 threads/),
  ]);
});

test('two labs of scenarios with equal cases are neither averaged nor compared with each other', async () => {
  const run = (label: string, title: string, ns: number): LabResult => {
    const record = runOn({ label, cpus: 2, contended: [2], costNs: () => ns });
    return { ...record, lab: { ...record.lab, name: SCENARIO_LAB, title } };
  };
  const timesOf = async (...sides: LabResult[][]) => {
    const { tables } = (await shownComparison(sides.map(sideOf))).comparison;
    return tables.map(({ lab, rows }) => [
      lab,
      ...rows[0].sides.map((side) => Math.round(Number(side?.figure?.estimate))),
    ]);
  };
  expect(await timesOf([run('a', 'Sorting', 900), run('a', 'Counting', 10)], [run('b', 'Counting', 20)])).toEqual([
    ['Counting', 10, 20],
  ]);
  expect(await timesOf([run('a', 'old', 10)], [run('b', 'new', 20)])).toEqual([[SCENARIO_LAB, 10, 20]]);
});
