/** What the seeds of `nemesis` stand for. */
import { createHash } from 'node:crypto';
import { findProtocols } from '../../src/replication/find.ts';
import { mixedScenarioOf } from '../../src/replication/mix.ts';
import { runTrial } from '../../src/replication/trial.ts';

const SEEDS = Array.from({ length: 200 }, (_, at) => at + 1);
const RUN_SEEDS = SEEDS.slice(0, 12);

/** Correcting a protocol changes its runs, so only those of two are pinned: one without a leader, and one with. */
const PINNED_RUNS = ['abd', 'multi-paxos'];

/** The last digits of Math.pow and Math.log differ between versions of V8. */
const rounded = (_: string, value: unknown): unknown => (typeof value === 'number' ? value.toFixed(3) : value);

const digestOf = (value: unknown): string =>
  createHash('sha256').update(JSON.stringify(value, rounded)).digest('hex').slice(0, 16);

/** Of each protocol's scenarios (cluster, workload and planned faults), and of the faults and histories of some runs. */
export async function seedDigests(): Promise<Record<string, string>> {
  const digests: Record<string, string> = {};
  for (const { protocol } of await findProtocols()) {
    const { name } = protocol;
    digests[`${name}: scenarios`] = digestOf(SEEDS.map((seed) => mixedScenarioOf(protocol, seed)));
    if (!PINNED_RUNS.includes(name)) continue;
    const trials = RUN_SEEDS.map((seed) => runTrial(protocol, mixedScenarioOf(protocol, seed)));
    digests[`${name}: runs`] = digestOf(trials.map(({ struck, history }) => [struck, history]));
  }
  return digests;
}
