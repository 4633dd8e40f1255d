/** A replication protocol: the default export of a file in protocols/. */
import type { Body, NodeProgram } from '../net/program.ts';
import type { Sending } from '../net/step.ts';
import type { Random } from '../stats/random.ts';
import type { Workload } from './client.ts';
import type { Consistency } from './consistency.ts';
import type { FaultKind } from './nemesis.ts';
import type { OutageKind } from './outage.ts';

/** Plain data, so that it can be sent to a thread. */
export interface Setting {
  /** All replicas, in the same order at every node. */
  readonly replicas: readonly string[];
  /** A round trip takes at most this long while nothing fails. All timeouts are multiples of it. */
  readonly roundTripMs: number;
  /** The most log entries in one message. Small batches reach states that large ones skip. */
  readonly maxBatch: number;
}

/** `undefined` as its state: the node is down. */
export interface Replica<State, Disk> {
  readonly name: string;
  readonly state: State | undefined;
  readonly disk: Disk | null;
}

/** Called after each step of a replica, with that replica and what it has sent. Returns a sentence if it is violated. */
export type Invariant<State, Disk> = (stepped: Replica<State, Disk>, sent: readonly Sending[]) => string | undefined;

export interface Protocol<State = unknown, Message extends Body = Body, Disk = unknown> {
  /** The name of its file. */
  readonly name: string;
  readonly title: string;
  /** The paper, and the part that is implemented. */
  readonly source: string;
  /** What the paper has and this program does not. */
  readonly omits: readonly string[];
  readonly consistency: Consistency;
  /** Where its clients differ from the default: which operations they use, and whether they may retry a write. */
  readonly workload?: Partial<Workload>;
  /** Different nodes serve reads and updates. The lab's clients remember both; those of `nemesis` are redirected. */
  readonly routesReadsSeparately?: boolean;
  /** The faults under which it keeps its consistency, and after which it recovers. */
  readonly tolerates: readonly FaultKind[];
  /** The outages during which clients must succeed. The others are tried too, but only reported. */
  readonly availableDuring?: readonly OutageKind[];
  /** How many replicas an outage may affect, given their states after all other faults. Default: the largest minority. */
  maxDown?(replicas: readonly Replica<State, Disk>[]): number;
  /** Nodes that hold no replica and never fail, such as a configuration service. Clients do not ask them. */
  readonly services?: Readonly<Record<string, (setting: Setting) => NodeProgram<unknown, Message>>>;
  /** The program of a replica. */
  program(setting: Setting): NodeProgram<State, Message, Disk>;
  /** A new invariant for each run, which may remember earlier steps. `running` is the run's `program`, for `invariantOf`. */
  invariant?(setting: Setting, running?: unknown): Invariant<State, Disk>;
  /** An operator's request to the leader, such as a membership change, for the fault `administer`. */
  administer?(setting: Setting, random: Random): Body;
}
