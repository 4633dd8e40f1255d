/** The exports of a user's file: `message`, a function from an index to a message, and for requests also `reply`. */
import { ownValue } from '../io/own-data.ts';

export type MessageFunction = (index: number) => unknown;
export type ReplyFunction = (message: unknown) => unknown;

/** Node.js detects only some of the names in `module.exports = { … }`, which is also the default export. */
export function messageIn(exports: unknown): unknown {
  return ownValue(exports, 'message') ?? ownValue(ownValue(exports, 'default'), 'message');
}

/** Returns whether the file has that export, whatever its value. */
export function hasReply(exports: unknown): boolean {
  return [exports, ownValue(exports, 'default')].some((owner) => Object.hasOwn(Object(owner), 'reply'));
}
