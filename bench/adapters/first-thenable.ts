/** Tries to await a function's first thenable. A mock or a fluent builder may have a `then` that means something else. */
import type { ThenableVerdict } from '../../src/adapter/thenable-verdict.ts';
import { messageOf } from '../../src/adapter/thrown.ts';
import { nowMs, realTimers } from '../../src/lab/harness/real-clock.ts';
import type { Boxed } from './call-loops.ts';

/** A second later, the harness would report the call as hanging. */
const SETTLE_MS = 4000;

/** A library reports a rejection from a timer, which a busy machine may delay. */
const REPORT_MS = 20;

/** How long this thread's first thenable took to reject, if it did. */
let rejectedAfterMs: number | undefined;

/** Returns the thenable's value, or the thenable itself if the verdict is not to await it. */
export function tryAwaiting(thenable: unknown, verdict: ThenableVerdict): Promise<Boxed> {
  const { promise, resolve, reject } = Promise.withResolvers<Boxed>();
  const startMs = nowMs();
  const deadlineMs = startMs + SETTLE_MS;

  function decline(reason: string): void {
    verdict.decline(reason);
    if (!verdict.isAwaited) resolve({ value: thenable });
  }

  function fail(error: unknown): void {
    rejectedAfterMs = nowMs() - startMs;
    const [line] = messageOf(error).split('\n');
    decline(`was rejected with “${line}”`);
    reject(error); // it takes effect only if another thread's thenable was fulfilled first
  }

  // With `await`, a builder that passes itself to its callback would keep the timer from ever firing.
  async function adopt(value: unknown): Promise<void> {
    try {
      const then = Object(value) === value ? (value as PromiseLike<unknown>).then : undefined;
      if (typeof then !== 'function') {
        verdict.accept();
        resolve({ value: verdict.isAwaited ? value : thenable });
      } else if (nowMs() < deadlineMs) {
        await undefined; // a long chain must not overflow the stack
        Reflect.apply(then, value, [adopt, fail]);
      }
    } catch (error) {
      fail(error);
    }
  }

  const timer = realTimers.setTimeout(decline, SETTLE_MS, `did not settle within ${SETTLE_MS / 1000} s`);
  void adopt(thenable);
  return promise.finally(() => realTimers.clearTimeout(timer));
}

/**
 * Call it with the first result that is not awaited. A lazy query does nothing unless it is awaited, but a promise has begun its
 * work and rejects like the first one. The timed loop would give its library no turn to report that (rejections.ts).
 */
export function waitForReport(result: unknown): Promise<Boxed> | undefined {
  if (rejectedAfterMs === undefined) return undefined;
  const waitMs = Math.min(2 * rejectedAfterMs + REPORT_MS, SETTLE_MS);
  rejectedAfterMs = undefined;
  return new Promise((resolve) => realTimers.setTimeout(resolve, waitMs, { value: result }));
}
