/** The real machines of the gallery. */

import { expect, test } from 'vitest';
import SUITE from '../../labs/suite.ts';
import { answerFor } from '../../src/compare/answer.ts';
import { compareMachines } from '../../src/compare/machines/compare-machines.ts';
import { readNamed, type Side } from '../../src/compare/shared/runs/read-sides.ts';
import { referenceNames, referenceSide } from '../../src/compare/shared/runs/reference-runs.ts';
import { BASIC_COST_IDS } from '../../src/results/values/basic-costs.ts';
import { hasOnlySuite } from '../gallery/suite-only.ts';
import { recordedPath } from '../results/recorded-runs.ts';

const compare = async (sides: readonly Side[]) => (await answerFor(sides)).comparison;
const RINGS = new Set(['ringbuf']);

/** The recorded runs of both machines have the same code. */
function recordedRings(machine: string, runs: readonly number[]): Side {
  return { from: machine, runs: runs.flatMap((run) => readNamed(recordedPath(`${machine}/ringbuf-${run}`), `${run}`)) };
}

test('the interval from one run of each contains the ratio from all runs in at least 90 % of the pairs', async () => {
  const epyc = recordedRings('epyc', [1, 2, 3, 4, 5, 6, 7]);
  const xeon = recordedRings('xeon', [1, 2, 3]);
  const [fromAll] = (await compare([epyc, xeon])).keyRows;
  expect(fromAll).toMatchObject({ subject: 'ring()', runs: [epyc.runs.length, xeon.runs.length] });
  const truth = fromAll.speed[0]!.estimate;
  const pairs = epyc.runs.flatMap((a) => xeon.runs.map((b) => [a, b].map((run) => ({ from: run.path, runs: [run] }))));
  expect(pairs.length).toBeGreaterThanOrEqual(21);
  const leads = pairs.map((pair) => compareMachines(pair).keyRows[0].speed[0]!);
  expect(leads.filter(({ low, high }) => low! <= truth && truth <= high!).length / pairs.length).toBeGreaterThan(0.9);
}, 120_000);

test('a quick run is compared with the reference machine’s suite, and another with all runs of its lab', () => {
  const efforts = (quickLabs: Set<string>) =>
    referenceSide('xeon-kvm-2c', RINGS, quickLabs)?.runs.map(({ record }) => record.config.effort);
  expect(efforts(RINGS)).toEqual(['quick']);
  expect(efforts(new Set())).toEqual(Array(5).fill('default'));
});

test('a default run can be compared with a reference machine whose own run of that lab has few algorithms', async () => {
  const sides = ['xeon-kvm-2c', 'xeon-4s.simulated'].map((name) => referenceSide(name, new Set(['locks']), new Set())!);
  expect((await compare(sides)).keyRows).not.toEqual([]);
});

test('against a simulated machine, which cannot run mutex(), the lock that it recommends stands in', async () => {
  const sides = ['xeon-kvm-2c', 'laptop.simulated'].map((name) => referenceSide(name, new Set(['locks']))!);
  expect((await compare(sides)).keyRows[0]).toMatchObject({ subject: 'futex', threads: [{ max: 2 }, { max: 2 }] });
});

const OTHERS = referenceNames().filter((name) => name !== 'xeon-kvm-2c');

// A contributed suite may lack labs and costs that its machine cannot measure.
test.each(OTHERS.filter(hasOnlySuite))('the suite of %s can be compared', async (name) => {
  const sides = ['xeon-kvm-2c', name].map((machine) => referenceSide(machine, new Set(SUITE))!);
  expect((await compare(sides)).keyRows).not.toEqual([]);
});

test.each(OTHERS.filter((name) => !hasOnlySuite(name)))(
  'a suite beside %s has all basic costs, and a row for every common lab',
  async (name) => {
    const sides = ['xeon-kvm-2c', name].map((machine) => referenceSide(machine, new Set(SUITE))!);
    const { keyRows } = await compare(sides);
    const hasOneDistance = sides[1].runs[0].record.machine.topology.l3Groups.length === 1;
    expect(keyRows.filter(({ kind }) => kind === 'basic').map(({ cost }) => cost)).toEqual(
      BASIC_COST_IDS.filter((id) => id !== 'far-handoff' || !hasOneDistance),
    );
    const labs = keyRows.filter(({ kind, time }) => kind !== 'all-cpus' && time).map(({ lab }) => lab);
    expect(new Set(labs)).toEqual(new Set(sides[1].runs.map(({ record }) => record.lab.name)));
  },
);
