/** The same programs on the simulated network: latency over two kinds of links, and the outage after a fault. */
import { join } from 'node:path';
import { setImmediate as immediate } from 'node:timers/promises';
import type { Params } from '../../src/contract.ts';
import { sourcePath } from '../../src/io/paths.mjs';
import type { DrivenScenario, Driver } from '../../src/lab/measure/driver.ts';
import type { PlannedFault } from '../../src/replication/nemesis.ts';
import type { Protocol } from '../../src/replication/protocol.ts';
import { runTrial } from '../../src/replication/trial.ts';
import { LAN } from '../../src/results/values/network-latencies.ts';
import { median } from '../../src/stats/median.ts';
import { ONE_LAN, THREE_CONTINENTS } from './links.ts';
import { clientsTrial, DRIVEN, isUpdate, latencyMs, type Observed, succeeded, UPDATE_LATENCY } from './outcome.ts';
import { MAX_BATCH, type ProtocolSubject, REPLICAS, workloadOf } from './protocols.ts';

const CLUSTER = { replicas: REPLICAS, maxBatch: MAX_BATCH };

/** Each run elects its own leader, whose place decides the latency. So a trial pools equally many updates of several. */
const [RUNS, UPDATES_PER_RUN] = [12, 3];

/** In round trips. */
const [SETTLING, LATENCY_RUN, CLIENT_TIMEOUT] = [20, 50, 10];

function latencies(protocol: Protocol, { continents }: Params, seed: number): Observed {
  const { latency, roundTripMs } = continents > 1 ? THREE_CONTINENTS : ONE_LAN;
  const [timeoutMs, untilMs] = [CLIENT_TIMEOUT * roundTripMs, LATENCY_RUN * roundTripMs];
  // The pauses keep a client of local reads from flooding the simulation.
  const workload = { ...workloadOf(protocol, { keys: 1, sessions: 1, timeoutMs, untilMs }), maxPauseMs: roundTripMs };
  const runs = Array.from({ length: RUNS }, (_, run) => {
    const scenario = { ...CLUSTER, seed: (seed * RUNS + run) >>> 0, clients: 1, roundTripMs, workload, faults: [] };
    const { history, failure } = runTrial(protocol, scenario, { latency, checksRules: false });
    const calls = succeeded(history).filter(({ startMs }) => startMs >= SETTLING * roundTripMs);
    const [updates, reads] = [true, false].map((kind) =>
      calls
        .filter((call) => isUpdate(call) === kind)
        .slice(0, UPDATES_PER_RUN)
        .map(latencyMs),
    );
    return { updates, reads, failure };
  });
  const [samplesMs, reads] = [runs.flatMap(({ updates }) => updates), runs.flatMap(({ reads }) => reads)];
  return {
    ops: samplesMs.length,
    durationMs: samplesMs.reduce((sum, ms) => sum + ms, 0),
    samplesMs,
    figures: reads.length > 0 ? { readNs: 1e6 * median(reads) } : {},
    violation: runs.find(({ failure }) => failure)?.failure ?? null,
  };
}

/** Timeouts must allow for pauses of a process, which are far longer than a round trip in a LAN. */
const FAULT_ROUND_TRIP_MS = 10;

/** The fault lasts to the end of the run. */
const [FAULT_AT_MS, FAULT_MS] = [150, 300];

/** By the parameter `fault`. Without one, the longest gap between updates is that of the client's own pauses. */
export const FAULTS = [null, 'crash', 'partition'] as const;

function outage(protocol: Protocol, { sessions, fault }: Params, seed: number): Observed {
  const [roundTripMs, untilMs] = [FAULT_ROUND_TRIP_MS, FAULT_AT_MS + FAULT_MS];
  const usual = workloadOf(protocol, { keys: 8, sessions, timeoutMs: roundTripMs, untilMs });
  const workload = { ...usual, maxPauseMs: roundTripMs };
  const kind = FAULTS[fault];
  const faults: PlannedFault[] =
    kind === null ? [] : [{ kind, atMs: FAULT_AT_MS, durationMs: FAULT_MS, target: 'leader', seed, isolates: true }];
  const scenario = { ...CLUSTER, seed, clients: 1, roundTripMs, workload, faults };
  const { history, failure } = runTrial(protocol, scenario, { latency: ONE_LAN.latency, checksRules: false });
  const updates = succeeded(history).filter((call) => isUpdate(call) && call.endMs >= FAULT_AT_MS);
  const times = [FAULT_AT_MS, ...updates.map(({ endMs }) => endMs), untilMs].sort((a, b) => a - b);
  const longestMs = Math.max(...times.slice(1).map((atMs, nth) => atMs - times[nth]));
  return {
    ops: 1,
    durationMs: FAULT_MS,
    samplesMs: [longestMs],
    figures: {},
    violation: failure,
  };
}

/** What a trial takes on the reference machine. */
const TRIAL_MS = 25;

function simulation(observe: typeof latencies): Driver {
  return {
    isSimulation: true,
    expectedMs: (_, slowdown) => slowdown * TRIAL_MS,
    async trial({ subject, params }, _, seed) {
      await immediate(); // lets Ctrl-C through
      return {
        threads: [clientsTrial(observe((subject.spec as ProtocolSubject).protocol, params, seed))],
        pinnings: [{ pinned: false, verified: false, reason: 'not asked for' }],
      };
    },
  };
}

const path = join(sourcePath(import.meta.dirname), 'simulated.ts');
const SIMULATOR = { ...DRIVEN, roles: () => ['simulator'] };

export const SIMULATED: readonly DrivenScenario[] = [
  {
    ...{ path, driver: simulation(latencies) },
    spec: {
      ...{ ...SIMULATOR, ...UPDATE_LATENCY, name: 'simulated-latency', title: 'Updates over simulated links' },
      question: 'How long does an update take?',
      // An update needs at least one round trip to a replica.
      limits: () => ({ serialNs: LAN.ns }),
      params: {
        continents: { default: 1, what: '1: all nodes are in one LAN; 3: each replica is on another continent' },
      },
    },
  },
  {
    ...{ path, driver: simulation(outage) },
    spec: {
      ...{ ...SIMULATOR, name: 'simulated-outage', title: 'A fault of the leader in a simulated LAN' },
      question: 'For how long does no update succeed?',
      ...{ metric: { name: 'outage', unit: 'ns', better: 'lower' }, operations: 'outages', value: 'median-sample' },
      params: {
        sessions: { default: 6, what: 'operations that the client keeps in flight' },
        fault: { default: 0, what: '0: none; 1: the leader crashes; 2: it is cut off from the other servers' },
      },
    },
  },
];
