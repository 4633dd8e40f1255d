/** Turns what a user's code has thrown into the reason for a failure. */
import { ownValue } from '../io/own-data.ts';
import type { Reason } from '../io/reason.ts';
import { withPlace } from './error-place.ts';
import { classAndCode, messageOf, ROW_FAULT, SHARING_FAULT } from './thrown.ts';

/**
 * Unless crosscore has worded the error, the public form is its class, code and place: `TypeError [ERR_INVALID_URL] (calls.js:3)`.
 *
 * @param text - takes the place of the error's message and place in the terminal.
 */
export function reasonOf(thrown: unknown, text: string = withPlace(thrown)): Reason {
  const explained = ownValue(thrown, 'crosscoreReason') as Reason | undefined;
  return explained ?? { text, publicText: withPlace(thrown, classAndCode(thrown)) };
}

/** Returns an error that keeps its message, stack, code and reason when Node.js copies it to the main thread. */
export function asPlainError(thrown: unknown): Error {
  const { stack, code, cause } = Object(thrown);
  return Object.assign(
    new Error(messageOf(thrown), cause === ROW_FAULT || cause === SHARING_FAULT ? { cause } : {}),
    { crosscoreReason: reasonOf(thrown) },
    typeof stack === 'string' && { stack },
    typeof code === 'string' && { code },
  );
}
