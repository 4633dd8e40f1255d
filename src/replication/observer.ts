/** Infers from their messages alone what the replicas are doing, so that faults can be aimed at any program. */
import type { Sending } from '../net/step.ts';

/**
 * What a type of message is taken to be for. Types that a node sends again and again are a leader's (`lead`) if they go to a
 * majority at once, and otherwise a follower's (`follow`). The rare types are `campaign` and `vote` in the same way.
 */
export type Activity = 'campaign' | 'vote' | 'lead' | 'follow';

/** A replica has sent a type of message that it had not sent for a while. */
export interface Transition {
  readonly node: string;
  readonly activity: Activity;
}

interface Usage {
  /** By sender: when it last sent this type to a replica. */
  readonly sentMs: Map<string, number>;
  /** Steps that sent it and were no transition. */
  repeats: number;
  isBroadcast: boolean;
}

/** In round trips: longer than the usual interval between heartbeats, and shorter than an election timeout. */
const SILENCE = 2;

/** A type is rare if another one is repeated this many times as often. */
const RARITY = 8;

export class Observer {
  /** The last replica that addressed a majority of the replicas in one step. */
  leader: string | undefined;
  /** Since the caller last emptied this list. */
  readonly transitions: Transition[] = [];
  readonly #replicas: readonly string[];
  readonly #silenceMs: number;
  /** By type. */
  readonly #usages = new Map<string, Usage>();
  #maxRepeats = 0;

  constructor(replicas: readonly string[], roundTripMs: number) {
    this.#replicas = replicas;
    this.#silenceMs = SILENCE * roundTripMs;
  }

  /** Call it after each step of a replica. */
  see(node: string, sent: readonly Sending[], nowMs: number): void {
    const isBroadcast = sent.length > 1 && this.#isMajority(sent);
    if (isBroadcast) this.leader = node;
    for (const { to, message } of sent) {
      if (!this.#replicas.includes(to)) continue;
      const usage = this.#usageOf(message.type);
      const silenceMs = nowMs - (usage.sentMs.get(node) ?? Number.NEGATIVE_INFINITY);
      if (silenceMs === 0) continue;
      usage.sentMs.set(node, nowMs);
      usage.isBroadcast ||= isBroadcast && this.#isMajority(sent.filter((one) => one.message.type === message.type));
      if (silenceMs > this.#silenceMs) this.transitions.push({ node, activity: this.#activityOf(usage) });
      else this.#maxRepeats = Math.max(this.#maxRepeats, ++usage.repeats);
    }
  }

  /** Among the message types so far. */
  typesOf(activity: Activity): string[] {
    return [...this.#usages].filter(([, usage]) => this.#activityOf(usage) === activity).map(([type]) => type);
  }

  #isMajority(sent: readonly Sending[]): boolean {
    const reached = this.#replicas.filter((replica) => sent.some(({ to }) => to === replica));
    return reached.length > this.#replicas.length >> 1;
  }

  #usageOf(type: string): Usage {
    const usage = this.#usages.get(type) ?? { sentMs: new Map(), repeats: 0, isBroadcast: false };
    this.#usages.set(type, usage);
    return usage;
  }

  #activityOf({ repeats, isBroadcast }: Usage): Activity {
    if (RARITY * repeats <= this.#maxRepeats) return isBroadcast ? 'campaign' : 'vote';
    return isBroadcast ? 'lead' : 'follow';
  }
}
