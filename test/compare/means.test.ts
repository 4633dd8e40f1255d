import { expect, test } from 'vitest';
import SUITE from '../../labs/suite.ts';
import { answerFor } from '../../src/compare/answer.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import type { LabResult } from '../../src/results/format/schema.ts';
import { recordedSide } from '../results/recorded-runs.ts';
import { type MachinePlan, runOn, sideOf } from './series.ts';

const compare = async (sides: readonly Side[]) => (await answerFor(sides)).comparison;

function labOn(name: string, plan: MachinePlan): LabResult {
  const run = runOn(plan);
  return { ...run, lab: { ...run.lab, name } };
}

test('a lab or a case that one side lacks is in no mean over all sides', async () => {
  const lab = (name: string, label: string, ns: number, sweep = [1, 4]) =>
    labOn(name, { label, cpus: 4, sweep, costNs: (_, threads) => (threads === 1 ? 100 : ns) });
  const { means, headline } = await compare([
    sideOf([lab('a', 'old', 100), lab('b', 'old', 100, [3])]),
    sideOf([lab('a', 'fast', 50), lab('b', 'fast', 400, [3])]),
    sideOf([lab('a', 'partial', 60, [4])]),
  ]);
  expect(means).toMatchObject({ cases: 2, labs: 1, speed: [1, expect.closeTo(2), expect.closeTo(100 / 60)] });
  expect(headline).toMatch(/^In b, .* old is 4\.0x as fast as fast .* In a, .* fast is 2\.0x as fast as old/);
});

test('what the simulation does not model has no ratio, and is in no mean', async () => {
  const sides = ['epyc-kvm-2c', 'laptop.simulated'].map((name) => recordedSide(name, new Set(['numa'])));
  const { tables, means, notes } = await compare(sides);
  const rows = (isBandwidth: boolean) =>
    tables.flatMap(({ quantity, section, rows }) =>
      quantity === 'cost' && (section === 'bandwidth') === isBandwidth ? rows : [],
    );
  expect(rows(true).length).toBeGreaterThan(0);
  expect(rows(true).flatMap(({ against }) => against)).toEqual([]);
  expect(means.cases).toBe(rows(false).length);
  expect(notes[0]).toMatch(/^The simulation does not model memory bandwidth/);
});

test.for(['laptop.simulated', 'desktop.simulated', 'xeon-2s.simulated'])(
  '%s has the whole suite, on all its CPUs',
  (name) => {
    const records = referenceSide(name, new Set(SUITE))?.runs.map(({ record }) => record) ?? [];
    expect(records.map(({ lab }) => lab.name)).toEqual(SUITE);
    const locks = records[SUITE.indexOf('locks')];
    expect(locks.cells.map(({ threads }) => threads)).toContain(locks.machine.topology.cpus);
  },
);
