/** Three replicas and a client, each on a pinned thread. Every trial starts a new cluster. */
import { join } from 'node:path';
import type { Params } from '../../src/contract.ts';
import { sourcePath } from '../../src/io/paths.mjs';
import { CannotMeasure } from '../../src/lab/harness/errors.ts';
import type { DrivenScenario, Driver } from '../../src/lab/measure/driver.ts';
import type { Profile } from '../../src/net/workers/stopwatch.ts';
import { violationOf } from '../../src/replication/consistency.ts';
import { runOnThreads } from '../../src/replication/on-threads.ts';
import { median } from '../../src/stats/median.ts';
import { clientsTrial, DRIVEN, isUpdate, latencyMs, succeeded, UPDATE_LATENCY } from './outcome.ts';
import { MAX_BATCH, type ProtocolSubject, REPLICAS, workloadOf } from './protocols.ts';

/** The protocols' timeouts are multiples of it. A thread that waits for its CPU must not look crashed. */
const ROUND_TRIP_MS = 10;

const KEYS = 64;

/** All operations on so many keys are checked. A consistent history stays consistent without the other keys. */
const CHECKED_KEYS = 4;

/** Starting and ending the threads, on the reference machine. */
const START_MS = 130;

/** The first leader is elected and the code is optimized during the warm-up. */
function phasesOf(durationMs: number): { warmupMs: number; measuredMs: number } {
  return { warmupMs: Math.max(350, 4 * durationMs), measuredMs: Math.max(150, 2 * durationMs) };
}

export type Share = `${keyof Profile}Share`;

/** The figures of a profiled trial, which add up to 1. */
export const SHARES: readonly Share[] = ['jsonShare', 'copyingShare', 'linkShare', 'programShare', 'runtimeShare'];

function sharesOf(profile: Profile): Record<string, number> {
  const totalMs = Object.values(profile).reduce((sum, ms) => sum + ms, 0);
  return Object.fromEntries(Object.entries(profile).map(([part, ms]) => [`${part}Share`, ms / totalMs]));
}

const driver: Driver = {
  expectedMs(durationMs, slowdown) {
    const { warmupMs, measuredMs } = phasesOf(durationMs);
    return slowdown * START_MS + warmupMs + measuredMs;
  },

  async trial({ subject, params, cpus, memory }, durationMs, seed) {
    if (memory) throw new CannotMeasure('--memory cannot place the rings between nodes');
    const { protocol } = subject.spec as ProtocolSubject;
    const { warmupMs, measuredMs } = phasesOf(durationMs);
    const untilMs = warmupMs + measuredMs;
    const workload = workloadOf(protocol, {
      keys: KEYS,
      sessions: params.sessions,
      timeoutMs: 10 * ROUND_TRIP_MS,
      untilMs,
    });
    const { history, counts, pinnings, profile } = await runOnThreads(
      { path: subject.path, protocol },
      { seed, replicas: REPLICAS, clients: 1, roundTripMs: ROUND_TRIP_MS, maxBatch: MAX_BATCH, workload },
      {
        pin: cpus.includes(null) ? 'none' : [...new Set(cpus)].join(),
        transport: params.postMessage ? 'postMessage' : 'rings',
        ...(params.profiled === 1 && { profileFromMs: warmupMs }),
      },
    );
    const all = succeeded(history);
    const measured = all.filter(({ endMs }) => endMs >= warmupMs && endMs < untilMs);
    const reads = measured.filter((call) => !isUpdate(call)).map(latencyMs);
    const checked = history.filter(({ operation }) => operation.key < CHECKED_KEYS);
    const clients = clientsTrial({
      ops: measured.length,
      durationMs: measuredMs,
      samplesMs: measured.filter(isUpdate).map(latencyMs),
      figures: {
        messagesPerOp: counts.messages / all.length,
        ...(reads.length > 0 && { readNs: 1e6 * median(reads) }),
        ...(profile && sharesOf(profile)),
      },
      violation: violationOf(checked, protocol.consistency),
    });
    return { threads: [clients], pinnings: Object.values(pinnings) };
  },
};

const CLUSTER = {
  ...DRIVEN,
  params: {
    sessions: { default: 1, what: 'operations that the client keeps in flight' },
    services: { default: 0, what: 'threads that hold no replica, such as a configuration service' },
    postMessage: { default: 0, what: '1: messages travel by postMessage instead of rings' },
    profiled: { default: 0, what: '1: the threads time the parts of their work' },
  },
  limits: () => ({ maxFigures: Object.fromEntries(SHARES.map((name) => [name, 1])) }),
  roles: ({ services }: Params) => [...Array(REPLICAS).fill('replica'), ...Array(services).fill('service'), 'client'],
};

const path = join(sourcePath(import.meta.dirname), 'on-threads.ts');

export const ON_THREADS: readonly DrivenScenario[] = [
  {
    ...{ path, driver },
    spec: {
      ...{ ...CLUSTER, ...UPDATE_LATENCY, name: 'cluster-latency', title: 'Updates of a cluster on threads' },
      question: 'How long does an update take?',
    },
  },
  {
    ...{ path, driver },
    spec: {
      ...{ ...CLUSTER, name: 'cluster-throughput', title: 'A cluster on threads under load' },
      question: 'How many reads and updates does it complete per second?',
      metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
      ...{ operations: 'operations', value: 'operations-over-time' },
    },
  },
];
