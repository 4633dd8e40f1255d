/** Runs one instance of consensus with the learner's nodes, and judges their replies. */
import {
  agreement,
  type Body,
  type Context,
  createRandom,
  type Decision,
  fail,
  latency,
  ms,
  Network,
  type NodeEvent,
  type NodeProgram,
  type Outcome,
  pass,
  type Random,
  relay,
  step,
  topology,
  valueText,
} from 'crosscore/exercise';

type Message = Body & { readonly round?: number; readonly value: 0 | 1 | null };

export interface Situation {
  /** By node. */
  readonly inputs: readonly (0 | 1)[];
  /** For the network. The coins have their own randomness. */
  readonly seed: number;
  readonly latency: latency.Latency;
  /** By node: when it gets its input. Default: 0. */
  readonly startsMs?: readonly number[];
  /** By node: when it crashes, if it does. */
  readonly crashesMs?: readonly number[];
  /** The first coins of each node, this many, show its input. Split estimates then stay split. */
  readonly unluckyFlips?: number;
  /** This many nodes crash: before they start, in a random step that sends, or in the step in which they decide. */
  readonly crashes?: number;
}

export interface Result {
  readonly outcome: Outcome;
  readonly decisions: readonly Decision[];
  /** The highest round on a message before the first decision. */
  readonly rounds: number;
}

const MAX_ROUNDS = 300;
const MAX_MESSAGES = 50_000;
/** Of a run that does not end. */
const MAX_SHOWN = 40;

/** From 1 ms to 10 s, with each order of magnitude as likely as the others. */
export const erratic: latency.Latency = (random) => 10 ** (4 * random.next());

export const split = (count: number): (0 | 1)[] => Array.from({ length: count }, (_, i) => (i % 2) as 0 | 1);

export function run(program: NodeProgram<unknown, Message>, situation: Situation, random: Random): Result {
  const { inputs, seed, startsMs = [], crashesMs = [], unluckyFlips = 0, crashes = 0 } = situation;
  const peers = topology('total', inputs.length);
  const nodes = Object.keys(peers);
  const coins = createRandom(random.below(2 ** 32));
  const crashed = new Set(random.shuffled(nodes).slice(0, random.below(4) === 0 ? random.below(crashes + 1) : 0));
  const crashChance = random.below(2) / 10;
  const decisions: Decision[] = [];
  let [highestRound, rounds] = [1, 1];
  let problem: string | null = null;

  const flips = nodes.map(() => 0);

  /** A decision must hold whatever the coins show, so after the first one they all show the other bit. */
  function flip(node: number, count: number): number {
    if (decisions.length > 0) return decisions[0].value === '0' ? count - 1 : 0;
    return flips[node]++ < unluckyFlips ? inputs[node] * (count - 1) : coins.below(count);
  }

  /** One step of the learner's program, without its timers. */
  function onEvent(context: Context<unknown, Message>, event: NodeEvent<Message>): void {
    const { self } = context;
    const index = nodes.indexOf(self);
    const now = (): number => context.now();
    if (now() >= (crashesMs[index] ?? Number.POSITIVE_INFINITY)) crashed.add(self);
    if (crashed.has(self)) return;
    const choose = (count: number): number => flip(index, count);
    const surroundings = { self, peers: context.peers, now, wallClock: now, choose };
    const effects = step(program, context, event, surroundings);
    const { sent } = effects;
    const decides = sent.some(({ to }) => !nodes.includes(to));
    if (decides && decisions.length === 0) rounds = highestRound;
    const isLast = crashed.size < crashes && sent.length > 0 && random.next() < (decides ? 0.7 : crashChance);
    const lossChance = isLast ? 0.5 + random.below(2) / 2 : 0;
    for (const { to, message } of relay(context, effects)) {
      if (!nodes.includes(to)) {
        if (message.type !== 'decided' || (message.value !== 0 && message.value !== 1))
          problem ??= `Expected the reply { type: 'decided', value: 0 or 1 } from ${self}, found ${JSON.stringify(message)}.`;
        decisions.push({ node: self, value: String(message.value), atMs: now() });
      } else if (!Number.isInteger(message.round))
        problem ??= `Expected an integer as the round of ${self}'s '${message.type}', found ${valueText(message.round)}.`;
      else if (random.next() < lossChance) continue;
      else highestRound = Math.max(highestRound, message.round as number);
      context.send(to, message);
    }
    if (isLast) crashed.add(self);
  }

  const observed: NodeProgram<unknown, Message> = {
    init: (context) => onEvent(context, { kind: 'init' }),
    onMessage: (context, from, message) => onEvent(context, { kind: 'message', from, message }),
  };
  const network = new Network(observed, peers, {
    seed,
    latency: situation.latency,
    isTraced: true,
    tracesClients: true,
  });
  const shownCrashes = new Set<string>();
  const isEndless = (): boolean => highestRound > MAX_ROUNDS || network.counts.messages > MAX_MESSAGES;

  function runUntil(untilMs: number): void {
    while (!problem && !isEndless()) {
      for (const node of crashed.difference(shownCrashes)) {
        shownCrashes.add(node);
        network.inject({ kind: 'crash', nodes: [node], forever: true, startMs: network.nowMs, endMs: network.nowMs });
      }
      if (network.nextMs > untilMs) return;
      network.run(network.nextMs);
      const unsafe = agreement(decisions, [...new Set(inputs)].map(String));
      if (unsafe) problem ??= `${new Set(inputs).size > 1 ? 'Agreement' : 'Validity'} is violated: ${unsafe}`;
    }
  }

  const starts = nodes.map((node, i) => ({ node, value: inputs[i], atMs: startsMs[i] ?? 0 }));
  for (const { node, value, atMs } of starts.sort((a, b) => a.atMs - b.atMs)) {
    runUntil(atMs);
    if (problem || isEndless()) break;
    network.run(atMs);
    network.request(node, { type: 'propose', value });
  }
  runUntil(Number.MAX_VALUE);

  const waiting = nodes.find((node) => !crashed.has(node) && !decisions.some((one) => one.node === node));
  const effort = `${network.counts.messages.toLocaleString('en')} messages, up to round ${highestRound}`;
  let { trace } = network;
  if (!problem && isEndless()) {
    const flights = trace.flights.slice(0, MAX_SHOWN);
    trace = { flights, notes: trace.notes.filter(({ atMs }) => atMs <= flights[flights.length - 1].sentMs) };
    problem = waiting
      ? `Termination is violated: ${waiting} has not decided after ${effort}.`
      : `All nodes have decided, but they do not halt: they have sent ${effort}.`;
  } else if (!problem && waiting) {
    const last = trace.flights.findLast(({ from }) => from === waiting)?.message;
    const facts = [
      `Termination is violated: ${waiting} has not decided, and no message is in flight.`,
      last ? `Its last message was '${last.type}' of round ${last.round}.` : 'It has sent nothing.',
      ...decisions.slice(0, 1).map(({ node, atMs }) => `${node} decided at ${ms(atMs)}.`),
      crashed.size > 0 ? `Crashed: ${[...crashed].join(', ')}.` : 'No node has crashed.',
    ];
    problem = facts.join(' ');
  }
  const outcome = problem ? fail(problem, { nodes, trace, faults: network.faults }) : pass();
  return { outcome, decisions, rounds };
}

/** With split inputs and random delays. It stops after a failure, which is then the last result. */
export function sample(program: NodeProgram<unknown, Message>, count: number, runs: number): Result[] {
  const random = createRandom(count);
  const results: Result[] = [];
  for (let seed = 1; seed <= runs && results.at(-1)?.outcome.verdict !== 'fail'; seed++)
    results.push(run(program, { inputs: split(count), seed, latency: latency.exponential(100) }, random));
  return results;
}

export const meanRounds = (results: readonly Result[]): number =>
  results.reduce((sum, { rounds }) => sum + rounds, 0) / results.length;
