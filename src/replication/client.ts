/** The client of every protocol: a node program that issues random operations, retries them, and records a history. */
import type { Body, Context, NodeProgram } from '../net/program.ts';
import type { Call } from './history.ts';
import { ERROR, type Operation, type Reply, type Request, type Result } from './kv.ts';

/** Plain data, so that it can be sent to a thread. */
export interface Workload {
  /** Each operation is drawn from this list. */
  readonly operations: readonly Operation['type'][];
  readonly keys: number;
  /** Sessions per client node, each with one request at a time. */
  readonly sessions: number;
  readonly timeoutMs: number;
  /** Requests per operation, the first included. */
  readonly maxAttempts: number;
  /** Only a protocol that deduplicates may get a write again after a timeout. */
  readonly retriesWrites: boolean;
  /** The longest pause between two operations, and before a retry at a node that nobody has named. */
  readonly maxPauseMs: number;
  /** One in this many operations goes to a random node, such as a deposed leader. 0: none does. */
  readonly roamsOneIn: number;
  /** A session remembers one node for reads and another for updates. Default: one for both. */
  readonly routesReadsSeparately?: boolean;
  /** No operation starts later, except the final ones. */
  readonly untilMs: number;
  /** From then on, each session writes a key outside the workload and reads all others, until that succeeds. */
  readonly finalFromMs?: number;
  /** Added to every request, for options of a protocol. */
  readonly fields?: Readonly<Record<string, unknown>>;
}

export interface ClientOptions extends Workload {
  /** From 1. It makes the written values unique. */
  readonly number: number;
}

interface Session {
  node: string;
  /** With `routesReadsSeparately`: where the latest read and the latest update ended. */
  routes?: { readonly read?: string; readonly update?: string };
  /** The operation under way. */
  pending: { readonly call: Call; readonly request: Request; readonly asked: string[]; mayHaveEffect: boolean } | null;
  /** The latest request is out, and has neither a reply nor a timeout. */
  isWaiting: boolean;
  position: number;
  /** Final operations that have succeeded. */
  finished: number;
}

export interface ClientState {
  readonly history: Call[];
  readonly sessions: Session[];
  /** By `msg_id`: the number of the session. */
  readonly waiting: Map<number, number>;
  /** By key: the last value seen, from which a compare-and-swap has a chance. */
  readonly seen: Map<number, number>;
}

type ClientContext = Context<ClientState, Request | Reply>;

/** Client 2 writes 2000001, 2000002 … */
const VALUES_PER_CLIENT = 1_000_000;

export const REPEAT_FINAL: Body = { type: 'repeat_final' };

export function isFinished({ sessions }: ClientState, { keys }: Workload): boolean {
  return sessions.every(({ finished }) => finished > keys);
}

/**
 * Its peers are the nodes that it asks. Once it has finished, `REPEAT_FINAL` makes it repeat its final operations.
 *
 * @param order - the time in the history's real-time order. Default: the node's clock.
 */
export default function client(
  options: ClientOptions,
  order?: () => number,
): NodeProgram<ClientState, Request | Reply> {
  const { keys, timeoutMs, maxPauseMs, roamsOneIn, untilMs, finalFromMs } = options;
  const pick = <Item>(context: ClientContext, items: readonly Item[]): Item => items[context.choose(items.length)];

  function nextOperation(context: ClientContext, session: Session, value: number): Operation | null {
    if (context.now() >= untilMs) {
      if (finalFromMs === undefined || session.finished > keys) return null;
      return session.finished === 0 ? { type: 'write', key: keys, value } : { type: 'read', key: session.finished - 1 };
    }
    const [type, key] = [pick(context, options.operations), context.choose(keys)];
    if (type === 'cas') return { type, key, from: context.state.seen.get(key) ?? 0, to: value };
    return type === 'read' ? { type, key } : type === 'write' ? { type, key, value } : { type, key, delta: 1 };
  }

  function begin(context: ClientContext, nth: number): void {
    const { history, sessions, waiting } = context.state;
    const session = sessions[nth];
    const msg_id = history.length + 1;
    const operation = nextOperation(context, session, options.number * VALUES_PER_CLIENT + msg_id);
    if (operation === null) return;
    const isFinal = context.now() >= untilMs;
    if (isFinal && context.now() < finalFromMs!) {
      context.resetTimer(`${nth}`, finalFromMs! - context.now());
      return;
    }
    session.node = session.routes?.[routeOf(operation)] ?? session.node;
    if (roamsOneIn > 0 && context.choose(roamsOneIn) === 0) session.node = pick(context, context.peers);
    const call: Call = {
      ...{ client: sessions.length > 1 ? `${context.self}.${nth}` : context.self, operation, outcome: 'unknown' },
      ...{ node: session.node, calledAt: order?.() ?? context.now(), returnedAt: Number.POSITIVE_INFINITY },
      ...{ startMs: context.now(), endMs: Number.POSITIVE_INFINITY, isFinal },
    };
    history.push(call);
    const after = session.position > 0 && { after: session.position };
    const request = { ...operation, msg_id, ...(nth > 0 && { session: nth }), ...after, ...options.fields };
    session.pending = { call, request, asked: [], mayHaveEffect: false };
    waiting.set(msg_id, nth);
    attempt(context, nth);
  }

  function attempt(context: ClientContext, nth: number): void {
    const session = context.state.sessions[nth];
    const pending = session.pending!;
    // A node's second rejection might be a duplicate of its first, while it executes the second request.
    pending.mayHaveEffect ||= pending.asked.includes(session.node);
    pending.asked.push(session.node);
    pending.call.node = session.node;
    session.isWaiting = true;
    context.send(session.node, pending.request);
    context.resetTimer(`${nth}`, timeoutMs);
  }

  /** After a timeout or a rejection. @param leader - the node that the rejection named. */
  function retry(context: ClientContext, nth: number, leader?: string | null): void {
    const session = context.state.sessions[nth];
    const { call, asked, mayHaveEffect } = session.pending!;
    const isNamed = typeof leader === 'string' && context.peers.includes(leader);
    session.isWaiting = false;
    session.node = isNamed ? leader : pick(context, context.peers);
    const isRead = call.operation.type === 'read';
    if (asked.length === options.maxAttempts || (mayHaveEffect && !isRead && !options.retriesWrites))
      end(context, nth, mayHaveEffect && !isRead ? 'unknown' : 'fail');
    else if (isNamed) attempt(context, nth);
    else context.resetTimer(`${nth}`, 0, Math.max(maxPauseMs, timeoutMs / 8));
  }

  function end(context: ClientContext, nth: number, outcome: Call['outcome'], result?: Result): void {
    const { sessions, waiting, seen } = context.state;
    const session = sessions[nth];
    const { call, request } = session.pending!;
    call.outcome = outcome;
    call.endMs = context.now();
    if (outcome !== 'unknown') call.returnedAt = order?.() ?? context.now();
    if (result) call.result = result;
    if (result?.type === 'read_ok') seen.set(request.key, result.value);
    if (call.isFinal && outcome === 'ok') session.finished++;
    if (options.routesReadsSeparately) session.routes = { ...session.routes, [routeOf(call.operation)]: session.node };
    waiting.delete(request.msg_id);
    session.pending = null;
    session.isWaiting = false;
    if (maxPauseMs === 0) begin(context, nth);
    else context.resetTimer(`${nth}`, 0, maxPauseMs);
  }

  return {
    init(context) {
      const sessions = Array.from({ length: options.sessions }, (): Session => {
        return { node: pick(context, context.peers), pending: null, isWaiting: false, position: 0, finished: 0 };
      });
      context.state = { history: [], sessions, waiting: new Map(), seen: new Map() };
      for (const nth of sessions.keys()) context.setTimer(`${nth}`, 0, maxPauseMs);
    },

    onMessage(context, from, message) {
      if (message.type === REPEAT_FINAL.type) {
        for (const [nth, session] of context.state.sessions.entries()) {
          session.finished = 0;
          context.resetTimer(`${nth}`, 0, maxPauseMs);
        }
        return;
      }
      const { in_reply_to, position = 0, ...result } = message as Reply;
      const nth = context.state.waiting.get(in_reply_to);
      if (nth === undefined) return; // a duplicate, or too late
      const session = context.state.sessions[nth];
      requireAnswer(from, session.pending!.request, message);
      if (result.type !== 'error' || OBSERVATIONS.includes(result.code)) {
        session.position = Math.max(session.position, position);
        session.pending!.call.node = from;
        // The checkers would take a value in such a reply for a result.
        const isAck = result.type === 'write_ok' || result.type === 'cas_ok';
        end(context, nth, 'ok', isAck ? { type: result.type } : result);
      } else if (session.isWaiting && from === session.node) {
        session.pending!.mayHaveEffect ||= !DEFINITE_ERRORS.includes(result.code);
        retry(context, nth, result.leader);
      }
    },

    onTimer(context, name) {
      const nth = Number(name);
      const { pending, isWaiting } = context.state.sessions[nth];
      if (pending === null) begin(context, nth);
      else if (!isWaiting) attempt(context, nth);
      else {
        pending.mayHaveEffect = true;
        retry(context, nth);
      }
    },
  };
}

function routeOf({ type }: Operation): 'read' | 'update' {
  return type === 'read' ? 'read' : 'update';
}

/** Errors that tell the state of a key, as a result does. */
const OBSERVATIONS: readonly number[] = [ERROR.keyMissing, ERROR.preconditionFailed];

/** Maelstrom's other codes for a request that has had no effect. Any further code leaves the outcome unknown. */
export const DEFINITE_ERRORS: readonly number[] = [1, ERROR.notSupported, ERROR.unavailable, 12, 14, 21, 30];

/** A node has sent something that answers no operation. */
export class InvalidReply extends Error {
  override name = 'InvalidReply';
}

function requireAnswer(from: string, request: Request, reply: Body): void {
  const needsValue = request.type === 'read' || request.type === 'add';
  const hasValue = typeof (reply as { value?: unknown }).value === 'number';
  if (reply.type === 'error' || (reply.type === `${request.type}_ok` && (hasValue || !needsValue))) return;
  const expected = `'${request.type}_ok'${needsValue ? ' with a number as its value' : ''} or 'error'`;
  throw new InvalidReply(
    `Expected ${from} to answer '${request.type}' with ${expected}, found ${JSON.stringify(reply)}.`,
  );
}
