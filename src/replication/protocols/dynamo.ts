/**
 * Dynamo-style quorums. Any replica coordinates: a write succeeds once W replicas store it, and a read returns the newest
 * of R versions. Read repair and anti-entropy bring stale replicas up to date. Even with R + W > N this is not
 * linearizable: a read may see a write that the next read misses, and the wall clock decides which write is newer.
 */
import type { Context, NodeProgram } from '../../net/program.ts';
import { type Command, isRequest, type Reply, type Request } from '../kv.ts';
import { CRASH_RECOVERY } from '../nemesis.ts';
import { OUTAGES } from '../outage.ts';
import type { Protocol, Setting } from '../protocol.ts';
import { invariantOf } from '../rule.ts';
import { RULES } from '../rules/dynamo.ts';
import { majorityOf } from './_log.ts';
import { isNewer, newestOf, notSupported, replyWith, UNWRITTEN, type Version, type Versions } from './_versions.ts';

/** `id` names the operation. */
type Rpc =
  /** With a version, it is a write. */
  | { readonly type: 'access'; readonly id: string; readonly key: number; readonly version: Version | null }
  | { readonly type: 'version'; readonly id: string; readonly version: Version }
  | { readonly type: 'repair'; readonly versions: readonly (readonly [key: number, Version])[] };

type Message = Rpc | Request | Reply;

interface Pending extends Command {
  readonly found: Map<string, Version>;
}

export interface Disk {
  readonly versions: Versions;
  /** Operations so far. On the disk, so that no id is used again after a crash. */
  operations: number;
}

/** By id. */
export type State = Map<string, Pending>;

type Node = Context<State, Message, Disk> & { readonly disk: Disk };

const ANTI_ENTROPY = 'anti-entropy';

/** @param readQuorum - R, from 1 to all replicas; `writeQuorum` is W. Default: a majority each. */
export function dynamo(
  { replicas, roundTripMs }: Setting,
  readQuorum: number = majorityOf(replicas),
  writeQuorum: number = majorityOf(replicas),
): NodeProgram<State, Message, Disk> {
  function send(node: Node, to: string, message: Rpc): void {
    if (to === node.self) onRpc(node, to, message);
    else node.send(to, message);
  }

  function keep({ versions }: Disk, key: number, version: Version): void {
    if (isNewer(version, versions.get(key) ?? UNWRITTEN)) versions.set(key, version);
  }

  function onVersion(node: Node, id: string, replica: string, version: Version): void {
    const pending = node.state.get(id);
    if (!pending || pending.found.has(replica)) return;
    const { client, request, found } = pending;
    const newest = newestOf(found.set(replica, version).values());
    if (found.size === (request.type === 'read' ? readQuorum : writeQuorum))
      node.send(client, replyWith(request, newest));
    if (found.size < replicas.length) return;
    node.state.delete(id);
    // Read repair comes after the reply, and so does not make it linearizable as ABD's second phase does.
    for (const [other, held] of request.type === 'read' ? found : [])
      if (isNewer(newest, held)) send(node, other, { type: 'repair', versions: [[request.key, newest]] });
  }

  function onRpc(node: Node, from: string, message: Rpc): void {
    const { disk } = node;
    if (message.type === 'version') onVersion(node, message.id, from, message.version);
    else if (message.type === 'repair') for (const [key, version] of message.versions) keep(disk, key, version);
    else {
      if (message.version) keep(disk, message.key, message.version);
      send(node, from, { type: 'version', id: message.id, version: disk.versions.get(message.key) ?? UNWRITTEN });
    }
  }

  return {
    init(node) {
      node.disk ??= { versions: new Map(), operations: 0 };
      node.state = new Map();
      node.setTimer(ANTI_ENTROPY, 5 * roundTripMs);
    },

    onMessage(context, from, message) {
      const node = context as Node;
      if (!isRequest(message)) onRpc(node, from, message as Rpc);
      else if (message.type !== 'read' && message.type !== 'write') node.send(from, notSupported(message));
      else {
        const id = `${node.self}.${++node.disk.operations}`;
        const version =
          message.type === 'write' ? { time: Math.floor(node.wallClock()), writer: id, value: message.value } : null;
        node.state.set(id, { client: from, request: message, found: new Map() });
        node.setTimer(id, 10 * roundTripMs);
        for (const replica of replicas) send(node, replica, { type: 'access', id, key: message.key, version });
      }
    },

    onTimer(node, name) {
      if (name !== ANTI_ENTROPY) node.state.delete(name);
      else {
        for (const peer of node.peers) node.send(peer, { type: 'repair', versions: [...node.disk!.versions] });
        node.setTimer(ANTI_ENTROPY, 5 * roundTripMs);
      }
    },
  };
}

const program = (setting: Setting): NodeProgram<State, Message, Disk> => dynamo(setting);

export default {
  name: 'dynamo',
  title: 'Dynamo-style quorums',
  source: "DeCandia et al., Dynamo: Amazon's highly available key-value store, SOSP 2007, §4.5 and §5",
  omits: [
    'vector clocks (the last writer wins)',
    'partitioning',
    'sloppy quorums and hinted handoff',
    'Merkle trees (anti-entropy sends all versions)',
  ],
  consistency: 'eventual',
  workload: { operations: ['read', 'write'], retriesWrites: false },
  tolerates: CRASH_RECOVERY,
  availableDuring: OUTAGES,
  program,
  invariant: invariantOf<State, Disk>(program, RULES),
} satisfies Protocol<State, Message, Disk>;
