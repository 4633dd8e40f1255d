/**
 * The timed loops await only native promises, because checking each result for a `then` method would add up to 20 ns to a call.
 * So a function is wrapped once it has returned another thenable, and all other functions are called directly.
 */

import { types } from 'node:util';
import type { ThenableVerdict } from '../../src/adapter/thenable-verdict.ts';
import { isThenable } from '../../src/handles/thenable.ts';
import { awaitOnce, replaceFunction } from './call-loops.ts';
import { tryAwaiting, waitForReport } from './first-thenable.ts';
import { calls } from './thread-call.ts';

type Run = typeof calls.last.run;

/** The user's function, until a result has turned out to be a thenable. */
let watched: { readonly run: Run; readonly verdict: ThenableVerdict } | undefined;

/** A proxy may throw for a key that it lacks. Its function has still succeeded. */
function hasThen(result: unknown): boolean {
  try {
    return isThenable(result);
  } catch {
    return false;
  }
}

/** Adopts a thenable as `await` does, and returns any other result unchanged. */
export function toNative(result: unknown): unknown {
  return hasThen(result) ? Promise.resolve(result) : result;
}

/** Inspects this thread's first batch of calls, before their results reach the loop. */
export function inspectFirstCalls(verdict: ThenableVerdict): void {
  const { run } = calls.last;
  if (verdict.isAwaited === false) return;
  watched = { run, verdict };
  calls.last.run = (shared, thread) => {
    if (watched) calls.last.run = run;
    const result = run(shared, thread);
    inspectResult(result);
    return watched ? result : applyVerdict(result, run, verdict);
  };
}

/** Takes the results of the first warm-up trials, and a sample of the later ones. */
export function inspectResult(result: unknown): void {
  if (watched === undefined || result instanceof Promise || !hasThen(result)) return;
  const { run, verdict } = watched;
  watched = undefined;
  replaceFunction((shared, thread) => applyVerdict(run(shared, thread), run, verdict));
}

/** Returns what the loop gets for a result. Once there is a verdict, later batches no longer come here. */
function applyVerdict(result: unknown, run: Run, verdict: ThenableVerdict): unknown {
  const { isAwaited } = verdict;
  if (isAwaited !== undefined) {
    replaceFunction(isAwaited ? (shared, thread) => toNative(run(shared, thread)) : run);
    if (isAwaited) return toNative(result);
    const waiting = hasThen(result) && !types.isPromise(result) ? waitForReport(result) : undefined;
    return waiting ? awaitOnce(waiting) : result;
  }
  if (!hasThen(result)) return result;
  // A promise of another realm is native too.
  return types.isPromise(result) ? Promise.resolve(result) : awaitOnce(tryAwaiting(result, verdict));
}
