/** Runs a coordinator and its participants through a scenario, and records what the client and the databases see. */
import {
  type Body,
  CLIENT,
  type Context,
  type Fault,
  type latency,
  Network,
  type NodeProgram,
  type Random,
  type Run,
  valueText,
} from 'crosscore/exercise';
import type { Database, Request } from './solution.ts';

export interface Protocol {
  coordinator(): NodeProgram;
  participant(database: SagaDatabase): NodeProgram;
}

export interface SagaDatabase extends Database {
  /** Undoes a committed transaction with a second one, such as a refund. */
  compensate(id: string): void;
}

export interface Transaction {
  readonly id: string;
  readonly participants: readonly string[];
  /** Their databases cannot commit it. */
  readonly refusing: readonly string[];
  /** When the client sends its request, and repeats it. */
  readonly requestsMs: readonly number[];
}

export interface Scenario {
  readonly participants: readonly string[];
  readonly transactions: readonly Transaction[];
  readonly latency: latency.Latency;
  /** That of a message's further copies. Default: `latency`. */
  readonly duplicateLatency?: latency.Latency;
  /** An exact further delay of a message, whereas that of a fault is random. */
  readonly extraMs?: (from: string, to: string, sentMs: number) => number;
  readonly faults: readonly Fault[];
  /** Each crashes its node in the next step that sends: after the disk write, with some of the messages lost. */
  readonly tornSteps?: readonly { readonly node: string; readonly atMs: number; readonly downMs: number }[];
  /** All faults are over by then, and all requests except those at `LAST_REQUEST_MS` after it. */
  readonly endMs: number;
  /** The participants that never crash, and whose links to and from the coordinator deliver all messages in time. */
  readonly healthy?: readonly string[];
}

/** A call of a database, or a reply to the client. */
export interface Event {
  readonly kind: keyof SagaDatabase | 'reply';
  readonly node: string;
  readonly id: string;
  readonly atMs: number;
  /** The type of a reply. */
  readonly reply?: string;
}

export interface History extends Run {
  readonly events: readonly Event[];
  readonly requests: readonly { readonly id: string; readonly atMs: number; readonly repliedMs: number | null }[];
  readonly messages: number;
  /** When the nodes last sent a message. */
  readonly lastSentMs: number;
}

export const COORDINATOR = 'coordinator';
export const MAX_MESSAGES = 50_000;
/** The coordinator waits at least this long for a vote. */
export const MIN_TIMEOUT_MS = 200;
/** The time to finish after the last fault or request. */
export const RECOVERY_MS = 5000;
/** The client repeats every request once more, this long after the scenario's end. */
export const LAST_REQUEST_MS = RECOVERY_MS + 2000;

class Flood extends Error {}

export function run(protocol: Protocol, scenario: Scenario, seed = 1): History {
  const { transactions, faults, tornSteps = [], endMs } = scenario;
  const nodes = [COORDINATOR, ...scenario.participants];
  const events: Event[] = [];
  let [timed, isStarted] = [0, false];
  // The network counts a message once, and then asks for the latency of each copy.
  const delay = (random: Random, from: string, to: string): number => {
    if (!isStarted) return scenario.latency(random);
    const isCopy = timed === network.counts.messages;
    timed = network.counts.messages;
    return (
      ((isCopy && scenario.duplicateLatency) || scenario.latency)(random) +
      (scenario.extraMs?.(from, to, network.nowMs) ?? 0)
    );
  };
  const network: Network = new Network(
    (node) =>
      node === COORDINATOR
        ? checked(protocol.coordinator(), 'coordinator')
        : withDatabase(protocol, transactions, events),
    Object.fromEntries(nodes.map((node) => [node, nodes.filter((other) => other !== node)])),
    { seed, faults, latency: delay, isTraced: true, tracesClients: true },
  );
  isStarted = true;
  const ids: string[] = [];
  const requests: { readonly atMs: number; readonly repliedMs: number | null }[] = [];
  network.afterStep = (node, sent) => {
    for (const { to, message } of sent) {
      if (to !== CLIENT) continue;
      const id = ids[Number(message.in_reply_to) - 1];
      events.push({ kind: 'reply', node, id, atMs: network.nowMs, reply: message.type });
    }
    if (network.counts.messages > MAX_MESSAGES) throw new Flood();
  };
  const request = ({ id, participants }: Transaction): void => {
    const message: Request = { type: 'transaction', id, participants };
    ids.push(id);
    requests.push(network.request(COORDINATOR, message));
  };
  const actions = [
    ...tornSteps.map(({ node, atMs, downMs }) => ({ atMs, act: () => network.crashWhileSending(node, downMs) })),
    ...transactions.flatMap((one) =>
      [...one.requestsMs, endMs + LAST_REQUEST_MS].map((atMs) => ({ atMs, act: () => request(one) })),
    ),
    { atMs: endMs, act: () => network.heal() },
  ];
  try {
    for (const { atMs, act } of actions.sort((a, b) => a.atMs - b.atMs)) {
      network.run(atMs);
      act();
    }
    network.run(endMs + 2 * LAST_REQUEST_MS);
  } catch (error) {
    if (!(error instanceof Flood)) throw error;
  }
  const { trace, counts } = network;
  return {
    ...{ nodes, trace, faults: network.faults, events, messages: counts.messages },
    requests: requests.map(({ atMs, repliedMs }, nth) => ({ id: ids[nth], atMs, repliedMs })),
    lastSentMs: trace.flights.at(-1)?.sentMs ?? 0,
  };
}

function checked(program: NodeProgram, name: string): NodeProgram {
  if (typeof program?.init === 'function' && typeof program.onMessage === 'function') return program;
  throw new Error(`${name} must return a node program with init and onMessage, but returned ${valueText(program)}.`);
}

/** A participant whose database adds each call to `events` and to the trace. */
function withDatabase(protocol: Protocol, transactions: readonly Transaction[], events: Event[]): NodeProgram {
  let context: Context<unknown, Body> | undefined;
  const call = (kind: keyof SagaDatabase, id: string): boolean => {
    const transaction = transactions.find((one) => one.id === id);
    if (!context || !transaction)
      throw new Error(`database.${kind} needs the id of a client's transaction, but got ${valueText(id)}.`);
    const isRefused = kind === 'prepare' && transaction.refusing.includes(context.self);
    events.push({ kind, node: context.self, id, atMs: context.now() });
    context.note(`database.${kind}('${id}')${isRefused ? ' returns false' : ''}`);
    return !isRefused;
  };
  const database: SagaDatabase = {
    prepare: (id) => call('prepare', id),
    commit: (id) => void call('commit', id),
    abort: (id) => void call('abort', id),
    compensate: (id) => void call('compensate', id),
  };
  const program = checked(protocol.participant(database), 'participant');
  const entered = (current: Context): Context => {
    context = current;
    return current;
  };
  return {
    init: (current) => program.init(entered(current)),
    onMessage: (current, from, message) => program.onMessage(entered(current), from, message),
    onTimer: (current, name) => program.onTimer?.(entered(current), name),
  };
}
