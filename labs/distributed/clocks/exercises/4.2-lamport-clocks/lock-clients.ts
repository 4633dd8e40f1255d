/** Part 2: a client at each node takes the lock, and the grader sees only replies and messages. */
import { type Fault, ms, type Network, type NetworkTrial, pass, type Trace, type Verdict } from 'crosscore/exercise';
import type { Message } from './solution.ts';

type Nodes = Network<unknown, Message>;

/** The grader acts at multiples of this. */
const TICK_MS = 10;
/** The latency of a link that is not slow. */
export const MAX_FAST_MS = 50;
/** With a free lock and no message in flight, a waiting client must get the lock within this time. */
const MAX_IDLE_MS = 1000;

export interface Workload {
  /** Each client takes the lock up to this many times. 0: only one client takes it, once. */
  readonly maxEntries: number;
  /** Needs three nodes or more. */
  readonly notifies: boolean;
  /** The first pauses of some clients: before an acquire, with the lock, before the next acquire, and so on. */
  readonly scriptsMs?: Readonly<Record<string, readonly number[]>>;
}

interface Acquire {
  readonly node: string;
  /** Its number among the steps of all nodes. */
  readonly step: number;
  readonly request: ReturnType<Nodes['request']>;
}

interface Client {
  readonly node: string;
  entriesLeft: number;
  /** When it next acquires or releases. */
  dueMs: number;
  acquire: Acquire | null;
  /** How long it waits before its next acquire or release. */
  pauseMs(): number;
}

/** Some links are slow, and the wall clocks disagree. */
export function slowLinks({ nodes, random }: Omit<NetworkTrial, 'faults'>): Fault[] {
  const always = { startMs: 0, endMs: Number.MAX_VALUE };
  const delays = Array.from({ length: 1 + random.below(2) }, (): Fault => {
    const [from, to] = random.shuffled(nodes);
    return { kind: 'delay', from, to, byMs: [300, 1000, 3000][random.below(3)], ...always };
  });
  const byMs = (1 + random.below(50)) * [100, -100][random.below(2)];
  return [...delays, { kind: 'skew', nodes: [nodes[random.below(nodes.length)]], byMs, ...always }];
}

/**
 * A run that random ones rarely reach. While b waits for c, a acquires, and its link to b turns slow. So b learns of that
 * acquire only through the message with which c lets it in, and then b acquires again at once.
 */
export const THROUGH_ACKS = {
  faults({ nodes, random }: Omit<NetworkTrial, 'faults'>): Fault[] {
    const [a, b, c] = random.shuffled(nodes);
    const slow: Fault = { kind: 'delay', from: a, to: b, byMs: 3000, startMs: 400, endMs: 410 };
    return [slow, { kind: 'delay', from: b, to: c, byMs: 1000, startMs: 200, endMs: 210 }];
  },
  workload({ faults, random }: NetworkTrial): Workload {
    const [a, b, c] = faults.flatMap((one) => (one.kind === 'delay' ? [one.from, one.to] : [])).toSpliced(1, 1);
    const scriptOfC = random.below(2) === 0 ? [0, 1000] : [3000];
    return {
      maxEntries: 2,
      notifies: true,
      scriptsMs: { [`${a}`]: [400], [`${b}`]: [200, 0, 0], [`${c}`]: scriptOfC },
    };
  },
};

export function takeTurns(network: Nodes, { nodes, random }: NetworkTrial, workload: Workload): Verdict {
  const { trace, counts } = network;
  const { maxEntries, scriptsMs = {} } = workload;
  const clients = random.shuffled(nodes).map((node, i): Client => {
    const script = [...(scriptsMs[node] ?? [])];
    const pauseMs = (): number => script.shift() ?? random.below([1, 50, 300, 1500][random.below(4)]);
    const entriesLeft = i === 0 || script.length > 0 ? Math.max(1, maxEntries) : random.below(maxEntries + 1);
    return { node, entriesLeft, dueMs: pauseMs(), acquire: null, pauseMs };
  });
  const entries = clients.reduce((sum, { entriesLeft }) => sum + entriesLeft, 0);
  let holder: Client | null = null;
  let notifies = 0;
  let lastCallMs = 0;
  const call = (node: string, message: Message): Acquire => {
    const at = trace.notes.length;
    const request = network.request(node, message);
    lastCallMs = network.nowMs;
    return { node, step: trace.notes[at].step, request };
  };
  const relays: { atMs: number; from: string; to: string }[] = [];
  let unsent: string | undefined;
  const notify = (from: string, to: string): void => {
    const before = trace.flights.length;
    network.request(from, { type: 'notify', to });
    notifies++;
    if (!trace.flights.slice(before).some((sent) => sent.to === to))
      unsent ??= `${from} was asked to notify ${to}, but did not send it a message at once.`;
  };

  while (clients.some(({ entriesLeft }) => entriesLeft > 0)) {
    network.run(network.nowMs + TICK_MS);
    const { nowMs } = network;
    const waiting = clients.flatMap((client) => (client !== holder && client.acquire) || []);
    for (const client of clients) {
      if (client === holder || !client.acquire?.request.reply) continue;
      const wrong = wrongGrant(client.acquire, holder?.acquire ?? null, waiting, trace);
      if (wrong) return wrong;
      holder = client;
      client.dueMs = nowMs + client.pauseMs();
    }
    if (!holder && waiting.length > 0 && nowMs - lastCallMs > MAX_IDLE_MS && isQuiet(trace, nowMs - MAX_IDLE_MS))
      return `Deadlock: the lock is free and no message has been in flight for ${ms(MAX_IDLE_MS)}, but ${waiting[0].node} has been waiting since ${ms(waiting[0].request.atMs)}.`;

    for (const client of clients) {
      const { node, acquire, entriesLeft, dueMs } = client;
      if (entriesLeft === 0 || dueMs > nowMs || (acquire && client !== holder)) continue;
      if (acquire) {
        call(node, { type: 'release' });
        holder = null;
        Object.assign(client, { acquire: null, entriesLeft: entriesLeft - 1, dueMs: nowMs + client.pauseMs() });
        continue;
      }
      const [second, third] = random.shuffled(clients.filter((other) => other !== client));
      // Traffic drives this node's Lamport clock ahead of the others.
      for (let count = workload.notifies ? random.below(2) * 8 : 0; count > 0; count--) notify(node, second.node);
      client.acquire = call(node, { type: 'acquire' });
      if (!workload.notifies || random.below(2) === 0) continue;
      // The news reaches a third client by a detour, which may be faster than the direct link.
      notify(node, second.node);
      relays.push({ atMs: nowMs + MAX_FAST_MS, from: second.node, to: third.node });
      if (!third.acquire) third.dueMs = nowMs + 2 * MAX_FAST_MS;
    }
    while (relays[0]?.atMs <= nowMs) notify(relays[0].from, relays.splice(0, 1)[0].to);
    if (unsent) return unsent;
  }
  const maxMessages = 3 * (nodes.length - 1) * entries + notifies;
  do network.run(network.nowMs + MAX_IDLE_MS);
  while (counts.messages <= maxMessages && !isQuiet(trace, network.nowMs - MAX_IDLE_MS));
  if (counts.messages > maxMessages)
    return `The nodes sent ${counts.messages} messages, but the limit is ${maxMessages}: 3(N - 1) per acquire and one per notify, with N = ${nodes.length}, acquires = ${entries} and notifies = ${notifies}.`;
  return pass({ 'messages per entry and peer': (counts.messages - notifies) / entries / (nodes.length - 1) });
}

function isQuiet({ flights }: Trace, sinceMs: number): boolean {
  return flights.findLast(({ arrivedMs }) => arrivedMs === null || arrivedMs > sinceMs) === undefined;
}

function wrongGrant(granted: Acquire, held: Acquire | null, waiting: readonly Acquire[], trace: Trace): string | null {
  const { node, request } = granted;
  if (request.reply?.type !== 'granted') return `${node} replied '${request.reply?.type}' to acquire, not 'granted'.`;
  if (held)
    return `Two nodes are in the critical section: ${held.node} was granted the lock at ${ms(held.request.repliedMs)} and has not released it, and ${node} was granted it at ${ms(request.repliedMs)}.`;
  for (const other of waiting) {
    const chain = other.step < granted.step && !other.request.reply && causalChain(other, granted, trace);
    if (chain)
      return `${node} was granted the lock ahead of ${other.node}, whose acquire at ${ms(other.request.atMs)} happened before that of ${node} at ${ms(request.atMs)}: ${chain.join(', then ')}.`;
  }
  return null;
}

/** The messages by which `a` happens before `b`, if it does. */
function causalChain(a: Acquire, b: Acquire, { flights }: Trace): string[] | undefined {
  const reached = new Map([[a.node, { step: a.step, chain: [] as string[] }]]);
  const between = flights.filter(({ sentStep, arrivedStep }) => sentStep >= a.step && (arrivedStep ?? b.step) < b.step);
  between.sort((x, y) => Number(x.arrivedStep) - Number(y.arrivedStep));
  for (const { from, to, message, sentStep, arrivedStep } of between) {
    const sender = reached.get(from);
    if (!sender || sender.step > sentStep || reached.has(to)) continue;
    reached.set(to, { step: Number(arrivedStep), chain: [...sender.chain, `${from} sent '${message.type}' to ${to}`] });
  }
  return reached.get(b.node)?.chain;
}
