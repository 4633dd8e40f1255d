/** One simulated run of a protocol with clients and faults, and its verdict. Equal scenarios give equal runs. */
import { listed } from '../io/counted.ts';
import { type LinkLatency, uniform } from '../net/latency.ts';
import { type Counts, Network } from '../net/network.ts';
import type { NodeProgram } from '../net/program.ts';
import type { Topology } from '../net/topologies.ts';
import type { Run } from '../net/trace.ts';
import { createRandom } from '../stats/random.ts';
import client, { type ClientState, InvalidReply, isFinished, REPEAT_FINAL, type Workload } from './client.ts';
import { type Violation, violationOf } from './consistency.ts';
import type { History } from './history.ts';
import { type FaultPlan, injectFaults } from './inject.ts';
import { type PlannedFault, planFaults } from './nemesis.ts';
import { Observer } from './observer.ts';
import { type OutageKind, outageFault, type PlannedOutage } from './outage.ts';
import type { Protocol, Replica, Setting } from './protocol.ts';

/** All its faults end at the workload's `untilMs`, when the network heals. */
export interface Scenario extends FaultPlan {
  readonly seed: number;
  readonly replicas: number;
  readonly clients: number;
  readonly roundTripMs: number;
  readonly maxBatch: number;
  readonly workload: Workload;
  /** It begins once the final operations have succeeded, and the clients then repeat them. */
  readonly outage?: PlannedOutage | undefined;
}

export interface TrialOptions {
  /** Default: from 5 to 50 % of the scenario's round trip. */
  readonly latency?: LinkLatency;
  readonly isTraced?: boolean;
  /** `false` skips the rules of rule.ts, which read the whole log at each step. */
  readonly checksRules?: boolean;
  /** A run that has not ended by then fails. */
  readonly maxMs?: number;
}

export interface Failure extends Violation {
  /** `liveness`: the final operations did not succeed after the network had healed, or during an outage. */
  readonly property: 'invariant' | 'consistency' | 'liveness' | 'interface';
}

export interface Trial {
  readonly failure: Failure | null;
  readonly history: History;
  readonly counts: Counts;
  /** Its trace is empty unless `isTraced`. */
  readonly run: Run;
  /** The faults that began, those of triggers too. As the faults of a scenario without triggers, they repeat the run. */
  readonly struck: readonly PlannedFault[];
  /** `null`: the run had none. `down`: the number of replicas that it affected. */
  readonly outage: { readonly kind: OutageKind; readonly down: number; readonly isAvailable: boolean } | null;
}

/** In round trips. */
const [DURATION, TIMEOUT, SETTLING, RECOVERY] = [100, 6, 30, 500];

/** A run with more messages per replica and round trip is a message storm. */
const MAX_MESSAGE_RATE = 200;

/** A scenario with the faults that the protocol tolerates, as exercises are graded with. mix.ts builds harder ones on it. */
export function scenarioOf(protocol: Protocol, seed: number, replicas = 5, roundTripMs = 20): Scenario {
  const random = createRandom(seed);
  const untilMs = DURATION * roundTripMs;
  const workload: Workload = {
    ...{ operations: ['read', 'read', 'write', 'cas', 'add'], keys: 1 + random.below(3), sessions: 1 },
    ...{ timeoutMs: TIMEOUT * roundTripMs, maxAttempts: 3, retriesWrites: true, roamsOneIn: 4 },
    ...{ maxPauseMs: 2 ** random.below(3) * roundTripMs, untilMs, finalFromMs: untilMs + SETTLING * roundTripMs },
    ...protocol.workload,
  };
  const faults = planFaults(random, protocol.tolerates, untilMs, roundTripMs);
  return {
    seed,
    replicas,
    clients: 2 + random.below(3),
    roundTripMs,
    maxBatch: [1, 4, 256][random.below(3)],
    workload,
    faults,
  };
}

export interface Cluster {
  readonly replicas: readonly string[];
  /** The replicas and the services. */
  readonly servers: readonly string[];
  readonly clients: readonly string[];
  readonly topology: Topology;
}

/** Replicas n1, n2 … and the services are all connected. Clients client1, client2 … ask the replicas. */
export function clusterOf(
  { services = {} }: { readonly services?: object },
  { replicas: count, clients: clientCount }: Pick<Scenario, 'replicas' | 'clients'>,
): Cluster {
  const named = (prefix: string, length: number): string[] => Array.from({ length }, (_, i) => `${prefix}${i + 1}`);
  const [replicas, clients] = [named('n', count), named('client', clientCount)];
  const servers = [...replicas, ...Object.keys(services)];
  const topology: Topology = Object.fromEntries([
    ...servers.map((node) => [node, servers.filter((other) => other !== node)]),
    ...clients.map((node) => [node, replicas]),
  ]);
  return { replicas, servers, clients, topology };
}

/** Ends a run from within a step. */
class Stop extends Error {
  readonly property: Failure['property'];

  constructor(property: Failure['property'], sentence: string) {
    super(sentence);
    this.property = property;
  }
}

/** @throws whatever the protocol's program throws. */
export function runTrial(protocol: Protocol, scenario: Scenario, options: TrialOptions = {}): Trial {
  const { seed, roundTripMs, maxBatch, workload } = scenario;
  const {
    latency = uniform(roundTripMs / 20, roundTripMs / 2),
    isTraced = false,
    checksRules = true,
    maxMs = Number.POSITIVE_INFINITY,
  } = options;
  const { replicas, servers, clients, topology } = clusterOf(protocol, scenario);
  const setting: Setting = { replicas, roundTripMs, maxBatch };
  const invariant = protocol.invariant?.(setting, checksRules ? protocol.program : undefined);
  const victims = { ...setting, servers, administer: protocol.administer?.bind(protocol, setting) };
  const observer = new Observer(replicas, roundTripMs);
  const struck: PlannedFault[] = [];
  let outage: Trial['outage'] = null;
  let ticks = 0;

  const programOf = (node: string): NodeProgram =>
    clients.includes(node)
      ? client({ ...workload, number: clients.indexOf(node) + 1 }, () => ++ticks)
      : (protocol.services?.[node] ?? protocol.program)(setting);
  const network: Network = new Network(programOf, topology, { seed, latency, isTraced });
  const replicaOf = (name: string): Replica<unknown, unknown> => ({
    name,
    state: network.stateOf(name),
    disk: network.diskOf(name),
  });
  let maxMessages =
    MAX_MESSAGE_RATE * replicas.length * (workload.untilMs / roundTripMs + SETTLING) * workload.sessions;
  network.afterStep = (name, sent) => {
    if (network.nowMs > maxMs) throw new Stop('liveness', `The run has not ended after ${Math.round(maxMs)} ms.`);
    if (!replicas.includes(name)) return;
    observer.see(name, sent, network.nowMs);
    const sentence = invariant?.(replicaOf(name), sent);
    if (sentence !== undefined) throw new Stop('invariant', sentence);
    if (network.counts.messages > maxMessages)
      throw new Stop('liveness', `The nodes sent more than ${maxMessages.toLocaleString('en')} messages.`);
  };
  const states = (): ClientState[] => clients.map((node) => network.stateOf(node) as ClientState);

  /** @param since - what has happened, for the sentence if the operations do not succeed in time. */
  function runFinalOperations(fromMs: number, since: string): void {
    const deadlineMs = fromMs + RECOVERY * roundTripMs;
    while (!states().every((state) => isFinished(state, workload))) {
      if (network.nowMs >= deadlineMs)
        throw new Stop(
          'liveness',
          `${since}, but at ${Math.round(deadlineMs)} ms the clients still cannot write and read.`,
        );
      network.run(network.nowMs + roundTripMs);
    }
  }

  function runOutage(planned: PlannedOutage): void {
    const down = protocol.maxDown?.(replicas.map(replicaOf)) ?? (replicas.length - 1) >> 1;
    if (!(Number.isInteger(down) && down >= 0 && down < replicas.length))
      throw new RangeError(
        `Expected maxDown to return a whole number from 0 to ${replicas.length - 1}, found ${down}.`,
      );
    if (down === 0) return;
    const { kind } = planned;
    const period = { startMs: network.nowMs, endMs: network.nowMs + (RECOVERY + 1) * roundTripMs };
    const fault = outageFault(planned, victims, observer.leader, down, period);
    network.inject(fault);
    maxMessages += MAX_MESSAGE_RATE * replicas.length * RECOVERY * workload.sessions;
    for (const node of clients) network.request(node, REPEAT_FINAL);
    outage = { kind, down, isAvailable: false };
    try {
      const since = `Since ${Math.round(period.startMs)} ms the only fault is an outage of ${listed(fault.nodes)} (${kind}), and ${replicas.length - down} of ${replicas.length} replicas are healthy`;
      runFinalOperations(period.startMs, since);
      outage = { kind, down, isAvailable: true };
    } catch (error) {
      const isStall = error instanceof Stop && error.property === 'liveness';
      if (!isStall || protocol.availableDuring?.includes(kind)) throw error;
    }
  }

  let stop: Failure | null = null;
  try {
    injectFaults(network, scenario, workload.untilMs, observer, victims, (fault) => struck.push(fault));
    network.heal();
    if (workload.finalFromMs !== undefined) {
      runFinalOperations(
        workload.finalFromMs,
        `All faults ended at ${Math.round(Math.min(network.nowMs, workload.untilMs))} ms`,
      );
      if (scenario.outage) runOutage(scenario.outage);
    }
  } catch (error) {
    if (!(error instanceof Stop || error instanceof InvalidReply)) throw error;
    const property = error instanceof Stop ? error.property : 'interface';
    stop = { verdict: 'fail', property, sentence: error.message, atMs: network.nowMs, calls: [] };
  }
  const history = states().flatMap((state) => state.history);
  const violation = violationOf(history, protocol.consistency);
  // A wrong result comes before the end of the run, and so explains more.
  const failure =
    violation?.verdict === 'fail' || (violation && !stop) ? { ...violation, property: 'consistency' as const } : stop;
  const run = { nodes: [...clients, ...servers], trace: network.trace, faults: network.faults };
  return { failure, history, counts: network.counts, run, struck, outage };
}
