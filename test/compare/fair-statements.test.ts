/** A comparison says nothing that its own tables refute. */

import { expect, test } from 'vitest';
import { answerFor } from '../../src/compare/answer.ts';
import { renderComparison } from '../../src/compare/page/page.ts';
import type { Side } from '../../src/compare/shared/runs/read-sides.ts';
import { remarks } from '../../src/compare/shared/words.ts';
import { recordedSide } from '../results/recorded-runs.ts';
import { caveatsOf } from './compare-sides.ts';
import { withoutLibraries } from './page-text.ts';
import { type MachinePlan, runOn, sideOf } from './series.ts';

const compare = async (sides: readonly Side[]) => (await answerFor(sides)).comparison;
const machines = (...plans: MachinePlan[]) => plans.map((plan) => sideOf([runOn(plan)]));
const references = (lab: string, ...names: string[]) =>
  names.map((name) => recordedSide(`${name}.simulated`, new Set([lab])));

test('oversubscribed cases have a mean only on equal numbers of CPUs', async () => {
  const small = { cpus: 4, contended: [4], crowded: [16] };
  const against = (crowdedCpus: number) =>
    compare(machines(small, { cpus: 32, contended: [32], crowded: [8], crowdedCpus }));
  expect((await against(4)).means.cases).toBe(4);
  expect((await against(2)).means.cases).toBe(2);
  expect((await against(2)).notes).toContain(
    'The oversubscribed threads ran on different numbers of CPUs (4 against 2), so the means leave out 2 cases of “crowded”.',
  );
});

test('all-pairs latencies at different distances are in no mean', async () => {
  const { notes, means, tables } = await compare(references('latency', 'laptop', 'xeon-2s'));
  expect(notes[0]).toMatch(/^The median pair of CPUs is at different distances, so/);
  const others = tables.filter(({ quantity, section }) => quantity === 'cost' && section !== 'matrix');
  expect(means.cases).toBe(others.flatMap(({ rows }) => rows).length);
});

test('contention at different thread counts names no faster machine', async () => {
  const costNs = (subject: string) => (subject === 'mcs' ? 200 : 800);
  const comparison = await compare(
    machines({ label: 'small', cpus: 2, contended: [2] }, { label: 'large', cpus: 88, contended: [64], costNs }),
  );
  expect(comparison.headline).toContain('share no thread count');
});

test('simulated sides come with the limits of the model, and without confidence intervals', async () => {
  const sides = references('locks', 'desktop', 'xeon-2s');
  const comparison = await compare(sides);
  expect(caveatsOf(comparison).join(' ')).toContain('the same instruction times');
  expect(remarks(comparison).join(' ')).toContain('counts as a full core');
  expect(withoutLibraries(renderComparison(await answerFor(sides)))).not.toContain('in brackets');
});

test('two placement policies that chose the same CPUs are no difference', async () => {
  const [one, other] = ['one', 'other'].map((label) => runOn({ label, cpus: 2, crowded: [8] }));
  const cells = other.cells.map((cell) => ({ ...cell, placement: { ...cell.placement, policy: '0,1' } }));
  expect((await compare([sideOf([one]), sideOf([{ ...other, cells }])])).notes).toEqual([]);
});

test('a much slower machine gives a large factor, not a small fraction', async () => {
  const comparison = await compare(
    machines({ label: 'small', cpus: 2, contended: [2] }, { cpus: 88, contended: [2], costNs: () => 28_700 }),
  );
  expect(comparison.headline).toContain('small is 290x as fast');
});
