/** Plans faults, and aims them during a run at whichever node leads then. The name is Jepsen's. */
import type { Network } from '../net/network.ts';
import type { Body } from '../net/program.ts';
import { createRandom, type Random } from '../stats/random.ts';
import type { Activity } from './observer.ts';

/** Those that an asynchronous protocol with a disk must tolerate. */
export const CRASH_RECOVERY = [
  'partition',
  'crash',
  'crash while sending',
  'restarts',
  'pause',
  'drop',
  'delay',
  'duplicate',
  'skew',
] as const;

/** `restarts`: many in a row, each without downtime. `amnesia`: a crash that erases the disk. `administer`: see `Protocol.administer`. */
export type FaultKind = (typeof CRASH_RECOVERY)[number] | 'amnesia' | 'administer';

export const FAULT_KINDS: readonly FaultKind[] = [...CRASH_RECOVERY, 'amnesia', 'administer'];

const TARGETS = ['leader', 'next leader', 'any'] as const;

export interface PlannedFault {
  readonly kind: FaultKind;
  readonly atMs: number;
  readonly durationMs: number;
  /** `next leader`: it waits until another node leads, and then hits that one within two round trips. */
  readonly target: (typeof TARGETS)[number];
  /** Hits this replica instead of the leader. */
  readonly node?: string;
  /** For its own random choices, so that leaving out one fault does not change the others. */
  readonly seed: number;
  /** A partition cuts off exactly `count` replicas, in both directions, instead of taking a random shape. */
  readonly isolates?: true;
  /** A partition replaces the last abrupt one, and also loses the messages on their way, such as its target's latest. */
  readonly isAbrupt?: boolean;
  /** It hits this many replicas at once, the target among them. Default: one, or for a partition a random minority. */
  readonly count?: number;
  /** Of a drop, a delay or a duplicate: the share of the messages. Default: from 0.1 to 0.7. */
  readonly chance?: number;
  /** The most by which a message is delayed (default: ten round trips), or its duplicate (default: 0). */
  readonly byMs?: number;
  /** A drop, a delay or a duplicate affects only the message types of this activity. */
  readonly activity?: Activity;
}

/**
 * Each plan uses only some of the kinds and has its own pace, which finds more bugs than one mix of all (Groce et al., Swarm
 * testing, ISSTA 2012).
 */
export function planFaults(
  random: Random,
  kinds: readonly FaultKind[],
  untilMs: number,
  roundTripMs: number,
): PlannedFault[] {
  // Most published bugs need several changes of leader in a row, which a partition brings about best.
  const isLeaderHunt = kinds.includes('partition') && random.below(3) === 0;
  const drawn = random.shuffled(kinds).slice(0, isLeaderHunt ? random.below(2) : 1 + random.below(4));
  const used = isLeaderHunt ? [...drawn, 'partition' as const] : drawn;
  const targets = isLeaderHunt ? (['next leader'] as const) : random.shuffled(TARGETS).slice(random.below(3));
  const gapMs = (isLeaderHunt ? 1 : 4) * 2 ** random.below(3) * roundTripMs;
  const longestMs = 6 * 2 ** random.below(isLeaderHunt ? 2 : 3) * roundTripMs;
  const plan: PlannedFault[] = [];
  for (let atMs = gapMs * random.next(); used.length > 0 && atMs < untilMs; atMs += 2 * gapMs * random.next()) {
    const [kind, target] = [used[random.below(used.length)], targets[random.below(targets.length)]];
    plan.push({ kind, atMs, durationMs: longestMs * random.next(), target, seed: random.below(2 ** 32) });
  }
  return plan;
}

/** Strikes again and again, each time at a replica that has just begun an activity, such as a campaign. */
export interface Trigger {
  /** They strike together. `atMs` is the longest wait after that moment, `count` the most replicas, and `durationMs` the mean. */
  readonly faults: readonly PlannedFault[];
  readonly activity: Activity;
  /** The share of those moments at which it strikes. */
  readonly chance: number;
}

const RESTARTS = 12;

export interface Victims {
  readonly replicas: readonly string[];
  /** The replicas and the services, between which a partition lies. Clients reach both sides. */
  readonly servers: readonly string[];
  readonly roundTripMs: number;
  readonly administer: ((random: Random) => Body) | undefined;
}

/**
 * Starts a fault now.
 *
 * @param leader - the node that leads now, as far as is known.
 * @param type - limits a drop, a delay or a duplicate to this message type.
 */
export function strike(
  network: Network,
  planned: PlannedFault,
  leader: string | undefined,
  victims: Victims,
  type?: string,
): void {
  const { kind, durationMs, target, count = 1, byMs } = planned;
  const { replicas, servers, roundTripMs } = victims;
  const random = createRandom(planned.seed);
  const shuffled = random.shuffled(replicas);
  const aim = replicas.find((replica) => replica === planned.node) ?? leader;
  const node = (target !== 'any' && aim) || shuffled[0];
  const period = { startMs: network.nowMs, endMs: network.nowMs + durationMs };
  const usualChance = 0.1 + 0.6 * random.next();
  const messages = { chance: planned.chance ?? usualChance, ...(type !== undefined && { type }), ...period };
  const rest = shuffled.filter((other) => other !== node);
  const group = [node, ...rest.slice(0, count - 1)];
  switch (kind) {
    case 'partition': {
      const companions = random.below(2) * random.below(replicas.length >> 1 || 1);
      const nodes = planned.count === undefined && !planned.isolates ? [node, ...rest.slice(0, companions)] : group;
      // One time in four, a node stays connected to both sides.
      const bridge = !planned.isolates && random.below(4) === 0 ? rest.at(-1) : undefined;
      const others = servers.filter((other) => !nodes.includes(other) && other !== bridge);
      const lost = planned.isolates ? undefined : (['in', 'out'] as const)[random.below(6)];
      const partition = { kind, nodes, others, ...(lost && { lost }), ...period };
      if (planned.isAbrupt) network.cut(partition);
      else network.inject(partition);
      break;
    }
    case 'crash':
    case 'amnesia':
      network.inject({ kind: 'crash', nodes: group, forgets: kind === 'amnesia', ...period });
      break;
    case 'crash while sending':
      network.crashWhileSending(node, durationMs);
      break;
    case 'restarts':
      for (let nth = 0; nth < RESTARTS; nth++) {
        const atMs = network.nowMs + (nth * durationMs) / RESTARTS;
        network.inject({ kind: 'crash', nodes: group, startMs: atMs, endMs: atMs });
      }
      break;
    case 'pause':
      network.inject({ kind, nodes: group, ...period });
      break;
    case 'skew':
      network.inject({ kind, nodes: [node], byMs: Math.round((random.next() - 0.5) * 100 * roundTripMs), ...period });
      break;
    case 'drop':
      network.inject({ kind, ...(target !== 'any' && { from: node }), ...messages });
      break;
    case 'delay':
      network.inject({ kind, byMs: byMs ?? 10 * roundTripMs, ...messages });
      break;
    case 'duplicate':
      // Never a client's request: one copy could be rejected and the other executed, and a rejection must be definite.
      for (const from of group) network.inject({ kind, from, ...(byMs !== undefined && { byMs }), ...messages });
      break;
    case 'administer':
      if (victims.administer) network.request(node, victims.administer(random));
  }
}
