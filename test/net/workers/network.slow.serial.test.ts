import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { type NodeState, step } from '../../../src/net/step.ts';
import { type Topology, topology } from '../../../src/net/topologies.ts';
import { ThreadNetwork, type ThreadNetworkOptions, type ThreadRun } from '../../../src/net/workers/network.ts';
import { TIMEOUT_MS } from '../../timeout.ts';
import type { Chorus } from './programs/chorus.ts';
import rumour, { type Rumour } from './programs/rumour.ts';

const PROGRAMS = join(import.meta.dirname, 'programs');
const SOON = { interval: 5, timeout: TIMEOUT_MS };

test('threads do what the simulated network does when events come in the same order', async () => {
  const nodes = topology('line', 3);
  const network = await ThreadNetwork.start<unknown, Rumour>(join(PROGRAMS, 'rumour.ts'), nodes, {
    isTraced: true,
    faults: [
      { kind: 'crash', startMs: 5, endMs: 10, nodes: ['n1'] },
      { kind: 'drop', startMs: 0, endMs: 20, chance: 0.2 },
      { kind: 'duplicate', startMs: 0, endMs: 20, chance: 0.2 },
      { kind: 'delay', startMs: 0, endMs: 20, chance: 0.2, byMs: 5 },
    ],
  });
  await network.run(20);
  const read = async () => (await network.request('n0', { type: 'read' }))?.known;
  await expect.poll(read, SOON).toHaveLength(3);
  const run = await network.close();

  const replayed = replay(nodes, run);
  expect(
    run.trace.flights.filter(({ arrivedStep, sentStep }) => arrivedStep !== null && arrivedStep <= sentStep),
  ).toEqual([]);
  expect(replayed.states).toEqual(run.states);
  expect(replayed.notes).toEqual(run.trace.notes.map(({ text }) => text));
  for (const [link, messages] of replayed.links) {
    const arrived = run.trace.flights.filter(({ from, to, isCopy }) => !isCopy && `${from} ${to}` === link);
    expect(arrived.map(({ message }) => message)).toEqual(messages.slice(0, arrived.length));
  }
  expect([...replayed.links.values()].flat()).toHaveLength(run.counts.messages);
});

/** Takes the steps of a run again, in one thread. */
function replay(topology: Topology, { deliveries }: ThreadRun<unknown, Rumour>) {
  const nodes = new Map<string, NodeState<never, string[]>>();
  const links = new Map<string, Rumour[]>();
  const notes: string[] = [];
  for (const { to: self, atMs, picks, ...event } of deliveries) {
    const node = nodes.get(self) ?? { state: undefined as never, disk: null };
    nodes.set(self, node);
    const left = [...picks];
    const now = () => atMs;
    const choose = () => left.shift() as number;
    const effects = step(rumour, node, event, { self, peers: topology[self], now, wallClock: now, choose });
    notes.push(...effects.notes);
    for (const { to, message } of effects.sent)
      if (to in topology) links.set(`${self} ${to}`, [...(links.get(`${self} ${to}`) ?? []), message]);
  }
  return { states: Object.fromEntries([...nodes].map(([self, { state }]) => [self, state])), links, notes };
}

async function chorus(count: number, options: ThreadNetworkOptions = {}): Promise<ThreadNetwork<string[], Chorus>> {
  const nodes = topology('total', count);
  const network = await ThreadNetwork.start<string[], Chorus>(join(PROGRAMS, 'chorus.ts'), nodes, options);
  onTestFinished(async () => {
    await network.close().catch(() => {});
  });
  return network;
}

test('faults act on what arrives, and end when the network heals; a crashed node returns with its disk', async () => {
  const always = { startMs: 0, endMs: Number.POSITIVE_INFINITY };
  const network = await chorus(4, {
    faults: [
      { kind: 'drop', ...always, to: 'n1' },
      { kind: 'duplicate', ...always, to: 'n2' },
      { kind: 'crash', ...always, startMs: 1, nodes: ['n3'] },
      { kind: 'pause', ...always, nodes: ['n2'] },
    ],
  });
  await network.run(1);
  await network.request('n0', { type: 'say', text: 'a' });
  expect(await network.request('n3', { type: 'read' }, 20)).toBe(null);
  await network.heal();
  await network.request('n0', { type: 'say', text: 'b' });
  const read = (node: string) => network.request(node, { type: 'read' });
  await expect.poll(() => read('n1'), SOON).toMatchObject({ heard: ['b'], starts: 1 });
  await expect.poll(() => read('n2'), SOON).toMatchObject({ heard: ['a', 'a', 'b'], starts: 1 });
  await expect.poll(() => read('n3'), SOON).toMatchObject({ heard: ['b'], starts: 2 });
});

test('nodes that send each other more than their rings hold do not block', async () => {
  const network = await chorus(2);
  const text = 'ä€😀'.repeat(2000);
  const say = (node: string) => network.request(node, { type: 'say', text, count: 20 });
  const heard = async (node: string) => (await network.request(node, { type: 'read' }))?.heard;
  await Promise.all([say('n0'), say('n1')]);
  await expect.poll(() => heard('n0'), SOON).toHaveLength(20);
  await say('n0'); // nothing wakes n0 when n1 has made room
  await expect.poll(() => heard('n1'), SOON).toHaveLength(40);
  const { states, pinnings } = await network.close();
  expect(states.n0).toEqual(Array.from({ length: 20 }, (_, nth) => `${text}${nth || ''}`));
  if (process.platform === 'linux') expect(pinnings.n1).toEqual({ pinned: true, verified: true, reason: null });
});

test('a node that throws is named, with the line of its program; the other ends', async () => {
  const network = await chorus(2);
  const failure = await network.request('n1', { type: 'fail' }).catch((error: Error) => error);
  expect(failure).toMatchObject({
    message: 'Node n1 failed: out of cheese',
    stack: expect.stringMatching(/chorus\.ts:20:/),
  });
  await expect(network.request('n0', { type: 'read' })).rejects.toBe(failure);
  await expect(network.close()).rejects.toBe(failure);
});

test('a node that loops forever does not answer, and is named in the end', async () => {
  const network = await chorus(2, { hangMs: 100 });
  expect(await network.request('n0', { type: 'loop' }, 20)).toBe(null);
  expect(await network.request('n1', { type: 'read' })).toMatchObject({ heard: [] });
  await expect(network.close()).rejects.toThrow('Node n0 failed: it has not answered for 0.1 s');
});

test('what a node sent before its reply reaches the receiver, even if the client then closes the network', async () => {
  const path = join(PROGRAMS, 'busy-after-reply.ts');
  const network = await ThreadNetwork.start(path, topology('total', 2), { isTraced: true, hangMs: TIMEOUT_MS });
  // The node takes all three in one round, whose batch would leave only after the third.
  const requests = [{ type: 'compute', ms: 50 }, { type: 'tell' }, { type: 'compute', ms: 300 }];
  await requests.map((request) => network.request('n0', request, TIMEOUT_MS))[1];
  expect((await network.close()).trace.flights).toMatchObject([{ to: 'n1', message: { type: 'told' } }]);
});
