/** The errors with which the work of pools and teams fails. */
import { inspect } from 'node:util';
import { codedError, type ErrorCode } from '../memory/errors.ts';
import { cloneValue } from '../values/clone.ts';
import { Copy } from '../values/copy.ts';
import type { Packed } from '../values/notes.ts';
import type { Rules } from '../values/rules.ts';

const THROWN: Rules = { isThrown: true, isKept: true, trims: () => true };

/** Prepares a thrown value for posting. Never throws: one that cannot be copied becomes an Error. */
export function pack(thrown: unknown): Packed {
  try {
    return Copy.of(thrown, THROWN).packed;
  } catch {
    return Copy.of(codedError('ERR_CROSSCORE_TASK_FAILED', describe(thrown)), THROWN).packed;
  }
}

/** The message of whatever was thrown. Never throws. */
export function describe(thrown: unknown): string {
  try {
    const message = typeof thrown === 'string' ? thrown : (thrown as Partial<Error> | undefined)?.message;
    return typeof message === 'string' ? message : inspect(thrown, { breakLength: Number.POSITIVE_INFINITY });
  } catch {
    return 'a value that cannot be read';
  }
}

/** @param what - `item 17`, `the call`. */
export function failure(code: ErrorCode, what: string, cause: unknown): Error {
  return codedError(code, `${what} failed: ${describe(cause)}`, { cause });
}

/** Returns the failure of the first of `items` that cannot be posted. `first` is the index of `items[0]` in its map. */
export function uncloneableItem(items: readonly unknown[], first: number): Error | undefined {
  for (const [at, item] of items.entries()) {
    try {
      cloneValue(Copy.of(item, {}).packed);
    } catch (cause) {
      return failure('ERR_CROSSCORE_TASK_FAILED', `item ${first + at}`, cause);
    }
  }
}
