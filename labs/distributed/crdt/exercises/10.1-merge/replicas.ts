/** Nodes that change their copies on a bad network, and must agree in the end. */
import {
  type Body,
  createRandom,
  type Fault,
  fail,
  frozenCopy,
  ms,
  Network,
  type NodeProgram,
  shown,
  topology,
  type Verdict,
} from 'crosscore/exercise';
import type solution from './solution.ts';
import type { Counter, Items } from './solution.ts';

export type Data = typeof solution;

export const NO_COUNT: Counter = frozenCopy({});
export const NO_ITEMS: Items = frozenCopy({ added: {}, removed: {} });

type Message = Body &
  (
    | { readonly type: 'count' }
    | { readonly type: 'add' | 'remove'; readonly item: string }
    | { readonly type: 'state'; readonly counter: Counter; readonly items: Items }
  );

interface Replica {
  counter: Counter;
  items: Items;
}

/** A node that does what clients ask, and sends what it knows to a random other node from time to time. */
function replica(data: Data): NodeProgram<Replica, Message, null> {
  return {
    init(context) {
      context.state = { counter: NO_COUNT, items: NO_ITEMS };
      context.setTimer('gossip', 100, 300);
    },
    onMessage(context, _from, message) {
      const { self, state } = context;
      if (message.type === 'state') {
        state.counter = data.mergeCounters(state.counter, message.counter);
        state.items = data.mergeItems(state.items, message.items);
        return;
      }
      if (message.type === 'count') state.counter = data.count(state.counter, self);
      if (message.type === 'add') state.items = data.add(state.items, message.item, `${self}.${message.msg_id}`);
      if (message.type === 'remove') state.items = data.remove(state.items, message.item);
      context.note(`a client: ${message.type}${message.type === 'count' ? '' : ` ${message.item}`}`);
    },
    onTimer(context) {
      const { peers, state } = context;
      context.send(peers[context.choose(peers.length)], { type: 'state', ...state });
      context.setTimer('gossip', 100, 300);
    },
  };
}

const SHOPPING = ['tea', 'milk', 'rice', 'salt', 'jam', 'eggs', 'oil', 'figs', 'soap', 'corn'];
const STEP_MS = 100;
/** One change in each step. Then the network recovers. */
const CHANGES_MS = SHOPPING.length * STEP_MS;
const END_MS = 4000;
const FAULTS: readonly Fault[] = [
  { kind: 'drop', startMs: 0, endMs: CHANGES_MS, chance: 0.3 },
  { kind: 'duplicate', startMs: 0, endMs: CHANGES_MS, chance: 0.3 },
  { kind: 'delay', startMs: 0, endMs: CHANGES_MS, chance: 0.5, byMs: 1000 },
];

/** Clients count, and add and remove items, at random nodes. In the end all nodes must agree with the clients. */
export function replicasAgree(data: Data, count: number, seed: number): Verdict {
  const links = topology('total', count);
  const nodes = Object.keys(links);
  const network = new Network(replica(data), links, { seed, faults: FAULTS, isTraced: true });
  const random = createRandom(seed);
  const stateOf = (node: string): Replica => network.stateOf(node) as Replica;
  const described = (counter: Counter): string => `${shown(counter)}, which is ${data.total(counter)}`;
  const failed = (sentence: string): Verdict => fail(sentence, { nodes, trace: network.trace, faults: FAULTS });

  const counts: Record<string, number> = {};
  /** What clients last did with each item. */
  const changes = new Map<string, { isThere: boolean; text: string }>();
  const change = (item: string): void => {
    const node = nodes[random.below(count)];
    const [present] = data.list(stateOf(node).items);
    const where = `at ${node} at ${ms(network.nowMs)}`;
    if (random.below(2) === 0) {
      network.request(node, { type: 'count' });
      counts[node] = (counts[node] ?? 0) + 1;
    } else if (present) {
      network.request(node, { type: 'remove', item: present });
      changes.set(present, { isThere: false, text: `removed ${present} ${where}` });
    } else {
      network.request(node, { type: 'add', item });
      changes.set(item, { isThere: true, text: `added ${item} ${where}` });
    }
  };

  const before = new Map<string, Counter>();
  for (let atMs = 0; atMs <= END_MS; atMs += STEP_MS) {
    network.run(atMs);
    if (atMs < CHANGES_MS) change(SHOPPING[atMs / STEP_MS]);
    for (const node of nodes) {
      const { counter } = stateOf(node);
      const old = before.get(node) ?? NO_COUNT;
      if (data.total(counter) < data.total(old))
        return failed(
          `A counter must not go back. ${node} had ${described(old)}. At ${ms(atMs)} it has ${described(counter)}.`,
        );
      before.set(node, counter);
    }
  }
  const total = Object.values(counts).reduce((sum, times) => sum + times, 0);
  for (const node of nodes) {
    const { counter, items } = stateOf(node);
    if (data.total(counter) !== total)
      return failed(
        `Clients counted ${total} times: ${shown(counts)}. At ${ms(END_MS)} ${node} has ${described(counter)}.`,
      );
    const list = data.list(items);
    for (const [item, { isThere, text }] of changes)
      if (list.includes(item) !== isThere)
        return failed(
          `A client ${text}. At ${ms(END_MS)} ${node} ${isThere ? 'lacks it' : 'still has it'}: ${shown(items)}.`,
        );
  }
}
