/** Waiting for several queues at once. */
import { typeError } from '../../memory/errors.ts';
import { isHandle } from '../shared.ts';
import { type AwaitOptions, signalOf } from '../waiting/limits.ts';
import { isTurnDue, takeTurn } from '../waiting/turns.ts';
import type { Attempt } from '../waiting/wait.ts';
import type { Waiters } from '../waiting/waiters.ts';
import { END, type End } from './drain.ts';

/** What `select` needs of a ring or a channel: where its async consumers wait, and their attempt. */
export interface Source<T = unknown> {
  readonly waiters: Waiters;
  readonly take: Attempt<T | End>;
}

/** A ring or a channel. */
export interface Selectable<T = unknown> extends AsyncIterable<T> {
  readonly consumers: number;
}

/** An item with the position of its queue. Testing `index` narrows the type of `value`. */
export type Selected<Queues extends readonly Selectable[]> = {
  [I in keyof Queues]: {
    index: I extends `${infer Index extends number}` ? Index : number;
    value: Queues[I] extends Selectable<infer T> ? T : never;
  };
}[number];

/** Losing calls are cancelled with it. The default reason would capture a stack trace each time. */
const SETTLED = Symbol('settled');

/**
 * Wait until one of several channels or rings has an item, and take it. The others are left unchanged, unlike with
 * `Promise.race`. Resolves to the item and the position of its queue, or to undefined once all are closed and empty.
 *
 * If several have items, it chooses one at random, so none starves. It rejects if it finds a channel aborted and empty.
 *
 * @example
 * const { index, value } = (await select([urgent, ordinary])) ?? {};
 */
export async function select<const Queues extends readonly Selectable[]>(
  queues: Queues,
  options?: AwaitOptions,
): Promise<Selected<Queues> | undefined> {
  const sources = sourcesOf(queues);
  const signal = signalOf(options);
  if (isTurnDue()) await takeTurn();
  signal?.throwIfAborted();
  const open = new Map<number, Source>();
  for (const index of shuffled(sources.length)) {
    const { waiters, take } = sources[index];
    const value = waiters.isIdle ? take() : undefined; // earlier calls come first
    if (value === undefined) open.set(index, sources[index]);
    else if (value !== END) return { index, value } as Selected<Queues>;
  }
  return firstOf(open, signal) as Promise<Selected<Queues> | undefined>;
}

/** The attempt that takes an item cancels all others before it returns, so no second item is taken. */
function firstOf(sources: ReadonlyMap<number, Source>, signal: AbortSignal | undefined): Promise<object | undefined> {
  return new Promise((resolve, reject) => {
    const stop = new AbortController();
    const waits = Array.from(sources, ([index, { waiters, take }]) => {
      const attempt = (): unknown => {
        const value = take();
        if (value === undefined || value === END) return value;
        resolve({ index, value });
        stop.abort(SETTLED);
        return value;
      };
      return stop.signal.aborted ? undefined : waiters.wait(attempt, { signal, stop: stop.signal });
    });
    Promise.all(waits).then(
      () => resolve(undefined),
      (error) => {
        stop.abort(SETTLED);
        reject(error);
      },
    );
  });
}

function sourcesOf(queues: readonly Selectable[]): Source[] {
  if (!Array.isArray(queues) || !queues.every((queue) => isHandle(queue) && 'source' in queue))
    throw typeError('select() needs an array of channels or rings. In a worker, open() each of them first.');
  return queues.map((queue) => (queue as { source(): Source }).source());
}

/** The numbers below `count` in random order (Fisher-Yates, inside out). */
function shuffled(count: number): number[] {
  const order: number[] = [];
  for (let i = 0; i < count; i++) {
    const at = Math.floor(Math.random() * (i + 1));
    order[i] = order[at];
    order[at] = i;
  }
  return order;
}
