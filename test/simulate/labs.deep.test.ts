/** Every lab's benchmark cases keep their invariants on a small simulated machine. */
import { expect, test } from 'vitest';
import type { Params } from '../../src/contract.ts';
import { discover } from '../../src/kernel/registry.ts';
import { findLabs } from '../../src/lab/find.ts';
import type { CellSetup } from '../../src/lab/harness/cell.ts';
import { runPlan } from '../../src/lab/measure/run.ts';
import { type Plan, planRun } from '../../src/lab/plan/plan.ts';
import type { LabSpec, SectionSpec } from '../../src/lab/spec.ts';
import { SimulatedCell } from '../../src/simulate/cell.ts';
import { simulatedMachine } from '../../src/simulate/machine.ts';

const registry = await discover();
const fourCpus = simulatedMachine('node:2 core:2');
/** Short time slices: threads that share a CPU are preempted often, and their trials end soon. */
const machine = { ...fourCpus, profile: { ...fourCpus.profile, system: { ...fourCpus.profile.system, slice: 5000 } } };
/** Two trials, since the second one starts from what the first has left. */
const SETTINGS = {
  blocks: 1,
  trialsPerVisit: 2,
  trialMs: 0.03,
  warmupTrialMs: 0,
  mostWarmupTrials: 0,
  pairsPerTrial: 2,
};
/** More than the machine has CPUs. */
const MAX_THREADS = 6;
/** Jobs of the lab speedup are whole trials, however long they take: these parameters limit their length. */
const MAX_JOB: Params = { rows: 16, blocks: 8, chunks: 4, runs: 8, units: 200 };

/** As `--machine` plans it, with fewer threads, shorter jobs, and smaller rings, which wrap around sooner. */
function planOf(lab: LabSpec): Plan {
  const threads = (cpus: number) => [...new Set(lab.threads(cpus).map((count) => Math.min(count, MAX_THREADS)))];
  const shortened = (params: Params) =>
    Object.fromEntries(Object.entries(params).map(([name, value]) => [name, Math.min(value, MAX_JOB[name] ?? value)]));
  const sections = lab.sections.map(
    (section): SectionSpec => ({ ...section, sweep: (...args) => section.sweep?.(...args).map(shortened) ?? [{}] }),
  );
  return planRun({ ...lab, threads, sections }, registry, machine.topology, {
    ...{ effort: 'default', subjects: null, backends: ['wasm'], isSimulated: true, threads: null },
    ...{ pin: 'cores', capacitySlots: 64 },
  });
}

const plans = [...(await findLabs()).values()].map(planOf);

test.for(plans.filter(({ cells }) => cells.length > 0))('$lab.name', async (plan) => {
  const openCell = (setup: CellSetup) => new SimulatedCell(setup, machine, 1);
  const progress = { visit() {}, trial() {} };
  const runs = await runPlan(plan, new Map(), SETTINGS, 1, progress, new AbortController().signal, { openCell });
  const problems = runs.flatMap(({ cell, violations, error, refused }) =>
    [...violations, error, refused].flatMap((problem) => (problem ? `${cell.id}: ${problem}` : [])),
  );
  expect(problems).toEqual([]);
  expect(new Set(runs.map(({ trials }) => trials.length))).toEqual(new Set([SETTINGS.trialsPerVisit]));
});

test('a lab without a case says that it runs only in JavaScript, and none blames a flag', () => {
  const reasonsOf = (some: readonly Plan[]) =>
    some.flatMap(({ notMeasured }) => notMeasured.map(({ reason }) => reason));
  expect([...new Set(reasonsOf(plans.filter(({ cells }) => cells.length === 0)))]).toEqual([
    expect.stringContaining('JavaScript'),
  ]);
  expect(reasonsOf(plans).filter((reason) => reason.includes('left out by --'))).toEqual([]);
});
