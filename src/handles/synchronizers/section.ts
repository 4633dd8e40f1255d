/** Code that runs while a thread holds something. */
import { codedError, typeError } from '../../memory/errors.ts';
import { isThenable } from '../thenable.ts';

/** An async function would go on after the release: the type excludes it, and so does `during`. */
export type Section<T> = () => T extends PromiseLike<unknown> ? never : T;

/**
 * Runs `section`, then `release`, even if it throws. Returns what `section` returns.
 *
 * @param instead - the call for an async section: `runAsync()`.
 */
export function during<T>(section: Section<T>, release: () => void, instead: string): T {
  let result: T;
  try {
    result = section();
    if (isThenable(result))
      throw typeError(
        `The section is an async function or returns a thenable, so it would continue after the release. Use ${instead}.`,
      );
  } catch (error) {
    throw failed(error, release);
  }
  /** Release the lock or the permit. Only the first call has an effect. */
  release();
  return result;
}

/** Releases, and returns the section's error: another one from `release` would only follow from it. */
function failed(error: unknown, release: () => void): unknown {
  try {
    release();
  } catch {}
  return error;
}

/** Of a section that did not begin in time, named as that of `AbortSignal.timeout`. */
export function tooLate(call: string, timeoutMs: number | undefined): Error {
  const error = codedError(
    'ERR_CROSSCORE_TIMEOUT',
    `${call} timed out after ${timeoutMs} ms of waiting. Try again, or pass a longer timeout.`,
  );
  error.name = 'TimeoutError';
  return error;
}

/** Holds a lock or a permit until it is released, at the latest at the end of its `using` block. */
export class Guard {
  #release: (() => void) | undefined;

  constructor(release: () => void) {
    this.#release = release;
  }

  /** Release the lock or the permit. Only the first call has an effect. */
  release(): void {
    const release = this.#release;
    this.#release = undefined;
    release?.();
  }

  /** Calls `release()`, for `using`. */
  [Symbol.dispose](): void {
    this.release();
  }
}

/** What `lockAsync` and `acquireAsync` resolve to. `void` keeps their promises assignable to `Promise<void>`. */
// biome-ignore lint/suspicious/noConfusingVoidType: as above
export type OptionalGuard = Guard & void;

/** As `during`, and waits for what `section` awaits. */
export async function duringAsync<T>(section: () => T | PromiseLike<T>, release: () => void): Promise<T> {
  let result: T;
  try {
    result = await section();
  } catch (error) {
    throw failed(error, release);
  }
  release();
  return result;
}
