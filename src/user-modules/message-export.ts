/** The export `message` of a user's file: a function from an index to a message. */
import { ownValue } from '../io/own-data.ts';

export type MessageFunction = (index: number) => unknown;

/** Node.js detects only some of the names in `module.exports = { … }`, which is also the default export. */
export function messageIn(exports: unknown): unknown {
  return ownValue(exports, 'message') ?? ownValue(ownValue(exports, 'default'), 'message');
}
