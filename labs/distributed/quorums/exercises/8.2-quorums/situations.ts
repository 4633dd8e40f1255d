/** Sends single requests to the learner's store, while partitions decide which replicas each one can reach. */
import {
  type Body,
  createRandom,
  ERROR,
  latency,
  listed,
  ms,
  Network,
  type NetworkTrial,
  type NodeProgram,
  type Random,
  topology,
} from 'crosscore/exercise';
import type replicaOf from './solution.ts';
import type { Options } from './solution.ts';

export type Store = typeof replicaOf;
export type Quorums = Pick<Options, 'readQuorum' | 'writeQuorum'>;

type Operation = Body & { readonly key: number; readonly value?: number; readonly code?: number };
/** `null`: the key is missing. `undefined`: there was no reply. */
type Answer = number | null | undefined;

export const DELAY_MS = 10;
const WAIT_MS = 1000;
const COMPARE_VERSIONS = 'Different writes can have the same value, so compare their versions.';

/** Seeds 1 to N² stand for all pairs. */
export function quorumsOf({ size, seed }: { size: number; seed: number }): Quorums {
  return { readQuorum: 1 + (seed % size), writeQuorum: 1 + ((seed + Math.floor(seed / size)) % size) };
}

export function majorities({ size }: { size: number }): Quorums {
  return { readQuorum: (size >> 1) + 1, writeQuorum: (size >> 1) + 1 };
}

/** Seeds 1 to N stand for all pairs with R + W = N + 1. */
export function barelyIntersecting({ size, seed }: { size: number; seed: number }): Quorums {
  return { readQuorum: size - (seed % size), writeQuorum: 1 + (seed % size) };
}

/** Without timers, only requests spread a write. */
export function withoutTimers(store: Store, options: Options): NodeProgram {
  const program = store(options);
  return { init: (node) => program.init(node), onMessage: (...event) => program.onMessage(...event) };
}

/** A client that remembers the first thing that went wrong. */
export class Client {
  problem: string | undefined;
  readonly #network: Network;
  readonly #options: Options;

  constructor(network: Network, options: Options) {
    this.#network = network;
    this.#options = options;
  }

  complain(sentence: string): void {
    const { replicas, readQuorum, writeQuorum } = this.#options;
    this.problem ??= `N = ${replicas.length}, R = ${readQuorum}, W = ${writeQuorum}. ${sentence}`;
  }

  /**
   * Asks the first node of `side`, which reaches only that side. A value makes it a write.
   * @param cutAfterMs - from then on, that node is isolated, and need not reply.
   */
  ask(side: readonly string[], key: number, value?: number, cutAfterMs?: number): Answer {
    if (this.problem) return undefined;
    const network = this.#network;
    const { replicas, readQuorum, writeQuorum, isLinearizable } = this.#options;
    const [startMs, endMs] = [network.nowMs, network.nowMs + WAIT_MS];
    if (side.length < replicas.length) network.inject({ kind: 'partition', nodes: side, startMs, endMs });
    if (cutAfterMs) network.inject({ kind: 'partition', nodes: [side[0]], startMs: startMs + cutAfterMs, endMs });
    const isRead = value === undefined;
    const operation: Operation = isRead ? { type: 'read', key } : { type: 'write', key, value };
    const request = network.request(side[0], operation);
    network.run(endMs);

    const reply = request.reply as Operation | null;
    const what = `The ${operation.type} at ${side[0]}, which reaches ${side.length > 1 ? listed(side.slice(1)) : 'no other replica'},`;
    const hasQuorum = side.length >= (isRead ? readQuorum : writeQuorum);
    const mustReply = hasQuorum && !cutAfterMs && (!isLinearizable || side.length >= writeQuorum);
    const limitMs = (isRead && isLinearizable ? 4 : 2) * DELAY_MS;
    if (!reply) {
      if (mustReply) this.complain(`${what} has a quorum but got no reply.`);
      return undefined;
    }
    const tookMs = Number(request.repliedMs) - startMs;
    if (!hasQuorum) this.complain(`${what} got a reply without a quorum.`);
    if (tookMs > limitMs) this.complain(`${what} took ${ms(tookMs)}; the limit is ${ms(limitMs)}.`);
    if (!isRead && reply.type === 'write_ok') return value;
    const found = isRead ? valueIn(reply) : undefined;
    if (found === undefined) this.complain(`${what} got ${JSON.stringify(reply)}, which is no reply to it.`);
    return found;
  }
}

function valueIn({ type, value, code }: Operation): Answer {
  if (type === 'error' && code === ERROR.keyMissing) return null;
  return type === 'read_ok' && typeof value === 'number' ? value : undefined;
}

const textOf = (answer: Answer): string => String(answer ?? 'no value');
const writeOf = (value: number): Operation => ({ type: 'write', key: 0, value });
const READ: Operation = { type: 'read', key: 0 };
const twoValues = (random: Random): number[] => random.shuffled([0, 1, 2, 3, 4, 5]).slice(0, 2);

export type Situation = (client: Client, trial: NetworkTrial & Quorums, network: Network) => void;

export function inSequence(...situations: Situation[]): Situation {
  return (client, trial, network) => {
    for (const situation of situations) situation(client, trial, network);
  };
}

export const healthy: Situation = (client, { nodes, random }) => {
  const written = new Map<number, number>();
  for (let nth = 0; nth < 10; nth++) {
    const key = random.below(2);
    if (nth % 2 === 1) {
      const value = random.below(10) - 2;
      written.set(key, value);
      client.ask(random.shuffled(nodes), key, value);
    } else {
      const [found, last] = [client.ask(random.shuffled(nodes), key), written.get(key) ?? null];
      if (found !== last)
        client.complain(`Without faults, a read of key ${key} returned ${textOf(found)}; expected ${textOf(last)}.`);
    }
  }
};

/** Two writes, often at one coordinator, whose messages overtake each other. Then each replica coordinates a read. */
function twoWrites(gapMs: number): Situation {
  return (client, { nodes, random, readQuorum }, network) => {
    const values = twoValues(random);
    network.inject({ kind: 'delay', byMs: DELAY_MS, startMs: 0, endMs: DELAY_MS });
    const coordinators = random.shuffled(nodes);
    const writes = values.map((value, nth) => {
      if (gapMs > 0) network.run(nth * gapMs);
      return network.request(coordinators[random.below(2)], writeOf(value));
    });
    network.run(WAIT_MS);
    const what = `writes of ${listed(values)} that start ${gapMs > 0 ? `${gapMs} ms apart` : 'at the same instant'}`;
    const unanswered = writes.findIndex(({ reply }) => !reply);
    if (unanswered >= 0)
      client.complain(
        `Of two ${what}, that of ${values[unanswered]} got no reply, although no message was lost. A coordinator may have several requests under way, and a replica that has a newer write counts for the quorum.`,
      );
    const found = nodes.map((_, i) => client.ask([...nodes, ...nodes].slice(i, i + readQuorum), 0));
    const winners = gapMs > 0 ? values.slice(1) : values;
    if (!winners.some((winner) => found.every((value) => value === winner)))
      client.complain(
        `After ${what}, reads at ${listed(nodes)} return ${listed(found.map(textOf))}. All replicas must let the ${gapMs > 0 ? 'later' : 'same'} write win.`,
      );
  };
}

export const simultaneous: Situation = twoWrites(0);
export const overlapping: Situation = twoWrites(0.25);

export const intersection: Situation = (client, { nodes, random, readQuorum, writeQuorum }) => {
  const [old, latest] = twoValues(random);
  const [writers, readers] = [writeQuorum, readQuorum].map((size) => random.shuffled(nodes).slice(0, size));
  client.ask(random.shuffled(nodes), 0, old);
  client.ask(writers, 0, latest);
  const found = client.ask(readers, 0);
  const shared = readers.filter((node) => writers.includes(node));
  if (found !== (shared.length > 0 ? latest : old))
    client.complain(
      `All replicas stored ${old}, and then ${listed(writers)} stored ${latest}. A read from ${listed(readers)} returned ${textOf(found)}, although the two quorums ${shared.length > 0 ? `intersect in ${listed(shared)}` : 'are disjoint'}.`,
    );
};

/** Writes a, b and a again to key 1. Only their versions tell the first a from the second. */
export const repeatedValue: Situation = (client, { nodes, random, readQuorum, writeQuorum }) => {
  const [a, b] = twoValues(random);
  const second = random.shuffled(nodes).slice(0, writeQuorum);
  const third = random.shuffled(nodes).slice(0, writeQuorum);
  const readers = random.shuffled(nodes).slice(0, readQuorum);
  client.ask(random.shuffled(nodes), 1, a);
  client.ask(second, 1, b);
  client.ask(third, 1, a);
  const found = client.ask(readers, 1);
  if (readers.some((node) => third.includes(node)) && found !== a)
    client.complain(
      `All replicas got a write of ${a}, then ${listed(second)} one of ${b}, and then ${listed(third)} one of ${a} again. A read from ${listed(readers)} returned ${textOf(found)}. ${COMPARE_VERSIONS}`,
    );
};

/** `ask` checks that exactly the sides with a quorum reply. */
export const partition: Situation = (client, { nodes, random }) => {
  const [order, cut] = [random.shuffled(nodes), 1 + random.below(nodes.length - 1)];
  for (const side of [order.slice(0, cut), order.slice(cut)]) {
    client.ask(side, 0, side.length);
    client.ask(side.toReversed(), 0);
  }
};

export const duplicates: Situation = (client, trial, network) => {
  network.inject({ kind: 'duplicate', startMs: 0, endMs: 4 * WAIT_MS });
  partition(client, trial, network);
};

/** The answers to a request are under way when its coordinator, which may have restarted, begins one that reaches no peer. */
export const lateAnswers: Situation = (client, { nodes, random, seed }, network) => {
  const node = nodes[random.below(nodes.length)];
  const [first, second] = seed % 2 === 0 ? [READ, READ] : [writeOf(1), writeOf(2)];
  const restarts = seed % 4 < 2;
  network.request(node, first);
  if (restarts) network.inject({ kind: 'crash', nodes: [node], startMs: DELAY_MS + 2, endMs: DELAY_MS + 4 });
  network.inject({ kind: 'partition', nodes: [node], lost: 'out', startMs: DELAY_MS + 4, endMs: WAIT_MS });
  network.run(DELAY_MS + 5);
  const request = network.request(node, second);
  network.run(WAIT_MS);
  if (request.reply)
    client.complain(
      `${node} replied to a ${second.type} that no other replica has received. It counted the answers to ${restarts ? `a ${first.type} from before its crash` : `the previous ${first.type}`}.`,
    );
};

/** A write stalls at its coordinator. With even seeds, the first reader is cut off after one round trip. */
export const inversion: Situation = (client, { nodes, random, seed, readQuorum }) => {
  const [old, latest] = twoValues(random);
  const [writer, ...others] = random.shuffled(nodes);
  const first = random.shuffled([writer, ...others.slice(0, readQuorum - 1)]);
  const second = others.slice(-readQuorum);
  client.ask(random.shuffled(nodes), 0, old);
  client.ask([writer], 0, latest);
  const found = [client.ask(first, 0, undefined, seed % 2 === 0 ? 1.5 * DELAY_MS : 0), client.ask(second, 0)];
  if (found[0] === latest && found[1] === old)
    client.complain(
      `New-old inversion: an unfinished write of ${latest} had reached only ${writer}. A read from ${listed(first)} returned ${latest}, but a later read from ${listed(second)} returned the older ${old}.`,
    );
};

/** As `inversion`, on key 1. The first read hears only the value a: its new version at the writer, and an old one elsewhere. */
export const repeatedValueInversion: Situation = (client, { nodes, random, readQuorum, writeQuorum }) => {
  const [a, b] = twoValues(random);
  const [writer, ...others] = random.shuffled(nodes);
  const holders = [writer, ...others.slice(0, writeQuorum - 1)];
  const first = random.shuffled([writer, ...others.toReversed().slice(0, readQuorum - 1)]);
  const second = others.slice(0, readQuorum);
  client.ask(random.shuffled(nodes), 1, a);
  client.ask(holders, 1, b);
  client.ask([writer], 1, a);
  const found = [client.ask(first, 1), client.ask(second, 1)];
  if (found[0] === a && found[1] === b)
    client.complain(
      `New-old inversion: after writes of ${a} and ${b}, an unfinished write of ${a} had reached only ${writer}. A read from ${listed(first)} returned ${a}, but a later read from ${listed(second)} returned the older ${b}. ${COMPARE_VERSIONS}`,
    );
};

/**
 * A read races with a write that reaches only some replicas. If it returns the new value, so must a later read that hears
 * first from the replicas that the write has missed, beginning with those that have received the fewest messages.
 */
export const race: Situation = (client, { nodes, random, seed, readQuorum, writeQuorum }, network) => {
  const [old, latest] = twoValues(random);
  client.ask(random.shuffled(nodes), 0, old);
  const order = random.shuffled(nodes);
  const holders = order.slice(0, 1 + random.below(Math.max(writeQuorum - 1, 1)));
  const reader = random.below(2) === 0 ? holders[0] : nodes[random.below(nodes.length)];
  const [readMs, endMs] = [network.nowMs + 2 * DELAY_MS, network.nowMs + WAIT_MS];
  const writeMs = readMs + 0.5 + DELAY_MS * (random.below(6) - 2);
  network.inject({ kind: 'partition', nodes: holders, startMs: writeMs, endMs: writeMs + 0.1 });
  network.inject({ kind: 'delay', byMs: DELAY_MS, startMs: readMs, endMs });
  network.inject({ kind: 'drop', from: reader, chance: random.below(3) / 2, startMs: readMs + 1, endMs });
  const requestAt = (atMs: number, node: string, operation: Operation) => {
    network.run(atMs);
    return network.request(node, operation);
  };
  if (writeMs < readMs) requestAt(writeMs, holders[0], writeOf(latest));
  const read = requestAt(readMs, reader, READ);
  if (writeMs > readMs) requestAt(writeMs, holders[0], writeOf(latest));
  network.run(endMs);
  if (!read.reply || valueIn(read.reply as Operation) !== latest) return;

  // Only late seeds restart the replicas, so that a restart appears only in counterexamples that need it.
  const restarts = seed > 150;
  if (restarts) network.inject({ kind: 'crash', nodes, startMs: endMs + 1, endMs: endMs + 2 });
  network.run(endMs + DELAY_MS);
  const received = (node: string): number =>
    network.trace.flights.filter(({ to, sentMs, fate }) => to === node && sentMs >= readMs && fate === 'delivered')
      .length;
  const asked = [...order.slice(holders.length).sort((a, b) => received(a) - received(b)), ...holders];
  const startMs = network.nowMs;
  network.inject({ kind: 'pause', nodes: asked.slice(readQuorum), startMs, endMs: startMs + 1.5 * DELAY_MS });
  const found = client.ask(asked, 0);
  if (found !== latest)
    client.complain(
      `A write of ${latest} reached only ${listed(holders)}, and a read at ${reader} returned ${latest}. ${restarts ? 'Then all replicas restarted. ' : ''}A later read from ${listed(asked.slice(0, readQuorum))} returned ${textOf(found)}. Before a read returns a value, W replicas must have that value or a newer one${restarts ? ' on their disks' : ''}.`,
    );
};

/** C(N - W, R) / C(N, R). */
export function missChance(count: number, { readQuorum, writeQuorum }: Quorums): number {
  let chance = 1;
  for (let nth = 0; nth < readQuorum; nth++) chance *= Math.max(count - writeQuorum - nth, 0) / (count - nth);
  return chance;
}

export const SAMPLES = 400;

/** Each write reaches W random replicas. Then a random replica coordinates a read, with random delays. */
export function staleShare(store: Store, count: number, quorums: Quorums): number {
  const peers = topology('total', count);
  const replicas = Object.keys(peers);
  const program = withoutTimers(store, { replicas, ...quorums, isLinearizable: false });
  const random = createRandom(count);
  let stale = 0;
  for (let seed = 1; seed <= SAMPLES; seed++) {
    const nodes = random.shuffled(replicas).slice(0, quorums.writeQuorum);
    const faults = [{ kind: 'partition', nodes, startMs: 0, endMs: WAIT_MS } as const];
    const network = new Network(program, peers, { seed, faults, latency: latency.uniform(1, 2 * DELAY_MS) });
    network.request(nodes[0], writeOf(1));
    network.run(WAIT_MS);
    const read = network.request(replicas[random.below(count)], READ);
    network.run(2 * WAIT_MS);
    if ((read.reply as Operation | null)?.value !== 1) stale++;
  }
  return stale / SAMPLES;
}
