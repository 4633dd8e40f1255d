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
  const explained = (ownValue(thrown, 'crosscoreReason') as Reason | undefined) ?? threadFacts(thrown)?.reason;
  return explained ?? { text, publicText: withPlace(thrown, classAndCode(thrown)) };
}

/** Returns `ROW_FAULT` or `SHARING_FAULT` if the error reports one, also after it has left its thread. */
export function faultKindOf(thrown: unknown): string | undefined {
  const cause = ownValue(thrown, 'cause');
  return cause === ROW_FAULT || cause === SHARING_FAULT ? cause : threadFacts(thrown)?.faultKind;
}

/** Returns an error that keeps its message, stack and reason when Node.js copies it to the main thread. */
export function asPlainError(thrown: unknown): Error {
  const { stack, code } = Object(thrown);
  const crosscoreThread: ThreadFacts = { reason: reasonOf(thrown), faultKind: faultKindOf(thrown) };
  return Object.assign(
    new Error(messageOf(thrown), { cause: { crosscoreThread } }),
    typeof stack === 'string' && { stack },
    typeof code === 'string' && { code },
  );
}

/** They travel in `cause`, which is the only further field of an error that a structured clone keeps. */
interface ThreadFacts {
  readonly reason: Reason;
  readonly faultKind: string | undefined;
}

function threadFacts(thrown: unknown): ThreadFacts | undefined {
  return ownValue(ownValue(thrown, 'cause'), 'crosscoreThread') as ThreadFacts | undefined;
}
