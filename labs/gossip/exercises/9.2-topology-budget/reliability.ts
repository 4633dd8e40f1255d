/** Broadcasts several values while the network fails, and judges what clients read after it has healed. */
import {
  type Broadcast,
  excerpt,
  fail,
  messageText,
  ms,
  type Network,
  type NetworkTrial,
  pass,
  type Random,
  readAt,
  shown,
  untilQuiet,
  type Verdict,
} from 'crosscore/exercise';
import type { State } from './solution.ts';
import { busiestNode, connections, HOP_MS, MAX_CONNECTIONS, MAX_HOPS } from './spread.ts';

/** Per node and value, after the last fault. */
const MAX_LATE_MESSAGES = 100;
/** Ends a run in which messages multiply during a fault. */
const MAX_MESSAGES = 50_000;
const SHOWN_MESSAGES = 60;

const FEW_VALUES = 8;
const MAX_VALUES = 40;

/** A client gives `value` to the node `origin`. */
interface Request {
  readonly value: number;
  readonly origin: string;
  readonly atMs: number;
}

/** The first few include both extremes, and pairs that are equal in their first digits or in their low 32 bits. */
function valuesOf(count: number, random: Random): number[] {
  const largest = Number.MAX_SAFE_INTEGER;
  const values = new Set([0, 1, 10 + random.below(10), 2 ** 31 + random.below(1e6), 2 ** 32, 2 ** 32 + 1]);
  values.add(largest - 1).add(largest);
  while (values.size < count) values.add(Math.floor(2 ** (52 * random.next())));
  return random.shuffled([...values]).slice(0, count);
}

/**
 * Different values for random nodes, the first at 0 ms, and then one of them again. Small clusters sometimes get many
 * values, in half of those runs as a burst at one node, so that all of them wait for the same neighbour's acks.
 *
 * @param resumeMs - the second half of the values is not given before this time.
 */
export function requestsFor({ size, seed, nodes, random }: NetworkTrial, resumeMs = 0): Request[] {
  const count = size <= 3 && seed % 3 === 0 ? MAX_VALUES : FEW_VALUES;
  const isBurst = count === MAX_VALUES && seed % 2 === 1;
  const values = valuesOf(count, random);
  let atMs = 0;
  return [...values, values[random.below(count)]].map((value, nth) => {
    const gapMs = isBurst ? 0 : Math.floor(400 / count) * random.below(8);
    if (nth > 0) atMs = Math.max(atMs + gapMs, nth < count / 2 ? 0 : resumeMs);
    return { value, origin: nodes[isBurst ? 0 : random.below(size)], atMs };
  });
}

/** Makes the requests. If `isTimed`, it stops at the first value that misses its deadline, and describes that. */
function give(
  network: Network<State, Broadcast>,
  nodes: readonly string[],
  requests: readonly Request[],
  isTimed: boolean,
): string | undefined {
  // As for a single value, clients read just before the messages of one more hop would arrive.
  const deadlines = isTimed
    ? requests.map((request) => ({ request, atMs: request.atMs + (MAX_HOPS + 1) * HOP_MS - 1 }))
    : [];
  for (const event of [...requests, ...deadlines].sort((a, b) => a.atMs - b.atMs)) {
    if (event.atMs > network.nowMs) network.run(event.atMs);
    if (!('request' in event)) {
      network.request(event.origin, { type: 'broadcast', message: event.value });
      continue;
    }
    const { value, origin, atMs } = event.request;
    const missed = readAt(network, nodes).find(({ values }) => !values.has(value));
    if (missed)
      return `A client gave value ${value} to ${origin} at ${ms(atMs)}, and another did not find it at ${missed.node} at ${ms(missed.atMs)}. Without faults, every value must be there after ${ms(MAX_HOPS * HOP_MS)}, however many others are on their way.`;
  }
}

/** Makes the requests, runs the network until it is quiet, and judges what clients read then. */
export function reliable(
  network: Network<State, Broadcast>,
  { nodes, faults }: NetworkTrial,
  given: readonly Request[],
): Verdict {
  const { trace, counts } = network;
  const failed = (sentence: string, flights = trace.flights): Verdict =>
    fail(sentence, { nodes, faults, trace: excerpt(trace, flights.slice(0, SHOWN_MESSAGES)) });
  const late = give(network, nodes, given, faults.length === 0);
  if (late) return failed(late);

  const broadcast = new Set(given.map(({ value }) => value));
  const healedMs = Math.max(0, ...faults.map(({ endMs }) => endMs));
  let whileFaulty = counts.messages;
  const isEndless = (): boolean =>
    counts.messages - whileFaulty > MAX_LATE_MESSAGES * nodes.length * broadcast.size || counts.messages > MAX_MESSAGES;
  for (const nowMs of untilQuiet(network)) {
    if (nowMs <= healedMs) whileFaulty = counts.messages;
    if (isEndless()) break;
  }

  const known = new Map(readAt(network, nodes).map(({ node, values }) => [node, values]));
  for (const [node, read] of known)
    for (const found of read)
      if (!broadcast.has(found))
        return failed(`A client read ${shown(found)} at ${node}, but no client has broadcast that value.`);
  const healed = faults.length > 0 ? ` The network healed at ${ms(healedMs)}.` : '';
  for (const { value, origin } of given) {
    const lacking = nodes.filter((node) => !known.get(node)?.has(value));
    if (lacking.length === 0) continue;
    const last = trace.flights.findLast(({ to, message }) => lacking.includes(to) && message.message === value);
    const reason =
      last?.fate === 'lost' ? `: the last message with it, from ${last.from} at ${ms(last.sentMs)}, was lost` : '';
    return failed(
      `A client gave value ${value} to ${origin}, but ${last?.to ?? lacking[0]} never got it${reason}.${healed}`,
    );
  }
  if (isEndless()) {
    const { from, to, message, sentMs } = trace.flights[trace.flights.length - 1];
    return failed(
      `All nodes know all values, but they never stop sending.${healed} At ${ms(sentMs)} ${from} still sends '${messageText(message)}' to ${to}. Is every message acknowledged, also a repeated one?`,
      trace.flights.filter((flight) => [flight.from, flight.to].every((node) => node === from || node === to)),
    );
  }
  if (connections(trace)[0][1].size > MAX_CONNECTIONS) return failed(busiestNode(trace));
  return pass(
    faults.length > 0 ? undefined : { 'messages per node and value': counts.messages / nodes.length / given.length },
  );
}
