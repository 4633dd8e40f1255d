/**
 * Viewstamped Replication. The replicas take turns as the primary, one per view, so there is no election. In a view change,
 * the next primary collects the logs of a majority and continues with the most recent one.
 */
import type { Context, NodeProgram } from '../../net/program.ts';
import { type Command, isRequest, type Reply, type Request, Store, unavailable } from '../kv.ts';
import { CRASH_RECOVERY } from '../nemesis.ts';
import { OUTAGES } from '../outage.ts';
import type { Protocol, Setting } from '../protocol.ts';
import { invariantOf } from '../rule.ts';
import { RULES } from '../rules/viewstamped.ts';
import { appliedAlike, checkQuorum, majorityOf, Progress, storedBy } from './_log.ts';

/** A replica's log, and the last view in which its status was normal. */
interface Candidate {
  readonly log: readonly Command[];
  readonly normalView: number;
}

type Rpc = { readonly view: number } & (
  | { readonly type: 'prepare'; readonly from: number; readonly commands: readonly Command[]; readonly commit: number }
  | { readonly type: 'prepare_ok'; readonly position: number }
  | { readonly type: 'start_view_change' }
  | ({ readonly type: 'do_view_change' } & Candidate)
  | { readonly type: 'start_view'; readonly log: readonly Command[] }
  /** The sender has missed the start of this view. */
  | { readonly type: 'get_state' }
  /** To the primary of an earlier view: the sender has left that view, and can rejoin only through a view change. */
  | { readonly type: 'left_view' }
);

type Message = Rpc | Request | Reply;

/** The status is normal if both views are equal, and otherwise a view change is under way. */
export interface Disk {
  view: number;
  normalView: number;
  log: Command[];
}

export interface State {
  /** Until then, the primary that this replica has last heard counts as alive. */
  primaryAliveUntilMs: number;
  /** The replicas that have started the change to this view. */
  readonly starters: Set<string>;
  /** Of the next primary. */
  readonly candidates: Map<string, Candidate>;
  readonly backups: Map<string, Progress>;
  applied: number;
  readonly store: Store;
}

type Replica = Context<State, Message, Disk> & { readonly disk: Disk };

function program({ replicas, roundTripMs, maxBatch }: Setting): NodeProgram<State, Message, Disk> {
  const majority = majorityOf(replicas);
  const primaryOf = ({ view }: Disk): string => replicas[view % replicas.length];
  const isNormal = ({ view, normalView }: Disk): boolean => view === normalView;
  const isPrimary = ({ disk, self }: Replica): boolean => isNormal(disk) && primaryOf(disk) === self;
  const timeoutMs = 3 * roundTripMs;
  const awaitPrimary = (node: Replica): void => node.resetTimer('timeout', timeoutMs, timeoutMs + roundTripMs);
  const hasPrimary = (node: Replica): boolean =>
    isPrimary(node) || (isNormal(node.disk) && node.now() < node.state.primaryAliveUntilMs);

  // Normal operation (§4.1)

  function replicate(node: Replica, isHeartbeat = false): void {
    const { state, disk } = node;
    apply(node, storedBy(majority, disk.log.length, state.backups));
    for (const [backup, progress] of state.backups) {
      if (!isHeartbeat && !progress.isDue(disk.log)) continue;
      const commands = progress.batchOf(disk.log, maxBatch);
      node.send(backup, { type: 'prepare', view: disk.view, from: progress.next, commands, commit: state.applied });
    }
    if (isHeartbeat) node.resetTimer('timeout', roundTripMs);
  }

  function onPrepare(node: Replica, from: number, commands: readonly Command[], commit: number): void {
    const { disk } = node;
    if (from <= disk.log.length) disk.log.push(...commands.slice(disk.log.length - from));
    apply(node, Math.min(commit, disk.log.length));
    awaitPrimary(node);
    node.state.primaryAliveUntilMs = node.now() + timeoutMs;
    node.send(primaryOf(disk), { type: 'prepare_ok', view: disk.view, position: disk.log.length });
  }

  function apply(node: Replica, position: number): void {
    const { state, disk } = node;
    while (state.applied < position) {
      const command = disk.log[state.applied++];
      const reply = state.store.apply(command);
      if (reply && isPrimary(node)) node.send(command.client, reply);
    }
  }

  function lead(node: Replica): void {
    node.note(`primary of view ${node.disk.view}`);
    for (const peer of node.peers) node.state.backups.set(peer, new Progress(node.disk.log.length));
    node.resetTimer('quorum', 2 * timeoutMs);
    replicate(node, true);
  }

  // View change (§4.2)

  /** From here on, the replica accepts nothing from an earlier view. */
  function enterView(node: Replica, view: number): void {
    node.disk.view = view;
    node.cancelTimer('quorum');
    node.state.starters.clear();
    node.state.candidates.clear();
    awaitPrimary(node);
  }

  function startViewChange(node: Replica): void {
    for (const peer of node.peers) node.send(peer, { type: 'start_view_change', view: node.disk.view });
    countStarter(node, node.self);
  }

  function countStarter(node: Replica, starter: string): void {
    const { state, disk } = node;
    if (state.starters.has(starter) || state.starters.add(starter).size !== majority) return;
    const candidate = { log: [...disk.log], normalView: disk.normalView };
    if (primaryOf(disk) === node.self) countCandidate(node, node.self, candidate);
    else node.send(primaryOf(disk), { type: 'do_view_change', view: disk.view, ...candidate });
  }

  function countCandidate(node: Replica, from: string, candidate: Candidate): void {
    const { state, disk } = node;
    if (state.candidates.set(from, candidate).size < majority) return;
    // A longer log of an earlier view may end in commands that a later view has replaced.
    const [{ log }] = [...state.candidates.values()].sort(
      (a, b) => b.normalView - a.normalView || b.log.length - a.log.length,
    );
    Object.assign(disk, { normalView: disk.view, log: [...log] });
    for (const peer of node.peers) node.send(peer, { type: 'start_view', view: disk.view, log });
    lead(node);
  }

  function onRpc(node: Replica, from: string, message: Rpc): void {
    const { state, disk } = node;
    // While a primary is alive, a backup that cannot hear it must not force one view change after another.
    if (message.type === 'start_view_change' && hasPrimary(node) && from !== primaryOf(disk)) return;
    if (message.type === 'prepare' && message.view < disk.view && !isNormal(disk))
      node.send(from, { type: 'left_view', view: disk.view });
    if (message.view < disk.view) return;
    if (message.view > disk.view) {
      enterView(node, message.view);
      if (message.type === 'start_view_change' || message.type === 'do_view_change' || message.type === 'left_view')
        startViewChange(node);
    }
    if (isNormal(disk)) {
      if (message.type === 'prepare') onPrepare(node, message.from, message.commands, message.commit);
      else if (message.type === 'get_state') node.send(from, { type: 'start_view', view: disk.view, log: disk.log });
      else if (message.type === 'prepare_ok') {
        state.backups.get(from)!.acknowledge(message.position);
        replicate(node);
      }
    } else if (message.type === 'start_view_change') countStarter(node, from);
    else if (message.type === 'do_view_change') countCandidate(node, from, message);
    else if (message.type === 'start_view') {
      Object.assign(disk, { normalView: disk.view, log: [...message.log] });
      onPrepare(node, 0, [], 0);
    }
    // Unlike in §5.2, the log is kept until the new one has come: it may hold the last copy of a committed command.
    else if (message.type === 'prepare') node.send(from, { type: 'get_state', view: disk.view });
  }

  return {
    init(context) {
      context.disk ??= { view: 0, normalView: 0, log: [] };
      context.state = {
        primaryAliveUntilMs: 0,
        starters: new Set(),
        candidates: new Map(),
        backups: new Map(),
        applied: 0,
        store: new Store(),
      };
      const node = context as Replica;
      if (isPrimary(node)) lead(node);
      else awaitPrimary(node);
    },

    onMessage(context, from, message) {
      const node = context as Replica;
      if (!isRequest(message)) onRpc(node, from, message as Rpc);
      else if (isPrimary(node)) {
        node.disk.log.push({ client: from, request: message });
        replicate(node);
      } else node.send(from, unavailable(message, isNormal(node.disk) ? primaryOf(node.disk) : null));
    },

    onTimer(context, name) {
      const node = context as Replica;
      if (name === 'quorum' && checkQuorum(majority, node.state.backups)) node.setTimer('quorum', 2 * timeoutMs);
      else if (name === 'timeout' && isPrimary(node)) replicate(node, true);
      else {
        enterView(node, node.disk.view + 1);
        startViewChange(node);
      }
    },
  };
}

export default {
  name: 'viewstamped',
  title: 'Viewstamped Replication',
  source: 'Liskov & Cowling, Viewstamped Replication Revisited, MIT-CSAIL-TR-2012-021, §4.1, §4.2 and §5.2',
  omits: [
    'recovery without a disk (the view and the log are stored instead)',
    'checkpoints, so a view change sends whole logs',
    'reconfiguration',
  ],
  consistency: 'linearizable',
  tolerates: CRASH_RECOVERY,
  availableDuring: OUTAGES,
  program,
  invariant: invariantOf<State, Disk>(program, RULES, () => appliedAlike(({ log }, index) => log[index])),
} satisfies Protocol<State, Message, Disk>;
