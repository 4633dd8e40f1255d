/** Stages in which every node runs the learner's program. */
import {
  CRASH_RECOVERY,
  latency,
  Network,
  type NodeProgram,
  networkStage,
  pass,
  storeStage,
  topology,
} from 'crosscore/exercise';
import { malformed } from './referee.ts';
import type { Message } from './solution.ts';

export type Raft = NodeProgram<unknown, Message>;

export const ROUND_TRIP_MS = 50;
const MAX_LEADERLESS_MS = 5000;
const IDLE_MS = 3000;

/** Sees what the nodes send, and returns a sentence if a term has two leaders. */
function electionSafety(leaders = new Map<number, string>()) {
  return (node: string, sent: readonly { readonly message: object }[]): string | undefined => {
    for (const { message } of sent as readonly { readonly message: Message }[]) {
      if (message.type !== 'append_entries') continue;
      const sentence = malformed(message);
      if (sentence) return sentence;
      const first = leaders.get(message.term) ?? node;
      if (first !== node) return `Election safety is violated: ${first} and ${node} both lead term ${message.term}.`;
      leaders.set(message.term, node);
    }
  };
}

export const oneLeader = networkStage<unknown, Message, unknown>({
  ...{ name: 'one leader', sizes: [3, 5], seeds: { quick: 1, default: 2, thorough: 10 }, topology: 'total' },
  property: 'The nodes elect a leader, keep it while it works, and replace it when it is cut off.',
  latency: latency.constant(ROUND_TRIP_MS / 2),
  budget: { 'idle messages per second and follower': 100 },
  check(network, { size }) {
    const leaders = new Map<number, string>();
    const monitor = electionSafety(leaders);
    let violation: string | undefined;
    network.afterStep = (node, sent) => {
      violation ??= monitor(node, sent);
    };
    const lastTerm = (): number => Math.max(0, ...leaders.keys());
    const elects = (): boolean => {
      const [term, endMs] = [lastTerm(), network.nowMs + MAX_LEADERLESS_MS];
      while (lastTerm() === term && network.nowMs < endMs && !violation) network.run(network.nowMs + ROUND_TRIP_MS);
      return lastTerm() > term;
    };
    const split = 'If all nodes time out together, the vote is split again and again.';
    if (!elects()) return violation ?? `No leader was elected within ${MAX_LEADERLESS_MS} ms. ${split}`;
    network.run(network.nowMs + 1000);
    const [term, { messages }] = [lastTerm(), network.counts];
    network.run(network.nowMs + IDLE_MS);
    if (lastTerm() > term)
      return `Nothing has failed, but the leader of term ${term} was replaced. Its heartbeats must restart the election timers in time.`;
    const idle = (network.counts.messages - messages) / (IDLE_MS / 1000) / (size - 1);
    const leader = leaders.get(term) as string;
    network.inject({ kind: 'partition', nodes: [leader], startMs: network.nowMs, endMs: Number.MAX_VALUE });
    if (!elects())
      return (
        violation ?? `${leader} was cut off, and the others elected no leader within ${MAX_LEADERLESS_MS} ms. ${split}`
      );
    return violation ?? pass({ 'idle messages per second and follower': idle });
  },
});

const STORE = { consistency: 'linearizable', roundTripMs: ROUND_TRIP_MS, monitor: () => electionSafety() } as const;

export const keyValueStore = storeStage<Raft>({
  ...{ ...STORE, name: 'key-value store', sizes: [1, 2, 3], seeds: 1 },
  property: 'Concurrent clients see a linearizable store, and the leader does not resend its whole log.',
  check({ run, history }, { size }) {
    const sent = run.trace.flights.map(({ message }) => message as Message);
    const entries = sent.reduce(
      (sum, message) => sum + (message.type === 'append_entries' ? message.entries.length : 0),
      0,
    );
    const copies = entries / history.length / Math.max(1, size - 1);
    if (copies > MAX_COPIES)
      return `Expected at most ${MAX_COPIES} entries sent per operation and follower, found ${Math.round(copies)}.`;
  },
});

const MAX_COPIES = 15;

export const faults = storeStage<Raft>({
  ...{
    ...STORE,
    name: 'faults',
    sizes: [3, 5],
    seeds: { quick: 4, default: 20, thorough: 30 },
    faults: CRASH_RECOVERY,
  },
  property: 'The store stays linearizable through partitions, crashes and lost messages, and recovers afterwards.',
});

/** Between nodes, for one client's writes in a row. With links this fast, heartbeats hardly count. */
export function messagesPerWrite(program: Raft, size: number): number {
  const network = new Network(program, topology('total', size), { latency: latency.constant(0.5) });
  let leader = 'n0';
  network.afterStep = (node, sent) => {
    if (sent.some(({ message }) => message.type === 'append_entries')) leader = node;
  };
  network.run(MAX_LEADERLESS_MS);
  const [writes, { messages }] = [50, network.counts];
  for (let value = 0; value < writes; value++) {
    const request = network.request(leader, { type: 'write', key: 0, value, msg_id: 0 });
    const endMs = network.nowMs + MAX_LEADERLESS_MS;
    while (request.reply === null && network.nowMs < endMs) network.run(network.nowMs + 1);
  }
  return (network.counts.messages - messages) / writes;
}
