import type { Reason } from '../../../io/reason.ts';
import { describe } from '../../../library/pool/pool-errors.ts';
import { reasonOf } from '../../../user-modules/error-reason.ts';

/** A pool wraps the error of a call in one of its own, whose message also names the item. */
export function thrownReason(thrown: unknown): Reason {
  const { code, cause } = Object(thrown);
  const isWrapped = typeof code === 'string' && code.startsWith('ERR_CROSSCORE') && cause !== undefined;
  return reasonOf(isWrapped ? cause : thrown, describe(thrown));
}
