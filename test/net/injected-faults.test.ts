/** What a nemesis and a replicated service need of the simulated network. */
import { expect, test } from 'vitest';
import { exploreOrders } from '../../src/net/delivery-orders.ts';
import { Network } from '../../src/net/network.ts';
import type { NodeProgram } from '../../src/net/program.ts';
import { topology } from '../../src/net/topologies.ts';

/** Stores a request on its disk, and tells its peers. Its state is what it has heard. */
const teller: NodeProgram<string[], { type: string }, string> = {
  init(context) {
    context.state = [];
  },
  onMessage(context, from, { type }) {
    context.state.push(`${from} at ${context.now()}`);
    if (type !== 'tell') return;
    context.disk = 'told';
    for (const peer of context.peers) context.send(peer, { type: 'news' });
  },
};

test('a reset timer fires once, at its new time, and a cancelled one never', () => {
  const program: NodeProgram<string[]> = {
    init(context) {
      context.state = [];
      for (const name of ['reset', 'reset', 'cancelled', 'kept']) context.setTimer(name, 100);
    },
    onMessage(context) {
      context.resetTimer('reset', 100);
      context.setTimer('cancelled', 1);
      context.cancelTimer('cancelled');
    },
    onTimer: (context, name) => void context.state.push(`${name} at ${context.now()}`),
  };
  const network = new Network(program, topology('total', 1));
  network.run(50);
  network.request('n0', { type: 'go' });
  network.run(1000);
  expect(network.stateOf('n0')).toEqual(['kept at 100', 'reset at 150']);
});

test('no delivery order lets a cancelled timer fire', () => {
  const program: NodeProgram<string> = {
    init(context) {
      context.state = 'waits';
      context.setTimer('timeout', 1);
      context.send(context.self, { type: 'answer' });
    },
    onMessage(context) {
      context.cancelTimer('timeout');
      if (context.state === 'waits') context.state = 'answered';
    },
    onTimer(context) {
      context.state = context.state === 'answered' ? 'wrong' : 'timed out';
    },
  };
  const reaches = (state: string) =>
    exploreOrders(program, topology('total', 1), ([own]) => own !== state).counterexample !== null;
  expect([reaches('timed out'), reaches('wrong')]).toEqual([true, false]);
});

test('an injected partition cuts only the links between its two sides, whose latency depends on the link', () => {
  const network = new Network(teller, topology('total', 3), { latency: (_, __, to) => (to === 'n2' ? 7 : 1) });
  network.run(10);
  network.inject({ kind: 'partition', nodes: ['n0'], others: ['n1'], startMs: 10, endMs: 20 });
  for (const atMs of [10, 20]) {
    network.run(atMs);
    network.request('n0', { type: 'tell' });
  }
  network.run(100);
  expect([network.stateOf('n1'), network.stateOf('n2')]).toEqual([['n0 at 21'], ['n0 at 17', 'n0 at 27']]);
  expect(() => network.inject({ kind: 'pause', nodes: ['n0'], startMs: 99, endMs: 200 })).toThrow(RangeError);
});

test('a crash while sending keeps the disk and loses some or all of the messages', () => {
  const reached = new Set<number>();
  for (let seed = 1; seed <= 20; seed++) {
    const network = new Network(teller, topology('total', 3), { seed });
    network.crashWhileSending('n0', 500);
    network.request('n0', { type: 'tell' });
    network.run(200);
    expect([network.stateOf('n0'), network.diskOf('n0')]).toEqual([undefined, 'told']);
    reached.add(network.counts.messages);
    network.run(500);
    expect(network.stateOf('n0')).toEqual([]);
  }
  expect([...reached].sort()).toEqual([0, 1]);
});

test('a node gets its program at each start, and every step can be checked', () => {
  let version = 1;
  const programOf = (node: string): typeof teller => {
    const name = `${node} v${version}`;
    return { ...teller, init: (context) => void Object.assign(context, { state: [name] }) };
  };
  const network = new Network(programOf, topology('total', 2));
  const stepped: string[] = [];
  network.afterStep = (node, sent) => void stepped.push(`${node} sent ${sent.length}`);
  version = 2;
  network.inject({ kind: 'crash', nodes: ['n1'], startMs: 0, endMs: 0 });
  expect([network.stateOf('n0'), network.stateOf('n1')]).toEqual([['n0 v1'], ['n1 v2']]);
  network.request('n0', { type: 'tell' });
  network.run(100);
  expect(stepped).toEqual(['n1 sent 0', 'n0 sent 1', 'n1 sent 0']);
});

test('a cut loses messages on their way, and ends the cut before it', () => {
  const network = new Network(teller, topology('total', 3), { latency: () => 5 });
  network.request('n0', { type: 'tell' });
  for (const [atMs, node] of [
    [0, 'n1'],
    [10, 'n2'],
  ] as const) {
    network.run(atMs);
    network.cut({ kind: 'partition', nodes: [node], startMs: atMs, endMs: 100 });
  }
  network.request('n0', { type: 'tell' });
  network.run(100);
  expect([network.stateOf('n1'), network.stateOf('n2')]).toEqual([['n0 at 15'], ['n0 at 5']]);
  expect(network.faults.map(({ endMs }) => endMs)).toEqual([10, 100]);
});

test('a fault can be limited to a message type, and a duplicate can be late', () => {
  const network = new Network(teller, topology('total', 2), { latency: () => 5, isTraced: true });
  network.request('n0', { type: 'tell' });
  const [{ type }] = network.trace.flights.map(({ message }) => message);
  network.inject({ kind: 'drop', type: 'other', startMs: 0, endMs: 100 });
  network.inject({ kind: 'duplicate', type, byMs: 50, startMs: 0, endMs: 100 });
  network.request('n0', { type: 'tell' });
  network.run(100);
  const [, original, copy] = network.trace.flights.map(({ arrivedMs }) => arrivedMs);
  expect([original, copy! > 5]).toEqual([5, true]);
});
