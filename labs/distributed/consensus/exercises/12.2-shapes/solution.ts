/** Two shapes of a replicated log while no node fails: a chain, and a leader that waits for a quorum. */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';
import { type Command, isRequest, Store, unavailable } from '../../../../../src/replication/kv.ts';

export interface Options {
  /** From the head to the tail. The first one is also the leader. */
  readonly replicas: readonly string[];
}

export interface LeaderOptions extends Options {
  /** Whether an entry is committed once these replicas, each named once, have it. */
  isQuorum(holders: readonly string[]): boolean;
}

// #omit Your types and helper functions.
type Message = Body & { readonly index?: number; readonly command?: Command; readonly log?: (number | null)[] };

interface State {
  /** It has gaps while entries overtake each other. */
  readonly log: (Command | undefined)[];
  /** By index, at the leader. */
  readonly holders: string[][];
  applied: number;
  readonly store: Store;
}

type Node = Context<State, Message>;

function applyWhile(node: Node, isCommitted: (index: number) => boolean): void {
  const { state } = node;
  while (state.log[state.applied] && isCommitted(state.applied)) {
    const command = state.log[state.applied++] as Command;
    const reply = state.store.apply(command);
    if (reply) node.send(command.client, reply);
  }
}

/** What both shapes share. `onEntry` sees each new entry of the log, and `onAck` each ack. */
function replica(
  [writer, reader]: readonly string[],
  onEntry: (node: Node, index: number, command: Command) => void,
  onAck?: (node: Node, from: string, index: number) => void,
): NodeProgram<State, Message> {
  return {
    init(node) {
      node.state = { log: [], holders: [], applied: 0, store: new Store() };
    },

    onMessage(node, from, message) {
      const { log, store } = node.state;
      const { index = log.length } = message;
      function append(command: Command): void {
        log[index] = command;
        onEntry(node, index, command);
      }
      if (isRequest(message)) {
        const responsible = message.type === 'read' ? reader : writer;
        if (node.self !== responsible) node.send(from, unavailable(message, responsible));
        else if (message.type === 'read') node.send(from, store.read(message));
        else append({ client: from, request: message });
      } else if (message.type === 'log') {
        const ids = Array.from(log, (command) => command?.request.msg_id ?? null);
        node.send(from, { type: 'log_ok', log: ids, in_reply_to: message.msg_id });
      } else if (message.command) append(message.command);
      else onAck?.(node, from, index);
    },
  };
}
// #end

function chain({ replicas }: Options): NodeProgram {
  // #hole chain: return the program of a replica
  return replica([replicas[0], replicas[replicas.length - 1]], (node, index, command) => {
    const successor = replicas[replicas.indexOf(node.self) + 1];
    if (successor) node.send(successor, { type: 'entry', index, command });
    else applyWhile(node, () => true);
  });
  // #end
}

function leader({ replicas, isQuorum }: LeaderOptions): NodeProgram {
  // #hole leader: return the program of a replica
  function onAck(node: Node, from: string, index: number): void {
    const { holders } = node.state;
    holders[index] = [...(holders[index] ?? []), from];
    applyWhile(node, (next) => isQuorum(holders[next]));
  }
  function onEntry(node: Node, index: number, command: Command): void {
    if (node.self !== replicas[0]) node.send(replicas[0], { type: 'ack', index });
    else {
      for (const peer of node.peers) node.send(peer, { type: 'entry', index, command });
      onAck(node, node.self, index);
    }
  }
  return replica([replicas[0], replicas[0]], onEntry, onAck);
  // #end
}

export default function replicaOf(options: Options | LeaderOptions): NodeProgram {
  return 'isQuorum' in options ? leader(options) : chain(options);
}
