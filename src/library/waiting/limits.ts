/** What ends a wait early: timeouts and signals. */

import { isMainThread } from 'node:worker_threads';
import { codedError, rangeError, typeError } from '../memory/errors.ts';
import { quoted, typeName } from '../memory/quoted.ts';
import { strayOption } from '../options.ts';

/** With CROSSCORE_CHECK=1 a wait without a timeout ends with an error in workers too. */
export const CHECKS_ALL: boolean = process.env.CROSSCORE_CHECK === '1';

/**
 * Where a blocking call without a timeout ends with an error. No event reaches a main thread that blocks: it would never
 * hear that the worker it waits for has failed.
 */
export const DEFAULT_TIMEOUT_MS: number = isMainThread || CHECKS_ALL ? 10_000 : Number.POSITIVE_INFINITY;

/** The options of an async method. */
export interface AwaitOptions {
  /** Cancels the wait: the promise is rejected with the signal's reason, and the call has taken nothing. */
  readonly signal?: AbortSignal | undefined;
}

/** What ends an async call: the caller's signal, or one that an iterator aborts in `return`. */
export interface Cancel {
  readonly signal: AbortSignal | undefined;
  readonly stop?: AbortSignal;
}

/** Blocking methods call it first: otherwise a wrong timeout would be noticed only when a call has to wait. */
export function requireTimeout(timeoutMs: number | undefined): void {
  if (timeoutMs !== undefined && !(typeof timeoutMs === 'number' && timeoutMs >= 0)) rejectTimeout(timeoutMs);
}

function rejectTimeout(timeoutMs: unknown): never {
  throw rangeError(`Expected a timeout in milliseconds, found ${quoted(timeoutMs)}: pass 0 or more.`);
}

/** The signal of a call that may wait. Throws its reason if it is aborted already. */
export function signalOf(options?: AwaitOptions, ...otherOptions: readonly string[]): AbortSignal | undefined {
  if (options === undefined) return undefined;
  const stray = strayOption(options, ['signal', ...otherOptions]);
  const signal = options?.signal || undefined; // null, as `fetch` allows, or the false of `isLimited && signal`
  const isWrong = signal && typeof signal.throwIfAborted !== 'function';
  if (stray !== undefined || isWrong)
    throw typeError(
      `Expected { signal } as options, found ${isWrong ? `{ signal: ${typeName(signal)} }` : stray}: for a timeout, pass { signal: AbortSignal.timeout(100) }.`,
    );
  signal?.throwIfAborted();
  return signal;
}

type OnProgress = (done: number, total: number) => void;

/** The `onProgress` of a call that sends a batch. */
export function progressOf(options: { readonly onProgress?: OnProgress | undefined } | undefined): OnProgress {
  const { onProgress = () => {} } = options ?? {};
  if (typeof onProgress === 'function') return onProgress;
  throw typeError(`Expected onProgress to be a function, found ${quoted(onProgress)}: pass one, or leave it out.`);
}

/** @param call - the call that waited: `pop()`. */
export function defaultTimeoutError(call: string): Error {
  const text = isMainThread // apart, as Node.js prints the line that makes an error
    ? `${call} has blocked the main thread for ${DEFAULT_TIMEOUT_MS / 1000} s, during which no worker could report an error. Use await ${call.replace('(', 'Async(')} instead, or pass a timeout.`
    : `${call} has waited for ${DEFAULT_TIMEOUT_MS / 1000} s: find out which thread should have ended the wait, or pass a timeout.`;
  return codedError('ERR_CROSSCORE_TIMEOUT', text);
}
