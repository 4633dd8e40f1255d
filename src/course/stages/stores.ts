/** A stage that runs the learner's replicated key-value store with clients and faults, and judges the clients' history. */
import type { Body, NodeProgram } from '../../net/program.ts';
import type { Sending } from '../../net/step.ts';
import type { FaultKind } from '../../replication/nemesis.ts';
import type { Protocol, Setting } from '../../replication/protocol.ts';
import { shrink } from '../../replication/shrink.ts';
import { runTrial, type Scenario, scenarioOf, type Trial, type TrialOptions } from '../../replication/trial.ts';
import type { Rung } from '../exercise.ts';
import { withTrackedCalls } from '../printed.ts';
import { caseStage, fail, type Generated, outcomeOf, type StageOptions, type Verdict } from './cases.ts';

export interface StoreOptions extends Pick<Protocol, 'consistency' | 'workload' | 'services'>, TrialOptions {
  /** Each run has some of these kinds. Default: none. */
  readonly faults?: readonly FaultKind[];
  /** Default: 20 ms. */
  readonly roundTripMs?: number;
  /** Changes the scenario that a seed stands for, such as its number of clients. */
  scenario?(generated: Scenario): Partial<Scenario>;
  /** A new monitor for each run. It sees what a replica sends in each step, and returns a sentence if that breaks a rule. */
  monitor?(setting: Setting): (node: string, sent: readonly Sending<Body>[]) => string | undefined;
}

export interface StoreStage<Program> extends StageOptions, Omit<StoreOptions, 'isTraced'> {
  /** The program of a replica. Default: the learner's file exports it. */
  nodeProgram?(program: Program, setting: Setting, trial: Generated): NodeProgram;
  /** Judges more than consistency and liveness, such as costs. A failure gets the start of the trace attached. */
  check?(result: Trial, trial: Generated): Verdict;
}

const MAX_SHOWN_MESSAGES = 60;

/** Its sizes are numbers of replicas. Default: 3. */
export function storeStage<Program>(stage: StoreStage<Program>): Rung<Program> {
  const { name, property, sizes = [3], seeds, budget, consistency, check } = stage;
  const { nodeProgram = (program) => program as NodeProgram } = stage;
  if (!['linearizable', 'sequential', 'eventual'].includes(consistency))
    throw new TypeError(`The stage '${name}' needs a consistency: 'linearizable', 'sequential' or 'eventual'.`);
  return caseStage({
    ...{ name, property, sizes, ...(seeds !== undefined && { seeds }), ...(budget && { budget }) },
    check(program, trial) {
      const protocol = protocolOf((setting) => withTrackedCalls(nodeProgram(program, setting, trial)), stage);
      const scenario = scenarioFor(protocol, stage, trial.size, trial.seed);
      const options = stage.latency ? { latency: stage.latency } : {};
      const result = runTrial(protocol, scenario, { ...options, isTraced: check !== undefined });
      if (result.failure?.verdict === 'unknown') return { verdict: 'unknown', sentence: result.failure.sentence };
      if (result.failure) {
        const { failure, run } = shrink(protocol, scenario, options);
        return fail(failure.sentence, run);
      }
      const outcome = outcomeOf(check?.(result, trial));
      if (outcome.verdict !== 'fail' || outcome.story) return outcome;
      const flights = result.run.trace.flights.slice(0, MAX_SHOWN_MESSAGES);
      const notes = result.run.trace.notes.filter(({ atMs }) => atMs <= (flights.at(-1)?.sentMs ?? 0));
      return fail(outcome.sentence, { ...result.run, trace: { flights, notes } });
    },
  });
}

/** One run as in a `storeStage`, for a chart or a `caseStage`. */
export function runStore(
  program: NodeProgram | Protocol['program'],
  options: StoreOptions & { readonly replicas: number; readonly seed: number },
): Trial {
  const protocol = protocolOf(typeof program === 'function' ? program : () => program, options);
  return runTrial(protocol, scenarioFor(protocol, options, options.replicas, options.seed), options);
}

function protocolOf(program: Protocol['program'], options: StoreOptions): Protocol {
  const { consistency, faults = [], workload = {}, services = {}, monitor } = options;
  return {
    ...{ name: 'exercise', title: 'Exercise', source: "the learner's file", omits: [] },
    ...{ consistency, workload, services, tolerates: faults, program },
    invariant(setting) {
      const see = monitor?.(setting);
      return ({ name }, sent) => see?.(name, sent);
    },
  };
}

function scenarioFor(protocol: Protocol, options: StoreOptions, replicas: number, seed: number): Scenario {
  const generated = scenarioOf(protocol, seed, replicas, options.roundTripMs);
  return { ...generated, ...options.scenario?.(generated) };
}
