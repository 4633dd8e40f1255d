import {
  counted,
  createRandom,
  defineExercise,
  inconclusive,
  Network,
  type NodeProgram,
  networkOnThreads,
  networkStage,
  pass,
  shown,
  type Topology,
} from 'crosscore/exercise';
import type { Token } from './solution.ts';

type State = { hops: number | null };
type Ring = NodeProgram<State, Token>;

const LINK_MS = 100;

/** From n0 through all other nodes, in a random order, back to n0. */
function ring(size: number): Topology {
  const nodes = ['n0', ...createRandom(size).shuffled(Array.from({ length: size - 1 }, (_, i) => `n${i + 1}`))];
  return Object.fromEntries(nodes.map((node, i) => [node, [nodes[(i + 1) % size]]]));
}

const arrived = (network: Network<State, Token>) => network.trace.flights.filter(({ fate }) => fate === 'delivered');

/** The tokens that have come back to n0. Messages are judged, because a node may keep what it likes in its state. */
const returned = (network: Network<State, Token>) => arrived(network).filter(({ to }) => to === 'n0');

const circling = (name: string, property: string, sizes: readonly number[], rounds: number) =>
  networkStage<State, Token, unknown>({
    ...{ name, property, sizes, seeds: 1, budget: { 'messages per node': 1 } },
    topology: ({ size }) => ring(size),
    check(network, { size }) {
      network.request('n0', { type: 'token', hops: 0 });
      for (let round = 1; round <= rounds; round++) {
        network.run(round * size * LINK_MS);
        const strange = arrived(network).find(({ message }) => message.type !== 'token');
        if (strange) return `${strange.from} sent a message of the type ${shown(strange.message.type)}, not 'token'.`;
        const back = returned(network);
        const hops = back.at(-1)?.message.hops;
        if (hops === round * size) continue;
        const found = back.length >= round ? `it came back with ${shown(hops)}` : 'it never came back';
        return `After ${counted(round, 'round')} of ${size} nodes the token must have made ${round * size} hops, but ${found}.`;
      }
      return pass({ 'messages per node': arrived(network).length / size / rounds });
    },
  });

export default defineExercise<Ring>({
  id: '0.1',
  title: 'Pass it on',
  task: 'Send a token on to the next node, and count its hops.',
  minutes: 5,
  writes: 'program',
  stages: [
    circling('two nodes', 'The token comes back, and knows how far it went.', [2], 1),
    circling('a ring', 'The same holds in a ring of any size, round after round.', [3, 5, 10, 50], 25),
  ],
  threads: networkOnThreads<State, Token>({
    property: 'The token counts every hop between two nodes.',
    topology: ring(2),
    async check(network) {
      const startMs = network.nowMs;
      await network.request('n0', { type: 'token', hops: 0 }, 1000); // no node replies
      const elapsedMs = network.nowMs - startMs;
      const { states, counts } = await network.close();
      const hops = Math.max(...Object.values(states).map((state) => state?.hops ?? 0));
      // The last message may not have arrived.
      if (hops !== counts.messages && hops !== counts.messages - 1)
        return `The token was sent ${counts.messages} times, but counted ${hops} hops.`;
      if (hops === 0) return inconclusive('The token made no hop within a second.');
      return pass({ hops, 'µs per hop': (1000 * elapsedMs) / hops });
    },
  }),
  hints: [
    'A node knows only its peers, and reaches them only by context.send(to, message).',
    'The message is a new object: the token that arrived cannot be changed.',
    "context.send(context.peers[0], { type: 'token', hops: … }), with one more than token.hops.",
  ],
  mistakes: [
    {
      name: 'sends it twice',
      replace: [['context.send(', '$&context.peers[0], { ...token, hops: token.hops + 1 });\n$&']],
      stage: 'two nodes',
      says: 'at most 1 messages per node, found 3',
    },
    {
      name: 'keeps it',
      replace: [['context.send(context.peers[0]', 'if (token.hops > 0) $&']],
      stage: 'two nodes',
      says: 'never came back',
    },
    {
      name: 'does not count',
      replace: [['token.hops + 1', 'token.hops']],
      stage: 'two nodes',
      says: 'came back with 0',
    },
    {
      name: 'counts twice',
      replace: [['token.hops + 1', 'token.hops + 2']],
      stage: 'two nodes',
      says: 'came back with 4',
    },
    {
      name: 'stops after ten hops',
      replace: [['context.send(context.peers[0]', 'if (token.hops < 10) $&']],
      stage: 'a ring',
      says: 'After 4 rounds of 3 nodes',
    },
    {
      name: 'counts in one byte',
      replace: [['token.hops + 1', '(token.hops + 1) & 255']],
      stage: 'a ring',
      says: 'must have made 300 hops, but it came back with 44',
    },
    {
      name: 'misspells the type',
      replace: [['hops: token.hops + 1', "$&, type: 'Token'"]],
      stage: 'two nodes',
      says: "not 'token'",
    },
    {
      name: 'counts in a string',
      replace: [['token.hops + 1', 'String(Number(token.hops) + 1)']],
      stage: 'two nodes',
      says: "came back with '2'",
    },
  ],
  chart: {
    title: 'How long does a round take?',
    x: { label: 'nodes', values: [2, 4, 8, 16, 32] },
    y: { label: 'ms' },
    law: { text: `${LINK_MS} ms per hop`, at: (nodes) => nodes * LINK_MS },
    measure({ program }, nodes) {
      const network = new Network(program, ring(nodes), { isTraced: true });
      network.request('n0', { type: 'token', hops: 0 });
      while (returned(network).length === 0) network.run(network.nowMs + LINK_MS);
      return network.nowMs;
    },
  },
});
