/** A key-value store without a leader: any replica coordinates a request, and waits for a quorum. */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';

export interface Options {
  /** All N replicas, this one included. */
  readonly replicas: readonly string[];
  /** R. */
  readonly readQuorum: number;
  /** W. */
  readonly writeQuorum: number;
  /** Part 2: reads must be linearizable. */
  readonly isLinearizable: boolean;
}

// #omit Define the types State, Message and Disk here, and your helper functions.
interface Version {
  readonly timeMs: number;
  /** The id of the write, which breaks ties. */
  readonly writer: string;
  readonly value: number;
}

type Message = Body &
  (
    | { readonly type: 'read'; readonly key: number }
    | { readonly type: 'write'; readonly key: number; readonly value: number }
    | { readonly type: 'read_ok' | 'write_ok' | 'error'; readonly value?: number; readonly code?: number }
    /** A query has no version. `id` names one phase of one request. */
    | { readonly type: 'query' | 'store'; readonly id: string; readonly key: number; readonly version: Version | null }
    | { readonly type: 'answer'; readonly id: string; readonly version: Version | null }
  );

interface Phase {
  readonly type: 'query' | 'store';
  readonly client: string;
  readonly request: Body & { readonly key: number };
  /** The newest that a query has found so far, or the one to store. */
  version: Version | null;
}

/** By id. */
type State = Map<string, Phase & { readonly answered: Set<string> }>;

interface Disk {
  readonly versions: Map<number, Version>;
  /** On the disk, so that an answer from before a crash cannot count for a later phase. */
  ids: number;
}

type Node = Context<State, Message, Disk>;

const newId = ({ self, disk }: Node): string => `${self}.${++disk!.ids}`;

function isNewer(a: Version | null, b: Version | null = null): a is Version {
  return a !== null && (b === null || a.timeMs > b.timeMs || (a.timeMs === b.timeMs && a.writer > b.writer));
}

function begin(node: Node, options: Options, phase: Phase): void {
  const id = newId(node);
  const message = { type: phase.type, id, key: phase.request.key, version: phase.version };
  node.state.set(id, { ...phase, answered: new Set() });
  for (const peer of node.peers) node.send(peer, message);
  onAnswer(node, options, node.self, id, serve(node, message.key, message.version));
}

/** The part of a replica. */
function serve({ disk }: Node, key: number, version: Version | null): Version | null {
  const { versions } = disk!;
  if (isNewer(version, versions.get(key))) versions.set(key, version);
  return versions.get(key) ?? null;
}

function onAnswer(node: Node, options: Options, replica: string, id: string, found: Version | null): void {
  const phase = node.state.get(id);
  if (!phase) return;
  const isQuery = phase.type === 'query';
  if (isQuery && isNewer(found, phase.version)) phase.version = found;
  if (phase.answered.add(replica).size < (isQuery ? options.readQuorum : options.writeQuorum)) return;
  node.state.delete(id);
  const { client, request, version } = phase;
  const in_reply_to = request.msg_id;
  if (version === null) node.send(client, { type: 'error', code: 20, in_reply_to });
  else if (isQuery && options.isLinearizable) begin(node, options, { ...phase, type: 'store' });
  else if (request.type === 'write') node.send(client, { type: 'write_ok', in_reply_to });
  else node.send(client, { type: 'read_ok', value: version.value, in_reply_to });
}
// #end

function quorumStore(options: Options): NodeProgram<State, Message, Disk> {
  return {
    init(context) {
      // #hole init: prepare the state and the disk
      context.disk ??= { versions: new Map(), ids: 0 };
      context.state = new Map();
      // #end
    },

    onMessage(context, from, message) {
      // #hole onMessage: a client's read or write, or a message of another replica
      if (message.type === 'read')
        begin(context, options, { type: 'query', client: from, request: message, version: null });
      else if (message.type === 'write') {
        const version = { timeMs: context.now(), writer: newId(context), value: message.value };
        begin(context, options, { type: 'store', client: from, request: message, version });
      } else if (message.type === 'answer') onAnswer(context, options, from, message.id, message.version);
      else if ('id' in message)
        context.send(from, { type: 'answer', id: message.id, version: serve(context, message.key, message.version) });
      // #end
    },
  };
}

/** The default is part 2 with majorities. */
export default function replicaOf(options: Pick<Options, 'replicas'> & Partial<Options>): NodeProgram {
  const majority = Math.floor(options.replicas.length / 2) + 1;
  return quorumStore({ readQuorum: majority, writeQuorum: majority, isLinearizable: true, ...options });
}
