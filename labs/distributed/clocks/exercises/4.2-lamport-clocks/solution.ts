/** Order without a shared clock: Lamport timestamps, a lock that is built on them, and flake IDs. README.md specifies each. */
import type { Body, NodeProgram } from '../../../../../src/net/program.ts';

/** An event's Lamport time and the node at which it happened. */
export interface Stamp {
  readonly time: number;
  readonly node: string;
}

/** Add the fields that your own messages need. */
export interface Message extends Body {
  /** In a client's `notify`. */
  readonly to?: string;
  /** In the reply to `generate`. */
  readonly id?: number;
  /** Free for your own use. */
  readonly time?: number;
}

// Part 1: the clock

const clock = {
  /** The time of a node's next event. `received` is the time of the send event if it is a receipt, else undefined. */
  next(previous: number, received?: number): number {
    // #hole return the Lamport time of the event
    return Math.max(previous, received ?? 0) + 1;
    // #end
  },

  /** Negative if `a` comes first in the total order, positive if `b` does, and 0 for the same event. */
  compare(a: Stamp, b: Stamp): number {
    // #hole order the two events
    return a.time - b.time || a.node.localeCompare(b.node);
    // #end
  },
};

// Part 2: mutual exclusion

function newMutexState() {
  // #hole return the initial state of a node of the lock
  // Ricart and Agrawala's variant: a node holds back its ack while its own request comes first.
  return {
    time: 0,
    own: null as { stamp: Stamp; acks: number; client: string; msgId: number | undefined } | null,
    deferred: [] as string[],
  };
  // #end
}

const mutex: NodeProgram<ReturnType<typeof newMutexState>, Message> = {
  init(context) {
    context.state = newMutexState();
  },
  onMessage(context, from, message) {
    // #hole handle the client's acquire, release and notify, and the messages of other nodes
    const { state, self, peers } = context;
    state.time = clock.next(state.time, message.time);
    const { time, own } = state;
    if (message.type === 'acquire') {
      state.own = { stamp: { time, node: self }, acks: 0, client: from, msgId: message.msg_id };
      for (const peer of peers) context.send(peer, { type: 'request', time });
    } else if (message.type === 'request') {
      const theirs = { time: message.time as number, node: from };
      if (own && clock.compare(own.stamp, theirs) < 0) state.deferred.push(from);
      else context.send(from, { type: 'ack', time });
    } else if (message.type === 'ack' && own) {
      own.acks++;
      if (own.acks === peers.length) context.send(own.client, { type: 'granted', in_reply_to: own.msgId });
    } else if (message.type === 'release') {
      state.own = null;
      for (const waiter of state.deferred.splice(0)) context.send(waiter, { type: 'ack', time });
    } else if (message.type === 'notify') context.send(message.to as string, { type: 'hello', time });
    // #end
  },
};

// Part 3: flake IDs

/** The fields of an ID, from high to low: a timestamp in ms, the number of the node (n7: 7), and a sequence number. */
const NODES = 16;
const SEQUENCES = 16;

function idOf(timestampMs: number, self: string, sequence: number): number {
  return (timestampMs * NODES + Number(self.slice(1))) * SEQUENCES + sequence;
}

/** The type arguments are those of `context.state`, the messages and `context.disk`. Change them as you need. */
const ids: NodeProgram<unknown, Message, Record<string, number>> = {
  init(context) {
    // #hole prepare the generator, at the start and after each crash
    context.disk ??= { timestampMs: -1, sequence: 0 };
    // #end
  },
  onMessage(context, from, message) {
    // #hole reply to the client's generate with a new ID
    let { timestampMs, sequence } = context.disk as Record<string, number>;
    sequence++;
    if (context.wallClock() > timestampMs || sequence === SEQUENCES) {
      timestampMs = Math.max(context.wallClock(), timestampMs + 1);
      sequence = 0;
    }
    context.disk = { timestampMs, sequence };
    context.send(from, { type: 'id', in_reply_to: message.msg_id, id: idOf(timestampMs, context.self, sequence) });
    // #end
  },
};

export default { clock, mutex, ids };
