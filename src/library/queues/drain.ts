/** Async iteration over a queue. */
import { type AwaitOptions, signalOf } from '../waiting/limits.ts';
import { isTurnDue } from '../waiting/turns.ts';
import type { Attempt } from '../waiting/wait.ts';
import type { Waiters } from '../waiting/waiters.ts';

/** What a consumer's attempt returns once the queue is closed and empty. */
export const END = Symbol('end');
export type End = typeof END;

const DONE = { done: true, value: undefined } as const;

/** The prototype of all async iterators: it has `Symbol.asyncIterator`, and `Symbol.asyncDispose` where Node.js does. */
const ASYNC_ITERATOR = Object.getPrototypeOf(Object.getPrototypeOf(async function* () {}.prototype));

/**
 * Takes until the queue is closed and empty. The event loop goes on while there is nothing, and every half millisecond.
 *
 * It is no generator, whose `return` would wait for a pending `next`, which would swallow an item. A generator also takes
 * three times as long.
 *
 * @param prepare - called by the first `next`, so that wrong arguments reject it. Returns the attempt to take a value.
 * @param batchLength - see `Poller.poll`.
 */
export function drain<T>(
  waiters: Waiters,
  prepare: () => Attempt<T | End>,
  options: AwaitOptions | undefined,
  batchLength = 1,
): AsyncGenerator<T, undefined, void> {
  const stop = new AbortController();
  let isDone = false;
  let signal: AbortSignal | undefined;
  let take: Attempt<T | End> | undefined;

  const resultOf = (value: T | End): IteratorResult<T, undefined> => (value === END ? DONE : { done: false, value });
  const wait = async (): Promise<IteratorResult<T, undefined>> => {
    if (isDone) return DONE;
    try {
      signal = signalOf(options);
      take ??= prepare();
      const attempt = take;
      return await waiters.wait(
        () => {
          const value = attempt();
          return value === undefined ? undefined : resultOf(value);
        },
        { signal, stop: stop.signal, batchLength },
      );
    } catch (error) {
      if (isDone && error === stop.signal.reason) return DONE;
      throw error;
    }
  };
  const finish = (): void => {
    isDone = true;
    stop.abort();
  };
  return Object.assign(Object.create(ASYNC_ITERATOR), {
    next(): Promise<IteratorResult<T, undefined>> {
      if (!take || isDone || signal?.aborted || !waiters.isIdle || isTurnDue()) return wait();
      try {
        const value = take();
        if (value === undefined) return wait();
        // Apart: V8 skips the look-up of `then` only for a literal.
        return value === END ? Promise.resolve(DONE) : Promise.resolve({ done: false, value });
      } catch (error) {
        return Promise.reject(error);
      }
    },
    async return(value: unknown): Promise<IteratorResult<T, unknown>> {
      finish();
      return { done: true, value };
    },
    async throw(error: unknown): Promise<never> {
      finish();
      throw error;
    },
  });
}
