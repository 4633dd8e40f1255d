/** Tries the program in each situation, and explains what went wrong. */
import {
  agreement,
  createRandom,
  type Decision,
  type Delivery,
  exploreOrders,
  type Fault,
  fail,
  fewestEvents,
  type Generated,
  latency,
  ms,
  Network,
  type Outcome,
  pass,
  type Run,
  recorded,
  replay,
  type Topology,
  type Trial,
} from 'crosscore/exercise';
import { COLOURS, runAdversary } from './adversary.ts';
import { brokenRule } from './broken-rule.ts';
import {
  decisionIn,
  observed,
  type Paxos,
  roles,
  WANTED,
  withClients,
  withoutTimers,
  withScheduledClients,
} from './clients.ts';
import type { Message, State } from './solution.ts';

const LINK_MS = 100;
/** Longer than an attempt takes without faults. */
export const ATTEMPT_MS = 10 * LINK_MS;
/** For a proposer whose only rival has finished. */
const MAX_ATTEMPTS = 10;
/** By then all faults are over. */
const CALM_MS = 3000;
const LIMIT_MS = 60_000;
const TWO = roles(2, 3);
/** Several times as many as the solution has. A program that counts, or retries after a rejection, has no last situation. */
const MAX_SITUATIONS = 100_000;
/** For the search with the program's timers. One that retries with ever higher ballots has no last situation. */
const MAX_SITUATIONS_WITH_TIMERS = 40_000;
const ALWAYS = Number.POSITIVE_INFINITY;
const UNREPEATABLE =
  'Equal messages had different effects: keep all that a node knows in context.state and context.disk.';

interface Decided extends Run<Message> {
  readonly decisions: readonly Decision[];
}

function failed(run: Run<Message>, sentence: string): Outcome {
  const { nodes, trace, faults } = run;
  const acceptors = nodes.filter((node) => node.startsWith('a'));
  const cause = brokenRule(trace.flights, faults, Math.floor(acceptors.length / 2) + 1);
  return fail(cause ? `${sentence} ${cause}` : sentence, run);
}

/** `null`: the decisions are right so far. */
function disagreement(run: Decided, wanted = WANTED): Outcome | null {
  const sentence = agreement(run.decisions, wanted);
  return sentence === null ? null : failed(run, sentence);
}

/** Says where it got stuck: in the attempt that came furthest, of those that began after `sinceMs`. */
function undecided(run: Run<Message>, proposer: string, sinceMs: number, nowMs: number): Outcome {
  const arrived = run.trace.flights.filter(({ sentMs, fate }) => sentMs >= sinceMs && fate === 'delivered');
  const messages = arrived.map(({ message }) => message).filter((message) => message.type !== 'propose');
  const attempts = [...Map.groupBy(messages, ({ ballot }) => ballot).values()].filter(
    ([{ type }]) => type === 'prepare',
  );
  const furthest = attempts.reduce((a, b) => (b.length > a.length ? b : a), []);
  const counts = ['prepare', 'promise', 'accept', 'accepted'].map(
    (type) => `${furthest.filter((message) => message.type === type).length} ${type}`,
  );
  const lost = run.faults.flatMap((fault) => (fault.kind === 'crash' && fault.forever ? fault.nodes : []));
  return failed(
    run,
    `${proposer} has decided nothing after ${ms(nowMs)}. Of the attempt that came furthest, these messages arrived: ${counts.join(', ')}.${lost.map((node) => ` ${node} has crashed for good.`).join('')}`,
  );
}

function started(
  program: Paxos,
  topology: Topology,
  options: { seed?: number; faults?: readonly Fault[]; latency?: latency.Latency } = {},
): Decided & { readonly network: Network<State, Message> } {
  const decisions: Decision[] = [];
  const network = new Network(observed(program, decisions), topology, { ...options, isTraced: true });
  return { network, nodes: Object.keys(topology), trace: network.trace, faults: options.faults ?? [], decisions };
}

/** The run that these events give, with no more of them than it takes. `null`: the decisions are right. */
function shortest(
  program: Paxos,
  peers: Topology,
  events: readonly Delivery<Message>[],
  wanted = WANTED,
): Outcome | null {
  const repeat = (some: readonly Delivery<Message>[]): Decided => {
    const decisions: Decision[] = [];
    return { ...replay(observed(program, decisions), peers, some), decisions };
  };
  const fewest = fewestEvents(events, (some) => agreement(repeat(some).decisions, wanted) !== null);
  return disagreement(repeat(fewest), wanted);
}

/** One proposer after the other, without faults. The second is asked repeatedly, as its first ballots may be too low. */
export function inTurn(program: Paxos, proposers: number, acceptors: number): Outcome {
  const run = started(program, roles(proposers, acceptors));
  const { network, decisions } = run;
  for (const [proposer, value] of [
    ['p1', 'red'],
    ['p2', 'green'],
  ].slice(0, proposers)) {
    const beganMs = network.nowMs;
    const limitMs = beganMs + (proposer === 'p1' ? 1 : MAX_ATTEMPTS) * ATTEMPT_MS;
    do {
      if (network.nowMs >= limitMs) return undecided(run, proposer, beganMs, network.nowMs);
      network.request(proposer, { type: 'propose', value });
      network.run(network.nowMs + ATTEMPT_MS);
    } while (!network.stateOf(proposer)?.decided);
  }
  const wrong = disagreement(run);
  if (wrong || proposers > 1) return wrong ?? pass();
  const delays = decisions[0].atMs / LINK_MS;
  return pass({ 'messages per acceptor': network.counts.messages / acceptors, 'one-way delays': delays });
}

/** Both proposers at once. */
export function together(program: Paxos, { size, seed }: Trial, faults: readonly Fault[]): Outcome {
  const peers = roles(2, size);
  const events: Delivery<Message>[] = [];
  const patient = withClients(program, { p1: ALWAYS, p2: ALWAYS });
  const run = started(recorded(patient, events), peers, { seed, faults, latency: latency.exponential(LINK_MS) });
  const { network } = run;
  const waiting = (): string | undefined => ['p1', 'p2'].find((proposer) => !network.stateOf(proposer)?.decided);
  while (network.nowMs < CALM_MS || waiting()) {
    if (network.nowMs >= LIMIT_MS) return undecided(run, waiting() as string, CALM_MS, network.nowMs);
    network.run(network.nowMs + LINK_MS);
    const wrong = disagreement(run);
    if (wrong) return shortest(patient, peers, events) ?? wrong;
  }
  return pass();
}

/** By the number of acceptors. The rarest mistakes that are known show with three. */
const schedulesFor = (acceptors: number): number => (acceptors === 3 ? 1500 : 100);

/** Many ballots of two or three proposers. The schedules depend on no seed, so every run finds the same mistakes. */
export function manyBallots(program: Paxos, { size, effort }: Trial): Outcome {
  const random = createRandom(size);
  const asked = withScheduledClients(program, COLOURS);
  for (let left = schedulesFor(size) * (effort === 'thorough' ? 20 : 1); left > 0; left--) {
    const peers = roles(2 + (left % 2), size);
    const events = runAdversary(asked, peers, random);
    if (events) return shortest(asked, peers, events, COLOURS) ?? fail(UNREPEATABLE);
  }
  return pass();
}

/**
 * Every node crashes three times, for an instant: what it has sent still arrives. A proposer loses most messages to one
 * acceptor, and soon to another. In the end as many acceptors are gone for good as Paxos tolerates.
 */
export function storm({ size, random }: Generated): readonly Fault[] {
  const peers = roles(2, size);
  const anyAcceptor = (): string => peers.p1[random.below(size)];
  const minority = random.shuffled(peers.p1).slice(0, (size - 1) >> 1);
  const some = { startMs: 0, endMs: CALM_MS, chance: 0.1 };
  const faults: Fault[] = [
    { kind: 'duplicate', ...some },
    { kind: 'delay', byMs: 1000, ...some },
    { kind: 'crash', nodes: minority, startMs: CALM_MS - 100, endMs: CALM_MS, forever: true },
  ];
  for (const node of Object.keys(peers))
    for (let crash = 0; crash < 3; crash++) {
      const startMs = random.below(CALM_MS / 2);
      faults.push({ kind: 'crash', nodes: [node], startMs, endMs: startMs + 10 });
    }
  for (let startMs = 0; startMs < CALM_MS; startMs += 500)
    for (const from of ['p1', 'p2'])
      faults.push({ kind: 'drop', from, to: anyAcceptor(), chance: 0.7, startMs, endMs: startMs + 500 });
  return faults;
}

/**
 * Searches all orders of messages, and then, if the program sets timers, the shortest runs in which those fire as well.
 *
 * @param retries - how often p1 may try again.
 */
export function everyOrder(program: Paxos, retries: number): Outcome {
  let hasTimers = false;
  const untimed = withoutTimers(program, () => {
    hasTimers = true;
  });
  const outcome = search(withClients(untimed, { p1: retries }), retries === 0 ? MAX_SITUATIONS : undefined);
  if (!hasTimers || outcome.verdict === 'fail') return outcome;
  const timed = search(withClients(program, { p1: retries }), MAX_SITUATIONS_WITH_TIMERS);
  return timed.verdict === 'fail' ? timed : outcome;
}

function search(program: Paxos, maxWorlds: number | undefined): Outcome {
  const agree = (states: readonly State[]): boolean => {
    const decisions = states.map(decisionIn).flatMap((value) => (value === null ? [] : { node: '', value, atMs: 0 }));
    return agreement(decisions, WANTED) === null;
  };
  const { counterexample, worlds } = exploreOrders(program, TWO, agree, maxWorlds);
  if (!counterexample) return pass({ situations: worlds });
  return shortest(program, TWO, counterexample) ?? fail(UNREPEATABLE);
}
