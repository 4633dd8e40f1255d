/** The last phase of a run: some replicas stay down, and the others must serve the clients. */
import type { Fault } from '../net/faults.ts';
import { createRandom } from '../stats/random.ts';

/** Replicas stay crashed, are cut off from all other servers, can only send to them, or can only receive from them. */
export const OUTAGES = ['crash', 'partition', 'send-only', 'receive-only'] as const;

export type OutageKind = (typeof OUTAGES)[number];

export interface PlannedOutage {
  readonly kind: OutageKind;
  readonly includesLeader: boolean;
  /** Chooses the other replicas. */
  readonly seed: number;
}

const LOST = { partition: {}, 'send-only': { lost: 'in' }, 'receive-only': { lost: 'out' } } as const;

/** @param count - how many of the replicas it affects. */
export function outageFault(
  { kind, includesLeader, seed }: PlannedOutage,
  { replicas, servers }: { readonly replicas: readonly string[]; readonly servers: readonly string[] },
  leader: string | undefined,
  count: number,
  period: Pick<Fault, 'startMs' | 'endMs'>,
): Fault & { readonly nodes: readonly string[] } {
  const followers = createRandom(seed).shuffled(replicas.filter((node) => node !== leader));
  const nodes = (includesLeader && leader ? [leader, ...followers] : followers).slice(0, count);
  if (kind === 'crash') return { kind, nodes, ...period };
  const others = servers.filter((node) => !nodes.includes(node));
  return { kind: 'partition', nodes, others, ...LOST[kind], ...period };
}
