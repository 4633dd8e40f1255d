/**
 * ABD: a linearizable register for each key, without a leader and without consensus. Any replica coordinates an operation
 * in two phases. It asks a majority for their versions, and then stores a version at a majority: a newer one for a write,
 * and for a read the newest that it has found.
 */
import type { Context, NodeProgram } from '../../net/program.ts';
import { type Command, isRequest, type Reply, type Request } from '../kv.ts';
import { CRASH_RECOVERY } from '../nemesis.ts';
import { OUTAGES } from '../outage.ts';
import type { Protocol, Setting } from '../protocol.ts';
import { invariantOf } from '../rule.ts';
import { RULES } from '../rules/abd.ts';
import { majorityOf } from './_log.ts';
import { isNewer, newestOf, notSupported, replyWith, UNWRITTEN, type Version, type Versions } from './_versions.ts';

/** `id` names the operation. */
type Rpc = { readonly id: string } & (
  | { readonly type: 'query'; readonly key: number }
  | { readonly type: 'version'; readonly version: Version }
  | { readonly type: 'store'; readonly key: number; readonly version: Version }
  | { readonly type: 'stored' }
);

type Message = Rpc | Request | Reply;

interface Pending extends Command {
  readonly found: Map<string, Version>;
  /** Set when the second phase begins. */
  version?: Version;
  readonly stored: Set<string>;
}

export interface Disk {
  readonly versions: Versions;
  /** Operations so far. On the disk, so that an answer from before a crash cannot count for a later operation. */
  operations: number;
}

/** By id. */
export type State = Map<string, Pending>;

type Node = Context<State, Message, Disk> & { readonly disk: Disk };

function program({ replicas, roundTripMs }: Setting): NodeProgram<State, Message, Disk> {
  const majority = majorityOf(replicas);

  function send(node: Node, to: string, message: Rpc): void {
    if (to === node.self) onRpc(node, to, message);
    else node.send(to, message);
  }

  function onVersion(node: Node, id: string, pending: Pending): void {
    const { request, found } = pending;
    if (pending.version || found.size < majority) return;
    const newest = newestOf(found.values());
    const version =
      request.type === 'write' ? { time: Math.max(newest.time, 0) + 1, writer: id, value: request.value } : newest;
    pending.version = version;
    // A read stores too. Otherwise a later read could miss a version that only a minority has, and return an older one.
    for (const replica of replicas) send(node, replica, { type: 'store', id, key: request.key, version });
  }

  function finish(node: Node, id: string, { client, request }: Pending, version: Version): void {
    node.send(client, replyWith(request, version));
    node.state.delete(id);
  }

  function onRpc(node: Node, from: string, message: Rpc): void {
    const { versions } = node.disk;
    const { id } = message;
    const pending = node.state.get(id);
    if (message.type === 'query')
      send(node, from, { type: 'version', id, version: versions.get(message.key) ?? UNWRITTEN });
    else if (message.type === 'store') {
      if (isNewer(message.version, versions.get(message.key) ?? UNWRITTEN)) versions.set(message.key, message.version);
      send(node, from, { type: 'stored', id });
    } else if (pending && message.type === 'version') {
      pending.found.set(from, message.version);
      onVersion(node, id, pending);
    } else if (pending?.version && pending.stored.add(from).size >= majority)
      finish(node, id, pending, pending.version);
  }

  return {
    init(node) {
      node.disk ??= { versions: new Map(), operations: 0 };
      node.state = new Map();
    },

    onMessage(context, from, message) {
      const node = context as Node;
      if (!isRequest(message)) onRpc(node, from, message as Rpc);
      else if (message.type !== 'read' && message.type !== 'write') node.send(from, notSupported(message));
      else {
        const id = `${node.self}.${++node.disk.operations}`;
        node.state.set(id, { client: from, request: message, found: new Map(), stored: new Set() });
        node.setTimer(id, 10 * roundTripMs);
        for (const replica of replicas) send(node, replica, { type: 'query', id, key: message.key });
      }
    },

    /** The client has given up by now. */
    onTimer: (node, id) => void node.state.delete(id),
  };
}

export default {
  name: 'abd',
  title: 'ABD quorum register',
  source:
    'Attiya, Bar-Noy & Dolev, Sharing memory robustly in message-passing systems, JACM 1995; several writers as in Lynch & Shvartsman, FTCS 1997',
  omits: ['bounded timestamps', 'retransmission (a lost message times the operation out)', 'reads in one phase'],
  consistency: 'linearizable',
  workload: { operations: ['read', 'write'], retriesWrites: false },
  tolerates: CRASH_RECOVERY,
  availableDuring: OUTAGES,
  program,
  invariant: invariantOf<State, Disk>(program, RULES),
} satisfies Protocol<State, Message, Disk>;
