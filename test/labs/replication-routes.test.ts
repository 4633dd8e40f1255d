import { expect, test } from 'vitest';
import { isUpdate, latencyMs, succeeded } from '../../labs/replication/outcome.ts';
import { MAX_BATCH, PROTOCOLS, REPLICAS, workloadOf } from '../../labs/replication/protocols.ts';
import { uniform } from '../../src/net/latency.ts';
import { runTrial } from '../../src/replication/trial.ts';

test('a client of chain replication is not redirected between head and tail', () => {
  const chain = PROTOCOLS.find(({ spec }) => spec.name === 'chain')!.spec.protocol;
  const workload = workloadOf(chain, { keys: 1, sessions: 1, timeoutMs: 100, untilMs: 400 });
  const scenario = { replicas: REPLICAS, maxBatch: MAX_BATCH, seed: 1, clients: 1, roundTripMs: 10, faults: [] };
  const { history, failure } = runTrial(chain, { ...scenario, workload }, { latency: uniform(1, 1) });
  const calls = succeeded(history).filter(({ startMs }) => startMs >= 200);
  const hopsOf = (ofUpdates: boolean) => new Set(calls.filter((call) => isUpdate(call) === ofUpdates).map(latencyMs));
  expect(failure).toBeNull();
  expect(hopsOf(true)).toEqual(new Set([4]));
  expect(hopsOf(false)).toEqual(new Set([2]));
});
