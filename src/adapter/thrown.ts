/** A user's code may throw any value, and many libraries have error classes that do not extend `Error`. */
import { inspect, types } from 'node:util';

/** Returns the value's message or, if it has none, a description of the value. */
export function messageOf(thrown: unknown): string {
  if (Object(thrown) !== thrown) return String(thrown);
  const { message, errors } = thrown as Partial<AggregateError>;
  if (typeof message === 'string' && message !== '') return message;
  // A connection that fails on several addresses throws an AggregateError without a message.
  if (Array.isArray(errors) && errors.length > 0) return messageOf(errors[0]);
  return types.isNativeError(thrown) ? thrown.name : inspect(thrown, { breakLength: Number.POSITIVE_INFINITY });
}

/** Returns the message together with the name of a native error, as in `TypeError: x is not a function`. */
export function thrownText(thrown: unknown): string {
  return types.isNativeError(thrown) && thrown.message ? String(thrown) : messageOf(thrown);
}

/** Returns an error that keeps its message, stack and code when Node.js copies it to the main thread. */
export function asPlainError(thrown: unknown): Error {
  const { stack, code } = Object(thrown);
  return Object.assign(
    new Error(messageOf(thrown)),
    typeof stack === 'string' && { stack },
    typeof code === 'string' && { code },
  );
}
