/** Feeds a stream to the producers, and records what reaches the consumer and what it emits. */
import {
  type Body,
  type Fault,
  type latency,
  messageText,
  Network,
  type NodeProgram,
  type Run,
  stepWrapped,
  valueText,
} from 'crosscore/exercise';
import type solution from './solution.ts';
import type { Input, Query, Result } from './solution.ts';

export type Pipeline = typeof solution;

/** An input, and who gets it when. */
export type Item = Input & { readonly producer: string; readonly atMs: number };

export interface Stream {
  readonly producers: readonly string[];
  /** In the order of `atMs`. */
  readonly items: readonly Item[];
  readonly latency: latency.Latency;
  /** That of a message's further copies. Without it, there are none. */
  readonly duplicateLatency?: latency.Latency;
}

/** One step of the consumer. */
export interface Arrival {
  readonly item: Item;
  readonly atMs: number;
  readonly results: readonly Result[];
}

export interface History extends Run {
  readonly arrivals: readonly Arrival[];
  /** By node: its state and disk at the end. */
  readonly memories: ReadonlyMap<string, unknown>;
}

interface Sending {
  readonly to: string;
  readonly message: Body;
}

/** A breach of the handout that ends a run at once. Its message is the diagnosis. */
export class Violation extends Error {}

const MAX_MESSAGE_CHARACTERS = 200;
const SINK: NodeProgram = { init() {}, onMessage() {} };
/** Two of these make up to four copies. */
const DUPLICATE: Fault = { kind: 'duplicate', chance: 0.3, startMs: 0, endMs: Number.MAX_VALUE };

export function run(pipeline: Pipeline, stream: Stream, query: Query, seed = 1): History {
  const { producers, items } = stream;
  const faults = stream.duplicateLatency ? [DUPLICATE, DUPLICATE] : [];
  /** The message of the current step. A timer's step has none, and runs no code. */
  let received: Body | undefined;
  const programOf = (node: string): NodeProgram => {
    if (node === 'sink') return SINK;
    const role = node === 'consumer' ? node : 'producer';
    const program = role === 'consumer' ? pipeline.consumer([...producers], query) : pipeline.producer();
    if (typeof program?.init !== 'function' || typeof program.onMessage !== 'function')
      throw new Violation(
        `${role} must return a node program with init and onMessage, but returned ${valueText(program)}.`,
      );
    return {
      init(context) {
        if (stepWrapped(program, context, { kind: 'init' }).length > 0)
          throw new Violation(`The ${role} sent a message in init, before it had any input.`);
      },
      onMessage(context, from, message) {
        received = message;
        program.onMessage(context, from, message);
      },
    };
  };
  const peers = { ...Object.fromEntries(producers.map((node) => [node, ['consumer']])), consumer: ['sink'], sink: [] };
  let timed = 0;
  // The network counts a message once, and then asks for the latency of each copy.
  const delay: latency.Latency = (random) => {
    const isCopy = timed === network.counts.messages;
    timed = network.counts.messages;
    return ((isCopy && stream.duplicateLatency) || stream.latency)(random);
  };
  const network: Network = new Network(programOf, peers, { seed, faults, latency: delay, isTraced: true });

  /** A message is the same object when it is sent and whenever it arrives. */
  const itemOf = new Map<Body, Item>();
  const arrivals: Arrival[] = [];
  let lastSent: readonly Sending[] = [];
  network.afterStep = (node, sent) => {
    lastSent = sent;
    if (node === 'consumer' && received)
      arrivals.push({ item: itemOf.get(received)!, atMs: network.nowMs, results: sent.map(resultIn) });
    received = undefined;
  };
  for (const item of items) {
    const { producer, atMs, ...input } = item;
    network.run(atMs);
    network.request(producer, input);
    itemOf.set(onlyMessage(producer, input, lastSent), item);
  }
  while (network.nextMs < Number.MAX_VALUE) network.run(network.nextMs);
  const nodes = Object.keys(peers);
  const memories = new Map(nodes.map((node) => [node, [network.stateOf(node), network.diskOf(node)]]));
  return { nodes, trace: network.trace, faults, arrivals, memories };
}

/** Makes the programs anew for each step, so that they remember only what is in their context. */
export function withoutClosures(pipeline: Pipeline): Pipeline {
  const renewed = (create: () => NodeProgram): NodeProgram => ({
    init: (context) => create().init(context),
    onMessage: (context, from, message) => create().onMessage(context, from, message),
  });
  return {
    producer: () => renewed(() => pipeline.producer()),
    consumer: (producers, query) => renewed(() => pipeline.consumer([...producers], query)),
  };
}

function onlyMessage(producer: string, { type }: Input, sent: readonly Sending[]): Body {
  if (sent.length !== 1 || sent[0].to !== 'consumer')
    throw new Violation(
      `A producer must send one message to 'consumer' for each ${type}, but ${producer} sent to ${valueText(sent.map(({ to }) => to))}.`,
    );
  const { length } = JSON.stringify(sent[0].message);
  if (length > MAX_MESSAGE_CHARACTERS)
    throw new Violation(
      `The message for one ${type} of ${producer} has ${length} characters as JSON; the limit is ${MAX_MESSAGE_CHARACTERS}.`,
    );
  return sent[0].message;
}

function resultIn({ to, message }: Sending): Result {
  if (to === 'sink' && message.type === 'result') return message as Result;
  throw new Violation(`The consumer may only send results to 'sink', but sent '${messageText(message)}' to '${to}'.`);
}
