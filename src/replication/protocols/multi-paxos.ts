/**
 * Multi-Paxos with flexible quorums. A node leads once an election quorum has promised its ballot for all slots (phase 1),
 * and a command is chosen once a replication quorum has accepted it (phase 2). Only quorums of different phases must
 * intersect, so a smaller replication quorum costs a larger election quorum.
 */
import type { Context, NodeProgram } from '../../net/program.ts';
import { type Command, isRequest, type Reply, type Request, Store, unavailable } from '../kv.ts';
import { CRASH_RECOVERY } from '../nemesis.ts';
import { OUTAGES } from '../outage.ts';
import type { Protocol, Setting } from '../protocol.ts';
import { invariantOf } from '../rule.ts';
import { rulesFor } from '../rules/multi-paxos.ts';
import { appliedAlike, checkQuorum, Progress, storedBy } from './_log.ts';

interface Accepted {
  readonly ballot: number;
  /** `null`: a no-op that fills a gap. */
  readonly command: Command | null;
}

type Rpc = { readonly ballot: number } & (
  | { readonly type: 'prepare'; readonly from: number }
  /** What the acceptor has accepted, from the slot of the prepare on. */
  | { readonly type: 'promise'; readonly accepted: readonly (Accepted | null)[] }
  | {
      readonly type: 'accept';
      readonly from: number;
      readonly commands: readonly (Command | null)[];
      readonly chosen: number;
    }
  /** All slots before `position` are accepted in this ballot, or known to be chosen. */
  | { readonly type: 'accepted'; readonly position: number }
  /** The sender has promised this higher ballot. */
  | { readonly type: 'preempted' }
);

type Message = Rpc | Request | Reply;

export interface Disk {
  promised: number;
  /** By slot. */
  readonly log: Accepted[];
}

export interface State {
  role: 'follower' | 'candidate' | 'leader';
  /** Until then, the leader that this node has last heard counts as alive. */
  leaderAliveUntilMs: number;
  /** Of a candidate, by acceptor. */
  readonly promises: Map<string, readonly (Accepted | null)[]>;
  readonly followers: Map<string, Progress>;
  applied: number;
  readonly store: Store;
}

type Paxos = Context<State, Message, Disk> & { readonly disk: Disk };

/** @param replicationQuorum - from 1 to all replicas. Default: half of them, but at least two. */
export function multiPaxos(
  { replicas, roundTripMs, maxBatch }: Setting,
  replicationQuorum: number = Math.min(replicas.length, Math.max(2, replicas.length >> 1)),
): NodeProgram<State, Message, Disk> {
  const electionQuorum = replicas.length - replicationQuorum + 1;
  /** No two nodes share a ballot. */
  const ownerOf = (ballot: number): string => replicas[ballot % replicas.length];
  const electionMs = 3 * roundTripMs;
  const awaitLeader = (node: Paxos): void => node.resetTimer('election', electionMs, 2 * electionMs);

  // Phase 1

  function campaign(node: Paxos): void {
    const { state, disk } = node;
    do disk.promised++;
    while (ownerOf(disk.promised) !== node.self);
    state.role = 'candidate';
    state.promises.clear();
    awaitLeader(node);
    for (const peer of node.peers) node.send(peer, { type: 'prepare', ballot: disk.promised, from: state.applied });
    onPromise(node, node.self, acceptedFrom(disk, state.applied));
  }

  function acceptedFrom({ log }: Disk, slot: number): (Accepted | null)[] {
    return Array.from(log.slice(slot), (accepted) => accepted ?? null);
  }

  function onPromise(node: Paxos, acceptor: string, accepted: readonly (Accepted | null)[]): void {
    const { state, disk } = node;
    if (state.promises.set(acceptor, accepted).size < electionQuorum) return;
    node.note(`leader with ballot ${disk.promised}`);
    const reports = [...state.promises.values()];
    for (let nth = 0; reports.some((report) => nth < report.length); nth++) {
      // The command with the highest ballot may have been chosen, and no other one can have been.
      const [highest] = reports.flatMap((report) => report[nth] ?? []).sort((a, b) => b.ballot - a.ballot);
      disk.log[state.applied + nth] = { ballot: disk.promised, command: highest?.command ?? null };
    }
    state.role = 'leader';
    for (const peer of node.peers) state.followers.set(peer, new Progress(state.applied));
    node.cancelTimer('election');
    node.resetTimer('quorum', 2 * electionMs);
    sendHeartbeat(node);
  }

  // Phase 2

  function replicate(node: Paxos, isHeartbeat = false): void {
    const { state, disk } = node;
    apply(node, storedBy(replicationQuorum, disk.log.length, state.followers));
    for (const [peer, progress] of state.followers) {
      if (!isHeartbeat && !progress.isDue(disk.log)) continue;
      const commands = progress.batchOf(disk.log, maxBatch).map(({ command }) => command);
      node.send(peer, { type: 'accept', ballot: disk.promised, from: progress.next, commands, chosen: state.applied });
    }
  }

  function sendHeartbeat(node: Paxos): void {
    replicate(node, true);
    node.resetTimer('heartbeat', roundTripMs);
  }

  function onQuorumTimer(node: Paxos): void {
    if (checkQuorum(replicationQuorum, node.state.followers)) node.setTimer('quorum', 2 * electionMs);
    else {
      node.state.role = 'follower';
      awaitLeader(node);
    }
  }

  function onAccept(node: Paxos, { ballot, from, commands, chosen }: Extract<Rpc, { type: 'accept' }>): void {
    const { state, disk } = node;
    awaitLeader(node);
    state.leaderAliveUntilMs = node.now() + electionMs;
    for (const [nth, command] of commands.entries()) disk.log[from + nth] = { ballot, command };
    // A slot with an older ballot may hold another command than the one that was chosen.
    let position = state.applied;
    while (disk.log[position]?.ballot === ballot) position++;
    apply(node, Math.min(chosen, position));
    node.send(ownerOf(ballot), { type: 'accepted', ballot, position });
  }

  function apply(node: Paxos, position: number): void {
    const { state, disk } = node;
    while (state.applied < position) {
      const { command } = disk.log[state.applied++];
      const reply = command && state.store.apply(command);
      if (reply && state.role === 'leader') node.send(command.client, reply);
    }
  }

  function onRpc(node: Paxos, from: string, message: Rpc): void {
    const { state, disk } = node;
    if (message.ballot < disk.promised) {
      if (message.type === 'prepare' || message.type === 'accept')
        node.send(from, { type: 'preempted', ballot: disk.promised });
      return;
    }
    // While a leader is alive, a candidate that cannot hear it must not preempt it again and again.
    if (message.type === 'prepare' && (state.role === 'leader' || node.now() < state.leaderAliveUntilMs)) return;
    if (message.ballot > disk.promised) {
      disk.promised = message.ballot;
      state.role = 'follower';
      awaitLeader(node);
    }
    if (message.type === 'prepare')
      node.send(from, { type: 'promise', ballot: message.ballot, accepted: acceptedFrom(disk, message.from) });
    else if (message.type === 'accept') onAccept(node, message);
    else if (message.type === 'promise' && state.role === 'candidate') onPromise(node, from, message.accepted);
    else if (message.type === 'accepted' && state.role === 'leader') {
      state.followers.get(from)!.acknowledge(message.position);
      replicate(node);
    }
  }

  return {
    init(node) {
      node.disk ??= { promised: 0, log: [] };
      node.state = {
        role: 'follower',
        leaderAliveUntilMs: 0,
        promises: new Map(),
        followers: new Map(),
        applied: 0,
        store: new Store(),
      };
      awaitLeader(node as Paxos);
    },

    onMessage(context, from, message) {
      const node = context as Paxos;
      const { promised: ballot, log } = node.disk;
      if (!isRequest(message)) onRpc(node, from, message as Rpc);
      else if (node.state.role === 'leader') {
        log.push({ ballot, command: { client: from, request: message } });
        replicate(node);
      } else node.send(from, unavailable(message, ownerOf(ballot) === node.self ? null : ownerOf(ballot)));
    },

    onTimer(node, name) {
      if (name === 'election') campaign(node as Paxos);
      else if (name === 'quorum' && node.state.role === 'leader') onQuorumTimer(node as Paxos);
      else if (node.state.role === 'leader') sendHeartbeat(node as Paxos);
    },
  };
}

/** The replication quorum of `program`, which its rules and outages depend on. */
const quorumOf = (replicas: number): number => Math.min(replicas, Math.max(2, replicas >> 1));

const program = (setting: Setting): NodeProgram<State, Message, Disk> =>
  multiPaxos(setting, quorumOf(setting.replicas.length));

export default {
  name: 'multi-paxos',
  title: 'Multi-Paxos with flexible quorums',
  source: 'Lamport, Paxos made simple, 2001, §3; Howard, Malkhi & Spiegelman, Flexible Paxos, OPODIS 2016',
  omits: ['reconfiguration', 'snapshots', 'choosing slots out of order', 'grid quorums', 'sending only to a quorum'],
  consistency: 'linearizable',
  tolerates: CRASH_RECOVERY,
  availableDuring: OUTAGES,
  // An election quorum and a replication quorum must remain.
  maxDown: ({ length }) => Math.min(quorumOf(length) - 1, length - quorumOf(length)),
  program,
  invariant: invariantOf<State, Disk>(program, rulesFor(quorumOf), () =>
    appliedAlike(({ log }, slot) => log[slot].command),
  ),
} satisfies Protocol<State, Message, Disk>;
