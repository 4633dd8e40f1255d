/** Maelstrom's messages, after doc/protocol.md and doc/workloads.md of github.com/jepsen-io/maelstrom. */
import type { Body } from '../../net/program.ts';

export type Fields = Body & Readonly<Record<string, unknown>>;

/** One line of JSON. */
export interface Envelope {
  readonly src: string;
  readonly dest: string;
  readonly body: Fields;
}

/** Beside those of the key-value interface. */
export const [TIMEOUT, MALFORMED_REQUEST, ABORT] = [0, 12, 14];

const MAX_QUOTED = 200;

/** The start of a text, for a message. */
export function excerpt(text: string): string {
  return text.length > MAX_QUOTED ? `${text.slice(0, MAX_QUOTED)}…` : text;
}

/** The message in a line, or what is wrong with the line. Servers may send each other bodies without a type. */
export function parseEnvelope(line: string): Envelope | string {
  let parsed: Partial<Envelope> | null;
  try {
    parsed = JSON.parse(line);
  } catch {
    return 'is not JSON';
  }
  if (typeof parsed?.src !== 'string' || typeof parsed.dest !== 'string') return "lacks the strings 'src' and 'dest'";
  if (!(parsed.body instanceof Object) || Array.isArray(parsed.body)) return "lacks the object 'body'";
  return parsed as Envelope;
}

/** The field that the reply to a request must have. */
function fieldFor(request: Body): string | undefined {
  if (request.type === 'echo') return 'echo';
  return request.type !== 'read' ? undefined : 'key' in request ? 'value' : 'messages';
}

/**
 * What is wrong with a reply. As in Maelstrom, an error and `init_ok` may have any fields, and null is an empty list, which
 * is how Go encodes one.
 */
export function flawOfReply(request: Body, { type, msg_id, in_reply_to, ...fields }: Fields): string | undefined {
  if (type === 'error') return undefined;
  if (type !== `${request.type}_ok`) return `Its type must be '${request.type}_ok' or 'error'.`;
  if (request.type === 'init') return undefined;
  const needed = fieldFor(request);
  if (needed === 'messages' && fields.messages !== null && !Array.isArray(fields.messages))
    return "It needs a list of 'messages'.";
  if (needed !== undefined && !(needed in fields)) return `It needs the field '${needed}'.`;
  const extra = Object.keys(fields).find((name) => name !== needed);
  return extra === undefined ? undefined : `The workload has no field '${excerpt(extra)}' in this reply.`;
}
