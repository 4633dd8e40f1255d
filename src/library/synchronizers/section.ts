/** Code that runs while a thread holds something. */
import { types } from 'node:util';
import { codedError, typeError } from '../memory/errors.ts';
import { typeName } from '../memory/quoted.ts';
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
    result = callSection(section);
    if (isThenable(result))
      throw typeError(
        `The section is an async function or returns a promise, so it would continue after the release. Use ${instead}.`,
      );
  } catch (error) {
    throw failed(error, release);
  }
  release();
  return result;
}

export function callSection<T>(section: () => T): T {
  if (typeof section !== 'function') throw typeError(`Expected a function to run, found ${typeName(section)}.`);
  const result = section();
  if (mayBeGenerator(result) && types.isGeneratorFunction(section))
    throw typeError(
      'The section is a generator function, so it would run after the release. Pass an ordinary function.',
    );
  return result;
}

/** It spares other sections a call into Node.js. */
function mayBeGenerator(result: unknown): boolean {
  return typeof result === 'object' && result !== null && 'next' in result;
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
  #release: ((guard: Guard) => void) | undefined;

  constructor(release: (guard: Guard) => void) {
    this.#release = release;
  }

  /** Release the lock or the permit. It has no effect if this acquisition was released before. */
  release(): void {
    const release = this.#release;
    this.#release = undefined;
    release?.(this);
  }

  /** Calls `release()`, for `using`. */
  [Symbol.dispose](): void {
    this.release();
  }
}

/**
 * What `lockAsync` and `acquireAsync` return: a promise of a Guard that programs may also use as a `Promise<void>`. `G` is
 * inferred as void where that is expected, and the overloads that `await` cannot call keep the promise assignable elsewhere.
 */
// biome-ignore lint/suspicious/noExplicitAny: no other overload fits those of every promise
export type GuardPromise<G = Guard> = Record<'then' | 'catch' | 'finally', (this: never, ...args: any[]) => any> &
  // biome-ignore lint/suspicious/noConfusingVoidType: as above
  Promise<[G] extends [void] ? G : Guard>;

/** As `during`, and waits for what `section` awaits. */
export async function duringAsync<T>(section: () => T | PromiseLike<T>, release: () => void): Promise<T> {
  let result: T;
  try {
    result = await callSection(section);
  } catch (error) {
    throw failed(error, release);
  }
  release();
  return result;
}
