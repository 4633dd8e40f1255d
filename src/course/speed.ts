/** Runs a subject in a scenario of `bench/`, briefly: on real threads for a chart, or on a simulated machine. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { AnySubject, Params, ScenarioSpec } from '../contract.ts';
import { KINDS } from '../kernel/kinds.ts';
import { type FoundScenario, PROJECT } from '../kernel/registry.ts';
import type { ThreadTrial } from '../lab/harness/cell.ts';
import { measured } from '../lab/measure/measured.ts';
import { usualPin } from '../machine/placement/pin.ts';
import { place } from '../machine/placement.ts';
import { readTopology } from '../machine/topology.ts';
import type { Submission } from './exercise.ts';

/** V8 compiles a function by its calls, so the warm-up is many short trials. */
const WARMUP = { trials: 12, ms: 3 };
const MEASURED = { trials: 3, ms: 50 };

/**
 * Operations per second in a scenario of `bench/`, as JavaScript.
 *
 * @param given - the scenario's parameters, and the subject's tunables, that are not at their defaults.
 */
export async function opsPerSecond(submission: Submission<AnySubject>, name: string, given: Params): Promise<number> {
  const speeds = (await runTrials(submission, name, given)).trials.map((threads) => {
    const { ops, durationNs } = measured(threads, 0, 0);
    return (ops / durationNs) * 1e9;
  });
  return Math.max(...speeds); // other processes only make a trial slower
}

export interface Trials {
  readonly scenario: ScenarioSpec;
  readonly params: Params;
  /** What each thread did in each trial. */
  readonly trials: readonly (readonly ThreadTrial[])[];
}

/** A few short trials after a warm-up, as JavaScript, with each thread on its own core if there are enough and the system can pin. */
export async function runTrials(
  { path, program: spec }: Submission<AnySubject>,
  name: string,
  given: Params,
): Promise<Trials> {
  const { scenario, params } = await scenarioOf(spec, name, given);
  const topology = readTopology();
  const { cpus } = place(topology, usualPin(topology), scenario.spec.roles(params).length);
  const { OpenCell } = await import('../lab/harness/cell.ts'); // every exercise imports this file, and few measure
  const cell = new OpenCell({
    subject: { path, spec },
    scenario,
    params,
    cpus,
    kernel: null,
  });
  try {
    for (let trial = 0; trial < WARMUP.trials; trial++) await cell.trial(WARMUP.ms);
    const trials: (readonly ThreadTrial[])[] = [];
    for (let trial = 0; trial < MEASURED.trials; trial++) trials.push(await cell.trial(MEASURED.ms));
    return { scenario: scenario.spec, params, trials };
  } finally {
    await cell.close();
  }
}

export interface Simulated {
  /** NaN if the run did not end, or was too long to simulate. */
  readonly nsPerOperation: number;
  /** What went wrong, as a sentence; `null`: nothing was found. */
  readonly violation: string | null;
}

/** The same on a simulated machine, such as `xeon-4s`, for `ms` of virtual time. Equal calls give equal results. */
export async function simulate(
  { path, program: spec }: Submission<AnySubject>,
  name: string,
  given: Params,
  { machine: preset, ms }: { readonly machine: string; readonly ms: number },
): Promise<Simulated> {
  const [{ SimulatedCell }, { simulatedMachine }, { CannotMeasure, CellFailed }] = await Promise.all([
    import('../simulate/cell.ts'),
    import('../simulate/machine.ts'),
    import('../lab/harness/errors.ts'),
  ]);
  const { scenario, params } = await scenarioOf(spec, name, given);
  const machine = simulatedMachine(preset);
  const { cpus } = place(machine.topology, 'cores', scenario.spec.roles(params).length);
  try {
    const cell = new SimulatedCell({ subject: { path, spec }, scenario, params, cpus, kernel: null }, machine, 1);
    const threads = await cell.trial(ms);
    const { ops, durationNs } = measured(threads, 0, 0);
    const [violation] = scenario.spec.violations(threads, params, spec);
    return { nsPerOperation: durationNs / ops, violation: violation ? `${violation}.` : null };
  } catch (error) {
    if (!(error instanceof CellFailed || error instanceof CannotMeasure)) throw error;
    const violation = error instanceof CellFailed ? error.message : null;
    return { nsPerOperation: Number.NaN, violation };
  }
}

async function scenarioOf(
  spec: AnySubject,
  name: string,
  given: Params,
): Promise<{ scenario: FoundScenario; params: Params }> {
  const path = join(PROJECT, KINDS[spec.kind].scenarios, `${name}.ts`);
  const { default: scenario } = (await import(pathToFileURL(path).href)) as { default: ScenarioSpec };
  const usual = Object.entries(scenario.params).map(([param, { default: value }]) => [param, value]);
  return { scenario: { path, spec: scenario }, params: { ...Object.fromEntries(usual), ...given } };
}
