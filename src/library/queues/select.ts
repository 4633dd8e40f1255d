/** Waiting for several queues at once. */
import { typeError } from '../memory/errors.ts';
import { isHandle, recover } from '../shared.ts';
import { type AwaitOptions, signalOf } from '../waiting/limits.ts';
import { publish } from '../waiting/publish.ts';
import { LONG_SPIN_MS, Poller } from '../waiting/spin.ts';
import { isTurnDue, takeTurn } from '../waiting/turns.ts';
import { hasSleepers } from '../waiting/watchdog.ts';
import { type Case, isEnd, Selection, type Source, type Taken } from './selection.ts';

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

const NEEDS_QUEUES = 'select() needs an array of channels or rings. In a worker, open() each of them first.';

const sourcesByQueue = new WeakMap<Selectable, Case['source']>();
const poller = new Poller({});

/**
 * Wait until one of several channels or rings has an item, and take it. The others are left unchanged, unlike with
 * `Promise.race`. Resolves to the item and the position of its queue, or to undefined once all are closed and empty.
 *
 * If several have items, it chooses one at random: none starves, and their order in the array is no priority. It rejects
 * if it finds a channel aborted and empty.
 *
 * @example
 * const { index, value } = (await select([orders, payments])) ?? {};
 */
export async function select<const Queues extends readonly Selectable[]>(
  queues: Queues,
  options?: AwaitOptions,
): Promise<Selected<Queues> | undefined> {
  if (!Array.isArray(queues)) throw typeError(NEEDS_QUEUES);
  const cases = queues.map((queue, index): Case => ({ source: sourceOf(queue), index }));
  const signal = signalOf(options);
  const turn = isTurnDue() ? takeTurn() : undefined;
  try {
    signal?.throwIfAborted();
    const taken = takeAny(cases) ?? pollAll(cases) ?? (await new Selection(cases, signal).wait());
    return taken as Selected<Queues> | undefined;
  } finally {
    // Only the result waits for the event loop, or a later call could take the first item meanwhile.
    if (turn) await turn;
  }
}

/** Attempts in random order (Fisher-Yates), which `cases` keeps. */
function takeAny(cases: Case[]): Taken | undefined {
  for (let i = 0; i < cases.length; i++) {
    const at = i + Math.floor(Math.random() * (cases.length - i));
    const chosen = cases[at];
    cases[at] = cases[i];
    cases[i] = chosen;
    const value = chosen.source.waiters.isIdle ? chosen.source.take() : undefined; // earlier calls come first
    if (value !== undefined && !isEnd(value)) return { index: chosen.index, value };
  }
  return undefined;
}

function pollAll(cases: Case[]): Taken | undefined {
  publish();
  recover();
  if (hasSleepers() || cases.some(({ source }) => source.waiters.skipsPolling)) return undefined;
  return poller.poll(() => takeAny(cases), LONG_SPIN_MS);
}

function sourceOf(queue: Selectable): Case['source'] {
  let source = sourcesByQueue.get(queue);
  if (source) return source;
  if (!isHandle(queue) || !('source' in queue)) throw typeError(NEEDS_QUEUES);
  const { waiters, take } = (queue as { source(): Source }).source();
  source = { queue, waiters, take };
  sourcesByQueue.set(queue, source);
  return source;
}
