/** Runs must end in the time that their effort promises, on small machines and on large ones. */

import { expect, test } from 'vitest';
import SUITE, { DOUBLING } from '../../labs/suite.ts';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import { Schedule } from '../../src/lab/measure/schedule.ts';
import { settingsFor } from '../../src/lab/plan/budget.ts';
import type { Doubling } from '../../src/lab/plan/choice.ts';
import { costsOf, expectedS } from '../../src/lab/plan/costs.ts';
import { planRun } from '../../src/lab/plan/plan.ts';
import { BUDGET_S, SETTINGS } from '../../src/lab/plan/settings.ts';
import { type SyntheticMachine, syntheticTopology } from '../machine/synthetic-machine.ts';

const MACHINES: Readonly<Record<string, SyntheticMachine>> = {
  '2 CPUs': { coresPerL3: 2 },
  '16 CPUs': { coresPerL3: 8, threadsPerCore: 2 },
  '128 CPUs': { packages: 2, coresPerL3: 32, threadsPerCore: 2 },
};
/** What a run may take beyond its budget. */
const TOLERANCE = 1.35;
/** A default run on more than 2 CPUs also has the inner points of its curves, and starts more threads. */
const TOLERANCE_WITH_CURVES = 1.5;
/** A larger machine also repeats some labs' first table with two threads. */
const TWO_THREADS_S = 6;
/** The lock lab also times every acquisition, in trials that cannot be sliced. */
const COSTS_S = 7;

/** The inner points of a quick run's curve. */
const QUICK_CURVE_S = 5;

const registry = await discover();
const labs = await findLabs();
const [quietMachine] = Object.values(MACHINES);

for (const [machine, synthetic] of Object.entries(MACHINES)) {
  for (const lab of labs.values()) {
    test(`${lab.name} keeps to its time on ${machine}`, () => {
      for (const effort of ['quick', 'default'] as const) {
        const { cells, cpus, sections } = planOf(lab.name, effort, synthetic);
        expect(cells.length, effort).toBeGreaterThan(0);
        const seconds = expectedS(settingsFor(effort, cells, cpus), cells, cpus);
        const tolerance = effort === 'default' && cpus > 2 ? TOLERANCE_WITH_CURVES : TOLERANCE;
        const has = (id: string) => sections.some(({ spec }) => spec.id === id);
        const curveS = effort === 'quick' && lab.overview?.tables[0].curve && cpus >= 4 ? QUICK_CURVE_S : 0;
        const extraS = curveS + (has('two-threads') ? TWO_THREADS_S : 0) + (has('costs') && cpus > 16 ? COSTS_S : 0);
        expect(seconds, `${effort}, ${cells.length} cells`).toBeLessThan(tolerance * BUDGET_S[effort] + extraS);
      }
    });
  }
}

test.for([...labs.keys()])('%s measures something with 1, 2, 4 and 8 threads each, on two CPUs', (name) => {
  for (const threads of [1, 2, 4, 8]) {
    const { cells, notMeasured } = planOf(name, 'default', quietMachine, [threads]);
    if (cells.length === 0) expect(notMeasured.length, `${threads} threads`).toBeGreaterThan(0);
    else expect(cells.every((cell) => cell.placement.cpus.length === cell.threads)).toBe(true);
  }
});

test('a budget beyond the quick preset uses all CPUs, and a suite on 256 of them stays below five minutes', () => {
  const machine = { packages: 2, l3PerNode: 8, coresPerL3: 8, threadsPerCore: 2 };
  const mostThreads = (budgetS: number | null) =>
    Math.max(...planOf('locks', 'quick', machine, null, budgetS).cells.map(({ threads }) => threads));
  expect([null, 5, 25].map(mostThreads)).toEqual([32, 32, 256]);
  const seconds = SUITE.map((name) => {
    const { cells, cpus } = planOf(name, 'quick', machine, null, 25, DOUBLING[name]);
    return expectedS(settingsFor('quick', cells, cpus, 25), cells, cpus);
  });
  expect(seconds.reduce((sum, one) => sum + one)).toBeLessThan(300);
});

test.for(Object.keys(DOUBLING))('the suite adds 2, 4, 8 … threads to %s, and keeps the cases of --quick', (name) => {
  const machine = { packages: 2, coresPerL3: 12, threadsPerCore: 2 };
  const { sections, cells } = planOf(name, 'quick', machine, null, 25, DOUBLING[name]);
  const added = sections.find(({ spec }) => spec.id === 'doubling')?.cells ?? [];
  for (const subject of DOUBLING[name].subjects) {
    const counts = added.filter((cell) => cell.subject.spec.name === subject).map(({ threads }) => threads);
    expect(counts, subject).toEqual([2, 4, 8, 16, 32, 48]);
  }
  const quick = planOf(name, 'quick', machine, null, 25).cells.map(({ id }) => id);
  expect(cells.map(({ id }) => id)).toEqual(expect.arrayContaining(quick));
  const onTwoCpus = planOf(name, 'quick', MACHINES['2 CPUs'], null, 25, DOUBLING[name]);
  expect(onTwoCpus.sections.map(({ spec }) => spec.id)).not.toContain('doubling');
});

const LARGE: SyntheticMachine = { packages: 2, coresPerL3: 144, threadsPerCore: 2 };
const touring = [...labs.values()].filter(({ sections }) => sections.some(({ tours }) => tours));

test.for(touring)('$name keeps to the time that is asked for on 576 CPUs, and its tours go on', ({ name }) => {
  for (const effort of ['quick', 'default'] as const) {
    const { cells, cpus } = planOf(name, effort, LARGE);
    for (const budgetS of [BUDGET_S[effort], 30, 600]) {
      const settings = settingsFor(effort, cells, cpus, budgetS);
      expect(expectedS(settings, cells, cpus), `${effort}, ${budgetS} s`).toBeLessThan(TOLERANCE * budgetS);
      expect(settings.pairsPerTrial).toBeGreaterThan(10);
    }
  }
});

test('the budget goes into blocks; where not even six fit, trials become fewer and then shorter', () => {
  const cells = (count: number) => Array.from({ length: count }, () => ({ threads: 2, backend: 'js' as const }));
  const blocks = [10, 40, 60, 1000].map((count) => settingsFor('default', cells(count), 2).blocks);
  expect(blocks).toEqual(blocks.toSorted((a, b) => b - a));
  expect([blocks[0], blocks[3]]).toEqual([16, 6]);
  expect(expectedS(settingsFor('default', cells(60), 2), cells(60), 2)).toBeGreaterThan(0.85 * BUDGET_S.default);
  expect(settingsFor('default', cells(60), 2, 900).blocks).toBeGreaterThan(3 * blocks[2]);
  expect(settingsFor('quick', cells(1), 2)).toEqual({
    ...SETTINGS.quick,
    sliceMs: 4,
    pilotMs: 1000,
    blocksPerWarmVisit: 16,
    budgetMs: 12_000,
  });
  expect(settingsFor('thorough', cells(1000), 2)).toEqual({
    ...SETTINGS.thorough,
    sliceMs: 4,
    pilotMs: 1000,
    blocksPerWarmVisit: 16,
  });
  expect(settingsFor('thorough', cells(1000), 2, 60)).toMatchObject({ blocks: 12, trialsPerVisit: 1, trialMs: 52 });
});

test('with any budget a case has three visits or more, and a short one favours the headline', () => {
  const { cells, cpus } = planOf('ringbuf', 'default', quietMachine);
  for (const budgetS of [5, 60, 90, 120, 150, 200, 300, 900]) {
    const settings = settingsFor('default', cells, cpus, budgetS);
    const late = new Schedule(
      settings,
      cells.map((cell) => costsOf(settings, cell, cpus, { slowdown: 3 })),
      true,
    );
    late.endBlock();
    const { blocks, blocksPerVisit = 1 } = late.settings;
    expect(Math.ceil(blocks / blocksPerVisit), `${budgetS} s`).toBeGreaterThanOrEqual(3);
  }
  expect(settingsFor('default', cells, cpus).extraBlocks).toBeGreaterThan(0);
  expect(settingsFor('default', cells, cpus, 900)).not.toHaveProperty('extraBlocks');
});

function planOf(
  name: string,
  effort: 'quick' | 'default',
  machine: SyntheticMachine,
  threads: number[] | null = null,
  budgetS: number | null = null,
  doubling?: Doubling,
) {
  const lab = labs.get(name);
  if (!lab) throw new Error(`no lab ${name}`);
  const choice = {
    effort,
    subjects: null,
    backends: ['js', 'wasm'],
    threads,
    budgetS,
    doubling,
    pin: 'cores',
    capacitySlots: 1024,
  } as const;
  return planRun(lab, registry, syntheticTopology(machine), choice);
}
