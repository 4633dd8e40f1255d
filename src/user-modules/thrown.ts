/** A user's code may throw any value, and many libraries have error classes that do not extend `Error`. */
import { inspect, types } from 'node:util';
import { ownValue, prototypeChain } from '../io/own-data.ts';

/** The `cause` of an error whose message says why a row cannot be measured truthfully. */
export const ROW_FAULT = 'crosscore.row-fault';

/** The same for a fault that matters only with several threads. */
export const SHARING_FAULT = 'crosscore.sharing-fault';

export const TIME_CALL_ALONE = 'To time the call alone, return its result in an array: () => [build()].';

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

/** Returns all that a shared file says about a thrown value: its class, and its code if that is a single word. */
export function classAndCode(thrown: unknown): string {
  if (Object(thrown) !== thrown) return `a thrown ${typeof thrown}`;
  const chain = prototypeChain(thrown);
  const classNames = chain.slice(1).map((prototype) => ownValue(ownValue(prototype, 'constructor'), 'name'));
  const className = classNames.find((name) => typeof name === 'string' && name !== '') ?? 'Object';
  const code = ownValue(thrown, 'code');
  const hasCode = Number.isInteger(code) || (typeof code === 'string' && /^\w+$/.test(code));
  return hasCode ? `${className} [${code}]` : `${className}`;
}
