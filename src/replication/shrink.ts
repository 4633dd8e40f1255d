/** Makes a failing scenario smaller, and cuts its trace down to what led to the failure. */
import { fewestEvents } from '../net/replay.ts';
import type { Run } from '../net/trace.ts';
import type { Protocol } from './protocol.ts';
import { type Failure, runTrial, type Scenario, type TrialOptions } from './trial.ts';

export interface Counterexample {
  readonly scenario: Scenario;
  readonly failure: Failure;
  /** The end of the run, up to the failure. */
  readonly run: Run;
}

/** Any change reorders a run, so a smaller scenario gets this many seeds to fail with. */
const SEEDS_PER_CHANGE = 6;
/** Counted, not timed, so that the result is the same on every machine. */
const MAX_EVENTS = 400_000;
const MAX_SHOWN_MESSAGES = 60;

/** @param failing - a scenario in which the protocol fails. The result violates the same property. */
export function shrink(protocol: Protocol, failing: Scenario, options: TrialOptions = {}): Counterexample {
  let scenario = failing;
  const first = runTrial(protocol, failing, options);
  let { failure } = first;
  if (failure?.verdict !== 'fail') throw new RangeError('This scenario does not fail, so there is nothing to shrink.');
  const { property } = failure;
  let events = 0;

  const accepts = (change: Partial<Scenario>): boolean => {
    for (let nth = 0; nth < SEEDS_PER_CHANGE && events < MAX_EVENTS; nth++) {
      const smaller = { ...scenario, ...change, seed: scenario.seed + nth };
      const { failure: found, counts } = runTrial(protocol, smaller, { ...options, maxMs: failure!.atMs });
      events += counts.events;
      if (found?.verdict !== 'fail' || found.property !== property || found.atMs > failure!.atMs) continue;
      [scenario, failure] = [smaller, found];
      return true;
    }
    return false;
  };
  const begunFaults = (): Scenario['faults'] => scenario.faults.filter(({ atMs }) => atMs <= failure!.atMs);

  // What triggers have caused can be left out one by one only as plain faults.
  if (scenario.triggers?.length) accepts({ faults: first.struck, triggers: [] });
  accepts({ faults: begunFaults() });
  if (scenario.replicas > 3) accepts({ replicas: 3 });
  if (!accepts({ faults: [] })) fewestEvents(scenario.faults, (faults) => accepts({ faults }));
  while (scenario.clients > 1 && accepts({ clients: scenario.clients - 1 }));
  if (scenario.workload.keys > 1) accepts({ workload: { ...scenario.workload, keys: 1 } });
  const { run, failure: last } = runTrial(protocol, scenario, { ...options, isTraced: true });
  failure = last?.verdict === 'fail' ? last : failure;
  return { scenario: { ...scenario, faults: begunFaults() }, failure, run: upTo(run, failure) };
}

/** An invariant may be violated by what the last step sends, so those messages are kept. */
function upTo({ nodes, trace, faults }: Run, { atMs, property }: Failure): Run {
  const flights = trace.flights
    .filter(({ sentMs }) => sentMs < atMs || property === 'invariant')
    .slice(-MAX_SHOWN_MESSAGES)
    .map((flight) =>
      (flight.arrivedMs ?? 0) > atMs
        ? { ...flight, arrivedMs: null, arrivedStep: null, fate: 'on its way' as const }
        : flight,
    );
  const fromMs = flights[0]?.sentMs ?? 0;
  const notes = trace.notes.filter((note) => fromMs <= note.atMs && note.atMs <= atMs);
  return { nodes, trace: { flights, notes }, faults: faults.filter(({ startMs }) => startMs <= atMs) };
}
