/** What the main thread and the thread of a node tell each other. */
import type { MessagePort } from 'node:worker_threads';
import { LINE_WORDS } from '../../atomics/layout.ts';
import type { i32, Words } from '../../contract.ts';
import type { PinOutcome } from '../../machine/affinity.ts';
import type { Delivery } from '../delivery-orders.ts';
import type { Fault } from '../faults.ts';
import type { Counts } from '../network.ts';
import type { Body } from '../program.ts';
import type { Trace } from '../trace.ts';
import type { Profile } from './stopwatch.ts';

/**
 * A node's bell: an eventcount (src/atomics/eventcount.ts) at word 0, and CALLS, which the main thread increments after
 * each call.
 */
export const CALLS: i32 = LINE_WORDS;
export const BELL_WORDS: i32 = 2 * LINE_WORDS;

/** One end of a link: its ring, or a port. */
export type Wire = Words | MessagePort;

export interface NodeTask {
  readonly self: string;
  readonly peers: readonly string[];
  /** The node's number in the topology. */
  readonly nth: number;
  readonly programUrl: string;
  /** The field of the default export that holds the program, if any. */
  readonly programField?: string | undefined;
  /** The argument, if the module exports a function. */
  readonly programOptions: unknown;
  /** CPU to pin to, or null: not pinned. */
  readonly cpu: number | null;
  readonly seed: number;
  readonly faults: readonly Fault[];
  readonly isTraced: boolean;
  readonly profileFromMs?: number | undefined;
  /** How long an idle node polls before it sleeps. */
  readonly pollMs: number;
  readonly bell: Words;
  /** By the other node's name; a node also has links to itself. */
  readonly inboxes: Readonly<Record<string, Wire>>;
  readonly outboxes: Readonly<Record<string, { readonly wire: Wire; readonly bell: Words }>>;
}

export type Call<Message extends Body = Body> =
  /** The first call. All nodes count time from this moment, in nanoseconds of the monotonic clock. */
  | { readonly kind: 'start'; readonly startNs: bigint }
  | { readonly kind: 'request'; readonly message: Message; readonly atMs: number }
  | { readonly kind: 'heal'; readonly atMs: number }
  | { readonly kind: 'stop' };

export type Answer<State = unknown, Message extends Body = Body> =
  | { readonly kind: 'ready'; readonly pinning: PinOutcome }
  | { readonly kind: 'reply'; readonly message: Message }
  | { readonly kind: 'healed' }
  | ({ readonly kind: 'report' } & NodeReport<State, Message>);

/** A step with its time. A second `init` follows a crash. */
export type TimedDelivery<Message extends Body = Body> = Delivery<Message> & { readonly atMs: number };

export interface NodeReport<State = unknown, Message extends Body = Body> {
  /** `undefined`: it has crashed, or a pause still delays its `init`. */
  readonly state: State | undefined;
  readonly counts: Counts;
  /** What this node has received and noted. Each node numbers its own steps. */
  readonly trace: Trace<Message>;
  readonly profile?: Profile | undefined;
  /** Its steps. */
  readonly deliveries: readonly TimedDelivery<Message>[];
}
