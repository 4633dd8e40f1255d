import {
  type Body,
  caseStage,
  defineExercise,
  inconclusive,
  latency,
  ms,
  networkOnThreads,
  pass,
  type Stage,
  topology,
} from 'crosscore/exercise';
import { play } from './game.ts';
import { erratic, meanRounds, run, sample, split } from './runs.ts';
import type solution from './solution.ts';
import type { Bit } from './solution.ts';

type Program = typeof solution;

/** The solution's mean round of the first decision, by number of nodes, from 5,000 runs of `sample`. */
const MEAN_ROUNDS: Readonly<Record<number, number>> = { 3: 2.4, 5: 3.6, 7: 4.9 };
const MARGIN = 1.5;
const THREADS = topology('total', 3);

function asynchronous(name: string, property: string, hasCrashes: boolean): Stage<Program> {
  return caseStage({
    ...{
      name,
      property,
      sizes: hasCrashes ? [3, 4, 5, 7] : [3, 4, 5],
      seeds: { quick: 100, default: 150, thorough: 3000 },
    },
    check({ benOr }, { size, seed, random }) {
      const inputs = Array.from({ length: size }, () => random.below(2) as Bit);
      const withinMs = 1000 * random.below(2);
      const startsMs = inputs.map(() => withinMs * random.next());
      const crashes = hasCrashes ? (size - 1) >> 1 : 0;
      return run(benOr, { inputs, seed, latency: erratic, startsMs, crashes }, random).outcome;
    },
  });
}

export default defineExercise<Program>({
  id: '11.2',
  title: "FLP's adversary and Ben-Or",
  task: 'Keep a deterministic consensus protocol from ever deciding, and then defeat that adversary with a coin.',
  minutes: 75,
  writes: 'program',
  stages: [
    caseStage({
      ...{ name: 'fixed fallback', sizes: [3, 5, 7, 9], seeds: 4 },
      property: 'The adversary prevents a decision for 100 rounds if the fallback is always 0.',
      check: ({ adversary }, { size, random }) => play(adversary, size, random, () => 0),
    }),
    caseStage({
      ...{ name: 'predictable coin', sizes: [3, 5, 7, 9], seeds: 4 },
      property: 'The same holds if the fallback is a pseudo-random bit that the adversary can compute.',
      check({ adversary }, { size, random }) {
        const bits = Array.from({ length: 128 }, () => random.below(2) as Bit);
        return play(adversary, size, random, (round) => bits[round % bits.length]);
      },
    }),
    caseStage({
      ...{ name: 'equal inputs', sizes: [3, 2, 4, 7], seeds: { quick: 2, default: 2, thorough: 2 } },
      property: 'If all inputs are equal, every node decides that bit within two message delays, and halts.',
      check({ benOr }, { size, seed, random }) {
        const inputs = Array<Bit>(size).fill((seed % 2) as Bit);
        const { outcome, decisions } = run(benOr, { inputs, seed, latency: latency.constant(100) }, random);
        const late = decisions.find(
          ({ node, atMs }, i) => atMs > 200 && i === decisions.findIndex((one) => one.node === node),
        );
        if (outcome.verdict !== 'pass' || !late) return outcome;
        return `All inputs are ${inputs[0]} and each message takes 100 ms, but ${late.node} decided only at ${ms(late.atMs)}.`;
      },
    }),
    caseStage({
      ...{ name: 'a tie', sizes: [2, 4], seeds: 1 },
      property: 'If half of the inputs are 0, the coins determine the decision.',
      check({ benOr }, { size, random }) {
        const values = new Set<string>();
        for (let nth = 0; nth < 40; nth++) {
          const { outcome, decisions } = run(benOr, { inputs: split(size), seed: 1, latency: () => 100 }, random);
          if (outcome.verdict !== 'pass') return outcome;
          if (values.add(decisions[0].value).size > 1) return pass();
        }
        return `The nodes decided ${[...values]} in 40 runs that differ only in their coins. Either they propose a bit that only half of the nodes have reported, or their fallback is no coin, and an adversary can predict it as yours does in part 1.`;
      },
    }),
    asynchronous('any order', 'Agreement, validity and termination hold when messages overtake each other.', false),
    asynchronous('crashes', 'The same holds when up to f nodes crash, even in the middle of a broadcast.', true),
    caseStage({
      ...{ name: 'late starters', sizes: [3, 2, 5], seeds: { quick: 4, default: 4, thorough: 40 } },
      property: 'Nodes that get their inputs many rounds late catch up, and take the place of nodes that have crashed.',
      check({ benOr }, { size, seed, random }) {
        // A quorum has unlucky coins for this many rounds. Then f of its nodes crash, and the other f nodes start.
        const rounds = seed % 4 === 0 ? 120 : 3 * (seed % 4);
        const [f, lateMs] = [(size - 1) >> 1, 200 * rounds + 50];
        const inputs = split(size);
        const startsMs = inputs.map((_, node) => (node < size - f ? 0 : lateMs));
        const crashesMs = Array<number>(f).fill(lateMs);
        return run(benOr, { inputs, seed, latency: () => 100, startsMs, crashesMs, unluckyFlips: rounds }, random)
          .outcome;
      },
    }),
    caseStage({
      ...{ name: 'rounds', sizes: [3, 5, 7], seeds: 1 },
      property: `With split inputs, the first decision takes at most ${MARGIN} times the expected number of rounds.`,
      check({ benOr }, { size }) {
        const results = sample(benOr, size, 100);
        const { outcome } = results[results.length - 1];
        if (outcome.verdict !== 'pass' || meanRounds(results) <= MARGIN * MEAN_ROUNDS[size]) return outcome;
        return `${size} nodes need ${meanRounds(results).toFixed(1)} rounds on average, where Ben-Or's protocol needs ${MEAN_ROUNDS[size]}.`;
      },
    }),
  ],
  threads: networkOnThreads<unknown, Body & { readonly value: Bit }>({
    property: 'Three nodes with split inputs decide the same bit.',
    ...{ topology: THREADS, field: 'benOr' },
    async check(network) {
      const nodes = Object.keys(THREADS);
      const inputs = split(nodes.length);
      const startMs = network.nowMs;
      const replies = await Promise.all(
        nodes.map((node, i) => network.request(node, { type: 'propose', value: inputs[i] }, 5000)),
      );
      const elapsedMs = network.nowMs - startMs;
      const { counts } = await network.close();
      const decided = new Set(replies.flatMap((reply) => (reply ? [reply.value] : [])));
      if (decided.size > 1) return `Agreement is violated: the nodes decided ${[...decided].join(' and ')}.`;
      if (replies.includes(null)) return inconclusive(`${nodes[replies.indexOf(null)]} did not decide within 5 s.`);
      return pass({ 'ms until all nodes had decided': elapsedMs, messages: counts.messages });
    },
  }),
  hints: [
    'Adversary: a node can end a round with a proposed bit or with the fallback. What must the estimates be at the start of a round so that these two differ? Ben-Or: messages of round 5 can arrive while a node is in round 2, or before it has its input. What do the others wait for when a node halts?',
    'Adversary: keep a majority on the bit that is not the fallback, and at least one node on the fallback. Let exactly one node propose the majority bit. Each node then either hears that proposal or only "?", as you choose. Ben-Or: store every vote under its round and phase, and after each message complete as many phases as you can. A node that decides tells all others, and so does each node that is told.',
    "Adversary: in the report phase, node 0 hears only senders of 1 - fallback(round), and the others hear both bits. In the proposal phase, steer one node to fallback(round + 1) and the rest to the other bit. Ben-Or: keep round, phase, the client's request and votes[phase + round], including your own vote. Loop while the current list has N - f entries: after reports, send a proposal; after proposals, decide, or send the report of the next round. On deciding or on a 'decision' message, broadcast 'decision' once, and reply as soon as you have the request.",
  ],
  mistakes: [
    {
      name: 'the adversary lets no node propose',
      replace: [['node === 0 ? [...these, ...others] : mixed', 'mixed']],
      stage: 'fixed fallback',
      says: 'univalent',
    },
    {
      name: 'the adversary does not look ahead',
      replace: [['fallback(round + 1) : 1 - fallback(round + 1)', '1 - bit : bit']],
      stage: 'predictable coin',
      says: 'univalent',
    },
    {
      name: 'never halts',
      replace: [['if (state.request && state.decision !== null) return;', '']],
      stage: 'equal inputs',
      says: 'do not halt',
    },
    {
      name: 'a constant instead of a coin',
      replace: [['(node.choose(2) as Bit)', '0']],
      stage: 'a tie',
      says: 'can predict',
    },
    {
      name: 'flips a coin although it has seen a proposal',
      replace: [['bitWithMoreThan(0) ?? ', '']],
      stage: 'any order',
      says: 'Agreement is violated',
    },
    {
      name: 'drops messages of later rounds',
      replace: [['else votesOf(', 'else if (message.round === state.round) votesOf(']],
      stage: 'any order',
      says: 'no message is in flight',
    },
    {
      name: 'waits for all nodes',
      replace: [['votes.length < count - f', 'votes.length < count']],
      stage: 'crashes',
      says: 'Termination is violated',
    },
    {
      name: 'halts without passing a decision on',
      replace: [["broadcast(context, 'decision'", "if (message.type !== 'decision') $&"]],
      stage: 'crashes',
      says: 'Termination is violated',
    },
  ],
  chart: {
    title: 'How many rounds pass before the first decision, with split inputs and random delays?',
    x: { label: 'nodes', values: [3, 5, 7, 9] },
    y: { label: 'rounds', isLogarithmic: true },
    law: { text: '1 + 2^(N - 1), if all coins had to agree', at: (nodes) => 1 + 2 ** (nodes - 1) },
    measure: ({ program }, nodes) => meanRounds(sample(program.benOr, nodes, 100)),
  },
});
