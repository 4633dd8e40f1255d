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

/** Names the first of `values` that cannot be posted: `item 17`. `first` is the index of `values[0]` in its map. */
export function uncloneableItem(values: readonly unknown[], first: number): string | undefined {
  for (const [at, value] of values.entries()) {
    try {
      cloneValue(Copy.of(value, {}).packed);
    } catch {
      return `item ${first + at}`;
    }
  }
}
