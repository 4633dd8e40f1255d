/**
 * Fits a replica to Maelstrom's lin-kv workload, whose keys and values are any JSON, whose replies have no further
 * fields, and whose clients neither retry nor follow a hint to the leader.
 */
import { canonicalText } from '../../net/plain.ts';
import type { Body } from '../../net/program.ts';
import { ERROR } from '../kv.ts';
import { type Fields, MALFORMED_REQUEST } from './messages.ts';

const ARGUMENTS: ReadonlyMap<string, readonly string[]> = new Map([
  ['read', ['key']],
  ['write', ['key', 'value']],
  ['cas', ['key', 'from', 'to']],
]);

/** The request for the replica, or an error for the client. Replicas compare with `===`, so all but numbers become text. */
export function toRequest(body: Fields): Fields {
  const { type, msg_id } = body;
  const error = (code: number, text: string): Fields => ({ type: 'error', in_reply_to: msg_id, code, text });
  const names = ARGUMENTS.get(type);
  if (!names) return error(ERROR.notSupported, 'This node supports read, write and cas.');
  if (!Number.isInteger(msg_id) || names.some((name) => body[name] === undefined))
    return error(MALFORMED_REQUEST, `A ${type} needs ${names.join(', ')} and an integer as msg_id.`);
  const encoded = names.map((name) => [name, typeof body[name] === 'number' ? body[name] : canonicalText(body[name])]);
  return { type, msg_id, ...Object.fromEntries(encoded) };
}

export function toReply(reply: Body): Fields {
  const { type, in_reply_to, code, value } = reply as Fields;
  if (type === 'error') return { type, in_reply_to, code };
  if (type !== 'read_ok') return { type, in_reply_to };
  return { type, in_reply_to, value: typeof value === 'string' ? JSON.parse(value) : value };
}

/** The node that a rejection names. The rejected request has had no effect, so it may be passed on. */
export function leaderNamedBy(reply: Body): string | undefined {
  const { type, code, leader } = reply as Fields;
  return type === 'error' && code === ERROR.unavailable && typeof leader === 'string' ? leader : undefined;
}
