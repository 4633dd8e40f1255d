/**
 * Ben-Or's randomized consensus, which needs no leader and no timeout for a failure: coin flips get around FLP, and it
 * terminates with probability 1. It decides one bit, so each slot of the log asks a yes-or-no question, as in Rabia. All
 * replicas propose their oldest pending command; the slot gets the command that a majority has proposed, or stays empty.
 *
 * A slot's steps: 0, proposals; then for each round an odd step of reports and an even one of ratifications.
 */
import type { Context, NodeProgram } from '../../net/program.ts';
import { type Command, isRequest, type Reply, type Request, Store } from '../kv.ts';
import { CRASH_RECOVERY } from '../nemesis.ts';
import { OUTAGES } from '../outage.ts';
import type { Protocol, Setting } from '../protocol.ts';
import { invariantOf } from '../rule.ts';
import { RULES } from '../rules/ben-or.ts';
import { appliedAlike, majorityOf } from './_log.ts';

interface Submitted extends Command {
  /** The replica that the client has asked, and when. Together with the request, they identify it. */
  readonly origin: string;
  readonly atMs: number;
}

interface Vote {
  readonly type: 'vote';
  readonly slot: number;
  readonly step: number;
  /** `null`: the paper's "?", or a proposal. */
  readonly bit: boolean | null;
  /** The proposal; later the command that `true` stands for, if the sender knows it. */
  readonly command: Submitted | null;
}

type Rpc =
  | Vote
  | { readonly type: 'submit'; readonly command: Submitted }
  | { readonly type: 'decided'; readonly from: number; readonly commands: readonly (Submitted | null)[] };

type Message = Rpc | Request | Reply;

export interface Disk {
  readonly log: (Submitted | null)[];
  /** This node's votes for the next slot, by step. After a crash it must not vote differently. */
  votes: Vote[];
}

export interface State {
  readonly pending: Map<string, Submitted>;
  /** By slot, step and sender. */
  readonly received: Map<number, Map<string, Vote>[]>;
  applied: number;
  readonly store: Store;
}

type Node = Context<State, Message, Disk> & { readonly disk: Disk };

const idOf = ({ origin, atMs, client, request }: Submitted): string => `${origin} ${atMs} ${client} ${request.msg_id}`;

function program({ replicas, roundTripMs, maxBatch }: Setting): NodeProgram<State, Message, Disk> {
  const majority = majorityOf(replicas);
  const maxFailures = replicas.length - majority;

  function votesAt({ state }: Node, slot: number, step: number): Map<string, Vote> {
    const steps = state.received.get(slot) ?? [];
    state.received.set(slot, steps);
    steps[step] ??= new Map();
    return steps[step];
  }

  function vote(node: Node, bit: boolean | null, command: Submitted | null): void {
    const { disk } = node;
    const own: Vote = { type: 'vote', slot: disk.log.length, step: disk.votes.length, bit, command };
    disk.votes.push(own);
    for (const peer of node.peers) node.send(peer, own);
    node.resetTimer('retransmit', roundTripMs);
  }

  /** Takes every step for which a majority has voted. */
  function advance(node: Node): void {
    const { state, disk } = node;
    for (;;) {
      const own = disk.votes.at(-1);
      if (own) {
        const votes = [...votesAt(node, own.slot, own.step).set(node.self, own).values()];
        if (votes.length < majority) return;
        takeStep(node, own, votes);
      } else if (state.pending.size > 0) {
        const [oldest] = [...state.pending.values()].sort((a, b) => a.atMs - b.atMs || (idOf(a) < idOf(b) ? -1 : 1));
        vote(node, null, oldest);
      } else return;
    }
  }

  function takeStep(node: Node, { step }: Vote, votes: readonly Vote[]): void {
    if (step === 0) {
      // Two majorities intersect, so `true` stands for the same command at all replicas.
      const agreed = [...Map.groupBy(votes, ({ command }) => idOf(command!)).values()].find(
        ({ length }) => length >= majority,
      );
      vote(node, agreed !== undefined, agreed?.[0].command ?? null);
      return;
    }
    const command = votes.find((one) => one.command)?.command ?? null;
    const countOf = (bit: boolean): number => votes.filter((one) => one.bit === bit).length;
    if (step % 2 === 1) {
      vote(node, [true, false].find((bit) => countOf(bit) >= majority) ?? null, command);
      return;
    }
    // At most one bit is ratified in a round. With more than maxFailures ratifications, every majority sees one.
    const ratified = [true, false].find((bit) => countOf(bit) > 0);
    if (ratified === undefined || countOf(ratified) <= maxFailures)
      vote(node, ratified ?? node.choose(2) === 1, command);
    else {
      const commands = [ratified ? command : null];
      for (const peer of node.peers) node.send(peer, { type: 'decided', from: node.disk.log.length, commands });
      learn(node, commands);
    }
  }

  function learn(node: Node, commands: readonly (Submitted | null)[]): void {
    const { state, disk } = node;
    const known = disk.log.length;
    if (commands.length > 0) disk.votes = [];
    disk.log.push(...commands);
    while (state.applied < disk.log.length) {
      state.received.delete(state.applied);
      const command = disk.log[state.applied++];
      if (command === null) continue;
      state.pending.delete(idOf(command));
      const reply = state.store.apply(command);
      if (reply && command.origin === node.self && state.applied > known) node.send(command.client, reply);
    }
  }

  function onRpc(node: Node, from: string, message: Rpc): void {
    const { state, disk } = node;
    const slot = disk.log.length;
    if (message.type === 'submit') state.pending.set(idOf(message.command), message.command);
    else if (message.type === 'decided')
      learn(node, message.from <= slot ? message.commands.slice(slot - message.from) : []);
    else if (message.slot >= slot) {
      votesAt(node, message.slot, message.step).set(from, message);
      if (message.step === 0) state.pending.set(idOf(message.command!), message.command!);
    } else if (message.step === 0)
      node.send(from, {
        type: 'decided',
        from: message.slot,
        commands: disk.log.slice(message.slot, message.slot + maxBatch),
      });
  }

  return {
    init(node) {
      node.disk ??= { log: [], votes: [] };
      node.state = { pending: new Map(), received: new Map(), applied: 0, store: new Store() };
      learn(node as Node, []);
      node.setTimer('retransmit', roundTripMs);
    },

    onMessage(context, from, message) {
      const node = context as Node;
      if (isRequest(message)) {
        const command = { client: from, request: message, origin: node.self, atMs: node.now() };
        node.state.pending.set(idOf(command), command);
        for (const peer of node.peers) node.send(peer, { type: 'submit', command });
      } else onRpc(node, from, message as Rpc);
      advance(node);
    },

    /** The paper's links are reliable. */
    onTimer(node) {
      const { votes } = node.disk!;
      for (const own of votes) for (const peer of node.peers) node.send(peer, own);
      if (votes.length > 0) node.setTimer('retransmit', roundTripMs);
    },
  };
}

export default {
  name: 'ben-or',
  title: "Ben-Or's randomized consensus",
  source: 'Ben-Or, Another advantage of free choice, PODC 1983, protocol A; slots as in Pan et al., Rabia, SOSP 2021',
  omits: ['the Byzantine protocol B', "Rabia's common coin", 'batching (a slot holds one command)', 'log compaction'],
  consistency: 'linearizable',
  tolerates: CRASH_RECOVERY,
  availableDuring: OUTAGES,
  program,
  invariant: invariantOf<State, Disk>(program, RULES, () => appliedAlike(({ log }, slot) => log[slot])),
} satisfies Protocol<State, Message, Disk>;
