/**
 * A replica that answers reads from its own copy, as a ZooKeeper server does (Hunt et al., ZooKeeper, 2010). The node
 * `leader` orders all writes. It is the grader's, and the handout specifies its messages.
 */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';
import { type Command, isRequest, type Reply, type Request, Store } from '../../../../../src/replication/kv.ts';

/** `after`: the highest `position` that the client has seen in a reply. */
export type Read = Request & { readonly type: 'read'; readonly sync?: boolean };

export interface Entry extends Command {
  /** The replica that has proposed it. */
  readonly replica: string;
}

export type ToLeader = Body &
  (
    | { readonly type: 'propose'; readonly client: string; readonly request: Request }
    | { readonly type: 'fetch'; readonly after: number }
    | { readonly type: 'sync'; readonly msg_id: number }
  );

export type FromLeader = Body &
  (
    | { readonly type: 'commit'; readonly after: number; readonly entries: readonly Entry[] }
    | { readonly type: 'sync_ok'; readonly in_reply_to: number; readonly position: number }
  );

export type Message = Request | Read | Reply | ToLeader | FromLeader;

// #omit Your own types and functions.
interface Waiting {
  readonly client: string;
  readonly request: Read;
  /** The position that this replica must reach first. */
  readonly position: number;
}

function answerWaiting(context: Replica): void {
  const { store, applied, waiting } = context.state;
  for (const { client, request, position } of waiting)
    if (position <= applied) context.send(client, { ...store.read(request), position: applied });
  context.state.waiting = waiting.filter(({ position }) => position > applied);
}
// #end

interface State {
  readonly store: Store;
  /** This replica's position: how many entries of the log it has applied. */
  applied: number;
  // #omit Add what you need.
  waiting: Waiting[];
  /** By the `msg_id` of its sync. */
  readonly syncing: Map<number, Omit<Waiting, 'position'>>;
  // #end
}

type Replica = Context<State, Message, number>;

export default {
  init(context) {
    context.state = {
      store: new Store(),
      applied: 0,
      // #omit Initialize what you have added.
      waiting: [],
      syncing: new Map(),
      // #end
    };
  },

  onMessage(context, from, message) {
    if (message.type === 'commit') onCommit(context, message.after, message.entries);
    else if (message.type === 'sync_ok') onSynced(context, message.in_reply_to, message.position);
    else if (message.type === 'read') ('sync' in message && message.sync ? onSyncRead : onRead)(context, from, message);
    else if (isRequest(message)) context.send('leader', { type: 'propose', client: from, request: message });
  },
} satisfies NodeProgram<State, Message, number>;

/** `store.read(request)` returns a reply, without its position. */
function onRead(context: Replica, client: string, request: Read): void {
  // #hole answer a read from the local copy, without taking the client back in time
  context.state.waiting.push({ client, request, position: request.after ?? 0 });
  answerWaiting(context);
  // #end
}

/** `store.apply(entry)` executes a request at most once. It returns the reply, or null if the client needs none. */
function onCommit(context: Replica, after: number, entries: readonly Entry[]): void {
  const { state } = context;
  if (after > state.applied) {
    context.send('leader', { type: 'fetch', after: state.applied });
    return;
  }
  const fresh = entries.slice(state.applied - after);
  // #hole apply the fresh entries, and answer the clients that wait for them
  for (const entry of fresh) {
    const reply = state.store.apply(entry);
    state.applied++;
    if (reply && entry.replica === context.self) context.send(entry.client, { ...reply, position: state.applied });
  }
  answerWaiting(context);
  // #end
}

function onSyncRead(context: Replica, client: string, request: Read): void {
  // #hole begin a read that must reflect every write that has completed anywhere
  // The counter is on disk, because the answer to a sync from before a crash may still arrive.
  context.disk = (context.disk ?? 0) + 1;
  context.state.syncing.set(context.disk, { client, request });
  context.send('leader', { type: 'sync', msg_id: context.disk });
  // #end
}

function onSynced(context: Replica, id: number, position: number): void {
  // #hole handle the leader's answer to a sync
  const read = context.state.syncing.get(id);
  if (!read) return;
  context.state.syncing.delete(id);
  context.state.waiting.push({ ...read, position });
  answerWaiting(context);
  // #end
}
