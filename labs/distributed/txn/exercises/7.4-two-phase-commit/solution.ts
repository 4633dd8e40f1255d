/** Two-phase commit: a transaction commits at all of its participants, or at none. */
import type { Body, Context, NodeProgram } from '../../../../../src/net/program.ts';

/** A participant's local database. Its calls take effect at once, and survive a crash. */
export interface Database {
  /** Executes this participant's part. `true`: it can commit, and holds its locks until `commit` or `abort`. */
  prepare(id: string): boolean;
  /** Makes the writes of a prepared transaction visible, and releases its locks. */
  commit(id: string): void;
  /** Discards the writes of a prepared transaction, and releases its locks. */
  abort(id: string): void;
}

export type Outcome = 'committed' | 'aborted';

/** What a client sends to the coordinator. The reply is `{ type: outcome, in_reply_to: msg_id }`. */
export interface Request extends Body {
  readonly type: 'transaction';
  readonly id: string;
  readonly participants: readonly string[];
}

// #omit Define your messages, constants and helper functions here.
const TIMEOUT_MS = 200;

type Message =
  | Request
  | (Body & { readonly type: Outcome })
  | { readonly type: 'prepare' | 'yes' | 'no' | 'commit' | 'abort' | 'ack'; readonly id: string };

/** By transaction: the latest request, and who has yet to vote. */
type Requests = Map<
  string,
  { readonly client: string; readonly msg_id: number | undefined; readonly voters: Set<string> }
>;
/** By transaction: the decision, and who has yet to acknowledge it. */
type Log = Map<string, { outcome: Outcome | null; readonly unacknowledged: Set<string> }>;
type Coordinator = Context<Requests, Message, Log>;

/** Logs the outcome unless there is one, and sends the logged one until all have acknowledged it. */
function decide(context: Coordinator, id: string, outcome: Outcome): void {
  const entry = context.disk!.get(id)!;
  entry.outcome ??= outcome;
  const waiting = context.state.get(id);
  if (waiting) context.send(waiting.client, { type: entry.outcome, in_reply_to: waiting.msg_id });
  context.state.delete(id);
  const type = entry.outcome === 'committed' ? 'commit' : 'abort';
  for (const node of entry.unacknowledged) context.send(node, { type, id });
  if (entry.unacknowledged.size > 0) context.resetTimer(id, TIMEOUT_MS);
}
// #end

function coordinator(): NodeProgram {
  // #hole return the node program of the coordinator
  return {
    init(context) {
      context.state = new Map();
      context.disk ??= new Map();
      for (const id of context.disk.keys()) decide(context, id, 'aborted');
    },

    onMessage(context, from, message) {
      if (!('id' in message)) return;
      const { id } = message;
      const entry = context.disk!.get(id);
      if (message.type === 'transaction') {
        const voters = context.state.get(id)?.voters ?? new Set(message.participants);
        context.state.set(id, { client: from, msg_id: message.msg_id, voters });
        if (entry?.outcome) decide(context, id, entry.outcome);
        if (entry) return;
        context.disk!.set(id, { outcome: null, unacknowledged: new Set(message.participants) });
        for (const node of message.participants) context.send(node, { type: 'prepare', id });
        context.setTimer(id, TIMEOUT_MS);
      } else if (message.type === 'ack') entry!.unacknowledged.delete(from);
      else if (entry!.outcome === null) {
        const { voters } = context.state.get(id)!;
        voters.delete(from);
        if (message.type === 'no') decide(context, id, 'aborted');
        else if (voters.size === 0) decide(context, id, 'committed');
      }
    },

    onTimer: (context, id) => decide(context, id, 'aborted'),
  } satisfies NodeProgram<Requests, Message, Log>;
  // #end
}

function participant(database: Database): NodeProgram {
  // #hole return the node program of a participant
  return {
    init(context) {
      context.disk ??= new Map();
    },

    onMessage(context, from, message) {
      if (!('id' in message)) return;
      const { type, id } = message;
      const log = context.disk!;
      if (type === 'prepare') {
        if (!log.has(id)) log.set(id, database.prepare(id) ? 'prepared' : 'aborted');
        context.send(from, { type: log.get(id) === 'aborted' ? 'no' : 'yes', id });
        return;
      }
      if (log.get(id) === 'prepared') database[type === 'commit' ? 'commit' : 'abort'](id);
      // Also for an unknown transaction: an abort may overtake its prepare.
      log.set(id, type === 'commit' ? 'committed' : 'aborted');
      context.send(from, { type: 'ack', id });
    },
  } satisfies NodeProgram<undefined, Message, Map<string, Outcome | 'prepared'>>;
  // #end
}

export default { coordinator, participant };
