/** Calls a user's `reply` function in one thread, and finds out whether it can be measured and verified. */
import { isDeepStrictEqual } from 'node:util';
import type { MessageShape, ReplyShape } from '../contract.ts';
import { ownValue } from '../io/own-data.ts';
import { describe } from '../library/queues/fields.ts';
import { withPlace } from './error-place.ts';
import type { MessageFunction, ReplyFunction } from './message-export.ts';
import { thrownText } from './thrown.ts';

const INSPECTED = { maxCount: 1000, maxMs: 500 };
/** A trial waits for its last replies, and counts as hanging after a few times as long. */
const MAX_REPLY_MS = 1000;
/** The first call may set something up. */
const MAX_FIRST_REPLY_MS = 4000;

class Complaint extends Error {}

interface Answer {
  readonly clone: unknown;
  readonly isAsync: boolean;
}

/** @param exports - of a file that has a valid `message`, and a `reply`. */
export async function inspectReply(
  exports: unknown,
  shape: MessageShape,
): Promise<{ readonly reply: ReplyShape } | { complaints: string[] }> {
  const [message, reply] = ['message', 'reply'].map((name) => ownValue(exports, name));
  // The printed program imports both.
  if (message === undefined || !Object.hasOwn(exports as object, 'reply'))
    return { complaints: ['Export message and reply by name, as in `export const reply = …` or `exports.reply = …`.'] };
  if (typeof reply !== 'function') {
    const example = '({ id }) => ({ id, status: 200 })';
    return { complaints: [`Expected reply to be a function such as ${example}, found ${describe(reply)}.`] };
  }
  try {
    return { reply: await sampleReplies(message as MessageFunction, reply as ReplyFunction, shape) };
  } catch (error) {
    if (error instanceof Complaint) return { complaints: [error.message] };
    throw error;
  }
}

async function sampleReplies(message: MessageFunction, reply: ReplyFunction, shape: MessageShape): Promise<ReplyShape> {
  const count = Math.min(shape.count, INSPECTED.maxCount);
  const endMs = performance.now() + INSPECTED.maxMs;
  let isAsync = false;
  let varies = false;
  for (let index = 0; index < count && performance.now() < endMs; index++) {
    const sent = message(index);
    const call = { name: `reply(message(${index}))`, hasBuffer: shape.hasBuffer };
    const first = await answerTo(sent, reply, call, index === 0 ? MAX_FIRST_REPLY_MS : MAX_REPLY_MS);
    const second = await answerTo(sent, reply, call, MAX_REPLY_MS);
    isAsync ||= first.isAsync || second.isAsync;
    varies ||= !isDeepStrictEqual(first.clone, second.clone);
  }
  return { isAsync, varies };
}

async function answerTo(
  message: unknown,
  reply: ReplyFunction,
  { name, hasBuffer }: { readonly name: string; readonly hasBuffer: boolean },
  maxMs: number,
): Promise<Answer> {
  const timedOut = Promise.withResolvers<never>();
  const complaint = `${name} has not settled after ${maxMs / 1000} s. The lab measures only faster replies.`;
  const timer = setTimeout(() => timedOut.reject(new Complaint(complaint)), maxMs);
  let returned: unknown;
  let answer: unknown;
  try {
    returned = reply(structuredClone(message));
    answer = await Promise.race([returned, timedOut.promise]);
  } catch (error) {
    if (error instanceof Complaint) throw error;
    const hint = hasBuffer ? '. It gets a copy of the message, in which a Buffer is a Uint8Array.' : '';
    throw new Complaint(withPlace(error, `${name} throws ${thrownText(error)}`) + hint);
  } finally {
    clearTimeout(timer);
  }
  try {
    return { clone: structuredClone(answer), isAsync: !Object.is(answer, returned) };
  } catch (error) {
    throw new Complaint(`What ${name} returns cannot be copied to another thread: ${(error as Error).message}`);
  }
}
