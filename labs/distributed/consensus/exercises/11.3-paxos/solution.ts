/**
 * Single-decree Paxos (Lamport, Paxos made simple, 2001). Proposers p1, p2 … want different values; the acceptors a1, a2 …
 * let only one be chosen. A proposer's peers are all acceptors, an acceptor's peers are all proposers.
 */
import type { Body, NodeProgram } from '../../../../../src/net/program.ts';

export interface Proposal {
  readonly ballot: number;
  readonly value: string;
}

export type Message = Body &
  (
    | { readonly type: 'propose'; readonly value: string }
    | { readonly type: 'prepare'; readonly ballot: number }
    | { readonly type: 'promise'; readonly ballot: number; readonly accepted: Proposal | null }
    | { readonly type: 'accept'; readonly ballot: number; readonly value: string }
    | { readonly type: 'accepted'; readonly ballot: number }
  );

/** A proposer's attempt. Lost in a crash. */
export interface State {
  ballot: number;
  /** What the client wants. */
  value: string;
  /** By acceptor: what it had accepted when it promised. */
  promises: Record<string, Proposal | null>;
  /** What the acceptors have been asked to accept. */
  proposal: Proposal | null;
  /** The acceptors that have accepted it. */
  votes: Record<string, true>;
  decided: string | null;
}

/** Survives a crash. */
export interface Disk {
  /** Of a proposer: its last ballot. */
  ballot: number;
  /** Of an acceptor: it ignores all ballots below this one. */
  promised: number;
  /** Of an acceptor: the last proposal that it has accepted. */
  accepted: Proposal | null;
}

function attempt(ballot: number, value: string): State {
  return { ballot, value, promises: {}, proposal: null, votes: {}, decided: null };
}

/** A proposer's next ballot: p1 has 1, 11, 21 …, and p2 has 2, 12, 22 …, so that no two share one. */
function ballotAfter(last: number, proposer: string): number {
  return last === 0 ? Number(proposer.slice(1)) : last + 10;
}

export default {
  init(context) {
    context.disk ??= { ballot: 0, promised: 0, accepted: null };
    context.state = attempt(0, '');
  },

  onMessage(context, from, message) {
    const { self, peers } = context;
    const disk = context.disk as Disk;
    const majority = Math.floor(peers.length / 2) + 1;

    switch (message.type) {
      // A client asks a proposer.
      case 'propose':
        // #hole propose: begin phase 1 of a new attempt
        disk.ballot = ballotAfter(disk.ballot, self);
        context.state = attempt(disk.ballot, message.value);
        for (const peer of peers) context.send(peer, { type: 'prepare', ballot: disk.ballot });
        // #end
        break;

      // A proposer asks an acceptor.
      case 'prepare':
        // #hole prepare: the acceptor's part of phase 1
        if (message.ballot < disk.promised) return;
        disk.promised = message.ballot;
        context.send(from, { type: 'promise', ballot: message.ballot, accepted: disk.accepted });
        // #end
        break;

      // An acceptor answers.
      case 'promise': {
        const { state } = context;
        if (message.ballot !== state.ballot || state.proposal) return;
        // #hole promise: when phase 1 is complete, set state.proposal and begin phase 2
        state.promises[from] = message.accepted;
        const promises = Object.values(state.promises);
        if (promises.length < majority) return;
        const [highest] = promises.filter((proposal) => proposal !== null).sort((a, b) => b.ballot - a.ballot);
        state.proposal = { ballot: state.ballot, value: highest?.value ?? state.value };
        for (const peer of peers) context.send(peer, { type: 'accept', ...state.proposal });
        // #end
        break;
      }

      // A proposer asks an acceptor.
      case 'accept':
        // #hole accept: the acceptor's part of phase 2
        if (message.ballot < disk.promised) return;
        disk.promised = message.ballot;
        disk.accepted = { ballot: message.ballot, value: message.value };
        context.send(from, { type: 'accepted', ballot: message.ballot });
        // #end
        break;

      // An acceptor answers.
      case 'accepted': {
        const { state } = context;
        if (message.ballot !== state.ballot || !state.proposal) return;
        state.votes[from] = true;
        if (Object.keys(state.votes).length >= majority) state.decided = state.proposal.value;
        break;
      }
    }
  },
} satisfies NodeProgram<State, Message, Disk>;
