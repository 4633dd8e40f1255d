/** What the workloads share: their interface, and the course of a test. */
import { createRandom } from '../../stats/random.ts';
import type { Fields } from './messages.ts';
import type { ProcessNetwork } from './process-network.ts';

export interface Timing {
  /** Clients issue operations for at least this long. */
  readonly durationMs: number;
  readonly hasPartitions: boolean;
  /** For an answer that must come: to `init`, and to a read while the network is whole. */
  readonly timeoutMs: number;
  /** From the end of the workload until the nodes must have converged, or serve clients again. */
  readonly recoveryMs: number;
}

export interface Judged {
  readonly verdict: 'pass' | 'fail' | 'inconclusive';
  readonly sentence: string;
}

export interface Outcome {
  readonly type: string;
  readonly outcome: 'ok' | 'fail' | 'unknown';
}

/** Runs clients against initialized nodes. The verdict is computed later, when the nodes have been stopped. */
export type Workload = (
  network: ProcessNetwork,
  timing: Timing,
) => Promise<{ readonly outcomes: readonly Outcome[]; judge(): Judged }>;

export const [CLIENTS, CLIENT_TIMEOUT_MS, MAX_PAUSE_MS] = [5, 1000, 50];

/** The second and the fourth have a partition. */
const PHASES = 5;
/** On a slow machine a phase lasts longer, so that it still tests something. */
const MIN_OPERATIONS_PER_PHASE = 3 * CLIENTS;

/**
 * Partitions and heals the network while clients work. A partition cuts off the node with the most traffic in the phase
 * before, as the likely leader. Both directions count: a follower that forwards requests may send more than its leader.
 *
 * @param ended - counts the clients' operations that have ended.
 * @param isExercised - has the phase that began at that time shown what it can? It may take `recoveryMs` for that, so that
 * it outlasts the nodes' election timeouts.
 */
export async function runPhases(
  network: ProcessNetwork,
  timing: Timing,
  ended: () => number,
  isExercised: (startMs: number) => boolean = () => true,
): Promise<void> {
  const random = createRandom(Math.floor(Math.random() * 2 ** 31));
  const minority = Math.min(network.nodes.length - 1, Math.max(1, (network.nodes.length - 1) >> 1));
  const trafficOf = (node: string): number => network.traffic.get(node) ?? 0;
  for (let phase = 0; phase < PHASES; phase++) {
    const [busiest] = random.shuffled(network.nodes).sort((a, b) => trafficOf(b) - trafficOf(a));
    const others = random.shuffled(network.nodes.filter((node) => node !== busiest));
    network.isolated = timing.hasPartitions && phase % 2 === 1 ? [busiest, ...others].slice(0, minority) : [];
    network.traffic.clear();
    const [startMs, enough] = [network.now(), ended() + MIN_OPERATIONS_PER_PHASE];
    await network.until(() => network.now() >= startMs + timing.durationMs / PHASES && ended() >= enough);
    if (timing.hasPartitions && phase < PHASES - 1)
      await network.until(() => isExercised(startMs), startMs + timing.recoveryMs - network.now());
  }
}

/** Asks every node until it answers, if only with an error. A node may drop requests, as during an election. */
export function readEverywhere(network: ProcessNetwork, read: Fields, timeoutMs: number): Promise<Fields[]> {
  const deadlineMs = network.now() + timeoutMs;
  return Promise.all(
    network.nodes.map(async (node) => {
      const call = network.caller();
      for (let waitMs = CLIENT_TIMEOUT_MS; network.now() < deadlineMs; waitMs *= 2) {
        const reply = await call(node, read, Math.min(waitMs, deadlineMs - network.now()));
        if (reply) return reply;
      }
      throw network.silent(node, read, timeoutMs);
    }),
  );
}
