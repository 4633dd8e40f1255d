/**
 * A scheduler that plays many ballots against each other. Each phase of an attempt reaches only some acceptors, often a bare
 * majority, and the rest of its messages may arrive during later ballots. Network faults at random times hardly ever line
 * up like this, and the model checker cannot reach a third ballot. It looks only at who sends to whom, not into messages.
 */
import {
  agreement,
  copyState,
  type Decision,
  type Delivery,
  type NodeEvent,
  type NodeState,
  type Random,
  step,
  type Topology,
} from 'crosscore/exercise';
import { observed, type Paxos } from './clients.ts';
import type { Disk, Message, State } from './solution.ts';

/** One for each attempt, and one for the last, which probes what the others have left behind. */
export const COLOURS = ['red', 'green', 'blue', 'orange', 'pink', 'grey', 'brown'];

type Due = NodeEvent<Message> & { readonly to: string };

/** Runs a program from `withScheduledClients` under one random schedule. @returns the events, if decisions are wrong. */
export function runAdversary(program: Paxos, peers: Topology, random: Random): Delivery<Message>[] | null {
  const [proposers, acceptors] = ['p', 'a'].map((role) => Object.keys(peers).filter((node) => node.startsWith(role)));
  const majority = (acceptors.length >> 1) + 1;
  let nodes = new Map<string, NodeState<State, Disk>>();
  const events: Delivery<Message>[] = [];
  /** Messages that were sent together, and may arrive again. */
  const batches: Due[][] = [];
  /** All replies that have reached a proposer. */
  const replies: Due[] = [];
  const decisions: Decision[] = [];
  const watched = observed(program, decisions);
  /** The program's own. */
  let timers: Due[] = [];
  const chance = (probability: number): boolean => random.next() < probability;
  const anyOf = <T>(items: readonly T[]): T => items[random.below(items.length)];

  /** @returns the messages that the event causes. */
  function run(due: Due): Due[] {
    const { to: self } = due;
    const picks: number[] = [];
    const now = (): number => events.length;
    const choose = (count: number): number => picks[picks.push(random.below(count)) - 1];
    const effects = step(watched, nodes.get(self) as NodeState<State, Disk>, due, {
      self,
      peers: peers[self],
      now,
      wallClock: now,
      choose,
    });
    events.push({ ...due, picks });
    for (const { name } of effects.timers) if (!COLOURS.includes(name)) timers.push({ kind: 'timer', to: self, name });
    return effects.sent.map(({ to, message }) => ({ kind: 'message', from: self, to, message }));
  }

  function restart(to: string): void {
    nodes.set(to, { state: undefined as never, disk: nodes.get(to)?.disk ?? null });
    timers = timers.filter((timer) => timer.to !== to);
    kept(run({ kind: 'init', to }));
  }

  function kept(batch: Due[]): Due[] {
    if (batch.length > 0) batches.push(batch);
    return batch;
  }

  /** Delivers a batch to these acceptors, and their replies. @returns what is sent in response to those. */
  function exchange(batch: readonly Due[], reached: readonly string[]): Due[] {
    const next: Due[] = [];
    for (const request of random.shuffled(batch.filter(({ to }) => reached.includes(to) || proposers.includes(to))))
      for (const reply of run(request)) {
        replies.push(reply);
        next.push(...run(reply), ...(chance(0.05) ? run(reply) : []));
      }
    return next;
  }

  /** Sometimes a proposer gets copies of its earlier replies. */
  const echo = (to: string): Due[] => (chance(0.15) ? replies.filter((reply) => reply.to === to).flatMap(run) : []);
  const some = (count: number): string[] => random.shuffled(acceptors).slice(0, count);
  const anyAcceptors = (): string[] => some(1 + random.below(acceptors.length));

  for (const node of Object.keys(peers)) restart(node);
  const [last, ...colours] = random.shuffled(COLOURS);
  /** Those that got the previous proposal. A phase 1 that misses them brings another value into play. */
  let informed: string[] = [];
  let attempts = 0;
  for (const name of colours) {
    const to = chance(0.9) ? proposers[attempts % proposers.length] : anyOf(proposers);
    attempts++;
    if (chance(0.1)) restart(to);
    const prepares = kept(run({ kind: 'timer', to, name }));
    const order = some(acceptors.length);
    if (chance(0.8)) order.sort((a, b) => Number(informed.includes(a)) - Number(informed.includes(b)));
    const promisers = chance(0.9) ? order.slice(0, majority) : anyAcceptors();
    const accepts = kept([...echo(to), ...exchange(prepares, promisers)]);
    informed = some(chance(0.35) ? majority : chance(0.7) ? majority - 1 : 0);
    kept([...echo(to), ...exchange(accepts, informed)]);
    if (timers.length > 0 && chance(0.5)) {
      const [timer] = timers.splice(random.below(timers.length), 1);
      kept(exchange(kept(run(timer)), anyAcceptors()));
    }
    if (chance(0.15)) restart(anyOf(acceptors));
    const isDecided = decisions.length > 0;
    for (let late = random.below(isDecided ? 4 : 2); late > 0 && batches.length > 0; late--)
      kept(exchange(anyOf(batches), chance(0.5) ? acceptors : anyAcceptors()));
    if (isDecided && chance(0.8)) break;
  }

  // A proposer that is asked often enough has the highest ballot. Its attempt is then tried with several majorities.
  const to = anyOf(proposers);
  let prepares: Due[] = [];
  for (let asked = 0; asked <= attempts >> 1; asked++) prepares = run({ kind: 'timer', to, name: last });
  const before = { nodes, events: events.length, decisions: decisions.length };
  const ring = [...acceptors, ...acceptors];
  for (const first of acceptors.keys()) {
    nodes = new Map([...before.nodes].map(([name, node]) => [name, copyState(node)]));
    [events.length, decisions.length] = [before.events, before.decisions];
    const quorum = ring.slice(first, first + majority);
    exchange(exchange(prepares, quorum), quorum);
    if (agreement(decisions, COLOURS) !== null) return events;
  }
  return null;
}
