/** FLP's adversary, and Ben-Or's randomized consensus (Another advantage of free choice, PODC 1983). */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';

export type Bit = 0 | 1;

/** What the adversary sees of a phase. Nodes are numbered from 0. */
export interface Phase {
  readonly round: number;
  readonly phase: 'report' | 'proposal';
  /** By node: what it has sent to all. `null` is the proposal "?". */
  readonly sent: readonly (Bit | null)[];
  /** N - f. */
  readonly quorum: number;
  /** What a node takes if it hears only "?" in that round. */
  fallback(round: number): Bit;
}

/** By node: the `quorum` senders whose messages reach it first. */
function adversary({ round, phase, sent, quorum, fallback }: Phase): number[][] {
  // #hole adversary: keep every node from deciding
  const nodes = [...sent.keys()];
  const bit = 1 - fallback(round);
  const [these, others] = [nodes.filter((node) => sent[node] === bit), nodes.filter((node) => sent[node] !== bit)];
  const mixed = [others[0], ...these, ...others.slice(1)];
  // Only node 0 proposes the bit, so that each node can be steered to either estimate.
  if (phase === 'report') return nodes.map((node) => (node === 0 ? [...these, ...others] : mixed).slice(0, quorum));
  const wanted = (node: number): number => (node === 0 ? fallback(round + 1) : 1 - fallback(round + 1));
  return nodes.map((node) => (wanted(node) === bit ? mixed : others).slice(0, quorum));
  // #end
}

// #omit Define the types State and Message here, and your helper functions.
type Message = Body & { readonly round?: number; readonly value: Bit | null };

export interface State {
  request: { readonly client: string; readonly msg_id: number | undefined } | null;
  round: number;
  phase: Phase['phase'];
  /** By phase and round, in the order of arrival. Other nodes may be rounds ahead. */
  readonly votes: Record<string, (Bit | null)[]>;
  decision: Bit | null;
}

type Node = Context<State, Message>;

function votesOf({ state }: Node, phase: string, round: number | undefined): (Bit | null)[] {
  state.votes[`${phase} ${round}`] ??= [];
  return state.votes[`${phase} ${round}`];
}

function broadcast(node: Node, type: string, value: Bit | null): void {
  for (const peer of node.peers) node.send(peer, { type, round: node.state.round, value });
}

function vote(node: Node, phase: Phase['phase'], value: Bit | null): void {
  node.state.phase = phase;
  if (phase === 'report') node.state.round++;
  votesOf(node, phase, node.state.round).push(value);
  broadcast(node, phase, value);
}

/** Completes every phase whose quorum is there. */
function advance(node: Node): void {
  const { state } = node;
  const count = node.peers.length + 1;
  const f = Math.floor((count - 1) / 2);
  while (state.decision === null) {
    const votes = votesOf(node, state.phase, state.round);
    if (votes.length < count - f) return;
    const bitWithMoreThan = (limit: number): Bit | null =>
      ([0, 1] as const).find((bit) => votes.filter((value) => value === bit).length > limit) ?? null;
    if (state.phase === 'report') vote(node, 'proposal', bitWithMoreThan(count / 2));
    else if (bitWithMoreThan(f) !== null) state.decision = bitWithMoreThan(f);
    else vote(node, 'report', bitWithMoreThan(0) ?? (node.choose(2) as Bit));
  }
}
// #end

const benOr: NodeProgram<State, Message> = {
  init(context) {
    // #hole init: the initial state
    context.state = { request: null, round: 0, phase: 'report', votes: {}, decision: null };
    // #end
  },

  onMessage(context, from, message) {
    // #hole onMessage: a client's propose, or a message of another node
    const { state } = context;
    if (state.request && state.decision !== null) return;
    if (message.type === 'propose') {
      state.request = { client: from, msg_id: message.msg_id };
      vote(context, 'report', message.value);
    } else if (message.type === 'decision') state.decision = message.value;
    else votesOf(context, message.type, message.round).push(message.value);
    if (!state.request) return;
    advance(context);
    if (state.decision === null) return;
    context.send(state.request.client, { type: 'decided', value: state.decision, in_reply_to: state.request.msg_id });
    // Every node passes the decision on before it halts, as the one that it came from may have crashed while sending.
    broadcast(context, 'decision', state.decision);
    // #end
  },
};

export default { adversary, benOr };
