/**
 * ZAB, as ZooKeeper uses it. A leader orders the writes of its epoch, and every replica answers reads from its own copy.
 * Such a read may be stale, but a session never goes back in time, so the store is sequentially consistent. A read with
 * `sync: true` is ordered like a write, which makes it linearizable.
 */
import type { Context, NodeProgram } from '../../net/program.ts';
import { type Command, isRequest, type Reply, type Request, Store, unavailable } from '../kv.ts';
import { CRASH_RECOVERY } from '../nemesis.ts';
import { OUTAGES } from '../outage.ts';
import type { Protocol, Setting } from '../protocol.ts';
import { invariantOf } from '../rule.ts';
import { RULES } from '../rules/zab.ts';
import { appliedAlike, checkQuorum, majorityOf, Progress, storedBy } from './_log.ts';

/** A follower's history, and the epoch of the last leader that it has synchronized with. */
interface Report {
  readonly history: readonly Command[];
  readonly currentEpoch: number;
}

type Rpc = { readonly epoch: number } & (
  | { readonly type: 'new_epoch' }
  | ({ readonly type: 'ack_epoch' } & Report)
  | { readonly type: 'new_leader'; readonly history: readonly Command[] }
  | { readonly type: 'propose'; readonly from: number; readonly commands: readonly Command[]; readonly commit: number }
  /** `null`: the follower has yet to get the leader's history. */
  | { readonly type: 'ack'; readonly position: number | null }
);

type SyncRequest = Request & { readonly sync?: boolean };
type Message = Rpc | SyncRequest | Reply;

export interface Disk {
  /** The latest epoch that this node has promised to follow. */
  acceptedEpoch: number;
  currentEpoch: number;
  history: Command[];
}

export interface State {
  role: 'following' | 'discovering' | 'leading';
  leader: string | null;
  /** Until then, the leader that this node has last heard counts as alive. */
  leaderAliveUntilMs: number;
  readonly reports: Map<string, Report>;
  readonly followers: Map<string, Progress>;
  applied: number;
  readonly store: Store;
}

type Zab = Context<State, Message, Disk> & { readonly disk: Disk };

function program({ replicas, roundTripMs, maxBatch }: Setting): NodeProgram<State, Message, Disk> {
  const majority = majorityOf(replicas);
  const timeoutMs = 3 * roundTripMs;
  const awaitLeader = (node: Zab): void => node.resetTimer('timeout', timeoutMs, 2 * timeoutMs);

  function acceptEpoch(node: Zab, epoch: number, role: State['role']): void {
    node.disk.acceptedEpoch = epoch;
    Object.assign(node.state, { role, leader: null });
    node.state.reports.clear();
    awaitLeader(node);
  }

  // Phase 1, discovery: a node acknowledges each epoch once, so an epoch has at most one leader.

  function discover(node: Zab): void {
    const { disk } = node;
    acceptEpoch(node, disk.acceptedEpoch + 1, 'discovering');
    for (const peer of node.peers) node.send(peer, { type: 'new_epoch', epoch: disk.acceptedEpoch });
    onReport(node, node.self, { ...disk });
  }

  // Phase 2, synchronization: nothing is committed until a majority has the leader's history.

  function onReport(node: Zab, follower: string, report: Report): void {
    const { state, disk } = node;
    if (state.reports.set(follower, report).size < majority) return;
    const [{ history }] = [...state.reports.values()].sort(
      (a, b) => b.currentEpoch - a.currentEpoch || b.history.length - a.history.length,
    );
    node.note(`leader of epoch ${disk.acceptedEpoch}`);
    Object.assign(disk, { currentEpoch: disk.acceptedEpoch, history: [...history] });
    Object.assign(state, { role: 'leading', leader: node.self });
    for (const peer of node.peers) {
      state.followers.set(peer, new Progress(history.length));
      node.send(peer, { type: 'new_leader', epoch: disk.currentEpoch, history });
    }
    node.resetTimer('timeout', roundTripMs);
    node.resetTimer('quorum', 2 * timeoutMs);
  }

  function onQuorumTimer(node: Zab): void {
    if (node.state.role !== 'leading') return;
    if (checkQuorum(majority, node.state.followers)) node.setTimer('quorum', 2 * timeoutMs);
    else discover(node);
  }

  function onNewLeader(node: Zab, leader: string, epoch: number, history: readonly Command[]): void {
    // Both change in one write, and only once: a second copy must not remove proposals that were acknowledged since.
    if (node.disk.currentEpoch < epoch) Object.assign(node.disk, { currentEpoch: epoch, history: [...history] });
    onPropose(node, leader, { type: 'propose', epoch, from: 0, commands: [], commit: 0 });
  }

  // Phase 3, broadcast

  function broadcast(node: Zab, isHeartbeat = false): void {
    const { state, disk } = node;
    deliver(node, storedBy(majority, disk.history.length, state.followers));
    for (const [follower, progress] of state.followers) {
      if (!isHeartbeat && !progress.isDue(disk.history)) continue;
      const commands = progress.batchOf(disk.history, maxBatch);
      node.send(follower, {
        type: 'propose',
        epoch: disk.currentEpoch,
        from: progress.next,
        commands,
        commit: state.applied,
      });
    }
    if (isHeartbeat) node.resetTimer('timeout', roundTripMs);
  }

  function onPropose(
    node: Zab,
    leader: string,
    { epoch, from, commands, commit }: Extract<Rpc, { type: 'propose' }>,
  ): void {
    const { history, currentEpoch } = node.disk;
    Object.assign(node.state, { role: 'following', leader, leaderAliveUntilMs: node.now() + timeoutMs });
    awaitLeader(node);
    if (currentEpoch === epoch) {
      if (from <= history.length) history.push(...commands.slice(history.length - from));
      deliver(node, Math.min(commit, history.length));
    }
    node.send(leader, { type: 'ack', epoch, position: currentEpoch === epoch ? history.length : null });
  }

  function onAck(node: Zab, follower: string, position: number | null): void {
    const { currentEpoch: epoch, history } = node.disk;
    if (position === null) node.send(follower, { type: 'new_leader', epoch, history });
    else {
      node.state.followers.get(follower)!.acknowledge(position);
      broadcast(node);
    }
  }

  function deliver(node: Zab, position: number): void {
    const { state, disk } = node;
    while (state.applied < position) {
      const command = disk.history[state.applied++];
      const reply = state.store.apply(command);
      if (reply && state.role === 'leading') node.send(command.client, { ...reply, position: state.applied });
    }
  }

  function onRpc(node: Zab, from: string, message: Rpc): void {
    const { state, disk } = node;
    const { acceptedEpoch, currentEpoch, history } = disk;
    // While a leader is alive, a node that cannot hear it must not depose it again and again.
    if (message.type === 'new_epoch' && (state.role === 'leading' || node.now() < state.leaderAliveUntilMs)) return;
    // Once that node hears the leader, it can rejoin only in a new epoch, so it makes the leader step down.
    if (message.type === 'propose' && message.epoch < acceptedEpoch)
      node.send(from, { type: 'ack', epoch: acceptedEpoch, position: null });
    if (message.epoch < acceptedEpoch) return;
    if (message.epoch > acceptedEpoch) acceptEpoch(node, message.epoch, 'following');
    if (message.type === 'new_epoch' && message.epoch > acceptedEpoch)
      node.send(from, { type: 'ack_epoch', epoch: message.epoch, currentEpoch, history });
    else if (message.type === 'ack_epoch' && state.role === 'discovering') onReport(node, from, message);
    else if (message.type === 'new_leader') onNewLeader(node, from, message.epoch, message.history);
    else if (message.type === 'propose') onPropose(node, from, message);
    else if (message.type === 'ack' && state.role === 'leading') onAck(node, from, message.position);
  }

  function onRequest(node: Zab, client: string, request: SyncRequest): void {
    const { store, applied, role, leader } = node.state;
    // A replica that is behind what the session has seen sends it to the leader.
    const isLocal = request.type === 'read' && !request.sync && applied >= (request.after ?? 0);
    if (isLocal) node.send(client, { ...store.read(request), position: applied });
    else if (role !== 'leading') node.send(client, unavailable(request, leader));
    else {
      node.disk.history.push({ client, request });
      broadcast(node);
    }
  }

  return {
    init(node) {
      node.disk ??= { acceptedEpoch: 0, currentEpoch: 0, history: [] };
      node.state = {
        role: 'following',
        leader: null,
        leaderAliveUntilMs: 0,
        reports: new Map(),
        followers: new Map(),
        applied: 0,
        store: new Store(),
      };
      awaitLeader(node as Zab);
    },

    onMessage(node, from, message) {
      if (isRequest(message)) onRequest(node as Zab, from, message);
      else onRpc(node as Zab, from, message as Rpc);
    },

    onTimer(node, name) {
      if (name === 'quorum') onQuorumTimer(node as Zab);
      else if (node.state.role === 'leading') broadcast(node as Zab, true);
      else discover(node as Zab);
    },
  };
}

export default {
  name: 'zab',
  title: 'ZAB with local reads',
  source: 'Junqueira, Reed & Serafini, Zab, DSN 2011; Hunt, Konar, Junqueira & Reed, ZooKeeper, USENIX ATC 2010, §4.4',
  omits: [
    'leader election as a phase of its own (any node that times out starts discovery)',
    'snapshots and differences, so synchronization sends whole histories',
    'forwarding writes to the leader',
    "ZooKeeper's cheaper sync, which relies on timeouts",
    'watches and ephemeral nodes',
  ],
  consistency: 'sequential',
  tolerates: CRASH_RECOVERY,
  availableDuring: OUTAGES,
  program,
  invariant: invariantOf<State, Disk>(program, RULES, () => appliedAlike(({ history }, index) => history[index])),
} satisfies Protocol<State, Message, Disk>;
