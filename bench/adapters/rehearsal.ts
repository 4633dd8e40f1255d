/** thread-function.ts for threads that time nothing: they find out whether a call does its work before it returns. */
import { types } from 'node:util';
import type { Peer, Words } from '../../src/contract.ts';
import { ownValue, prototypeChain } from '../../src/io/own-data.ts';
import { ExplainedError, type Reason, reason } from '../../src/io/reason.ts';
import { nowMs } from '../../src/lab/harness/real-clock.ts';
import type { Connection } from '../../src/user-modules/connection.ts';
import { reasonOf } from '../../src/user-modules/error-reason.ts';
import { messageOf, ROW_FAULT, SHARING_FAULT, TIME_CALL_ALONE } from '../../src/user-modules/thrown.ts';
import { replaceFunction } from './call-loops.ts';
import { LeftCallbacks } from './left-callbacks.ts';
import { runMicrotasks } from './microtasks.ts';
import { onLostProperty, onUnsharedAtomics } from './misused-data.ts';
import { hasThen, toNative } from './thenables.ts';
import { calls } from './thread-call.ts';
import { loadCall } from './thread-function.ts';

type Run = typeof calls.last.run;

const ROUND_MS = 10;
/** The calls go on for so long while they leave more and more behind. It is the length of the longest warm-up. */
const MAX_MS = 1500;
/** A correct function may await a batch now and then, and a cache may have a timer for each of its entries. */
const MAX_REQUESTS = 5000;
const MAX_LEFT = 200_000;
const MIN_PILE = 100;

const UNCONSUMED = `It returns an iterator that nothing consumes, so its work is never done. Consume it in the call: () => [...iterate()], or () => Array.fromAsync(iterate()) if it is async. ${TIME_CALL_ALONE}`;
const PILES_UP =
  'It only starts its work, and leaves timers or I/O that pile up. Return a promise that settles when the work is done, as in () => new Promise((resolve) => start(resolve)), and clear any timer that is no longer needed.';

/** What the calls have done with their data. These faults are thrown later, because the function might catch them. */
let lostProperty: string | undefined;
let unsharedAtomics: string | undefined;

function fault(why: Reason | string): Error {
  return new ExplainedError(why, { cause: ROW_FAULT });
}

async function rehearse(run: Run, shared: unknown, thread: number): Promise<unknown> {
  const { items } = calls.last;
  const left = new LeftCallbacks();
  const isFull = (): boolean => left.requests >= MAX_REQUESTS;
  const endMs = nowMs() + MAX_MS;
  let [count, previous, result]: [number, unknown, unknown] = [0, undefined, undefined];
  let size = 0;
  let isGrowing = true;
  while (isGrowing && size < MAX_LEFT && !isFull() && nowMs() < endMs) {
    const [countBefore, leftBefore] = [count, size];
    for (const roundEndMs = nowMs() + ROUND_MS; (count === countBefore || nowMs() < roundEndMs) && !isFull(); count++) {
      previous = result;
      result = run(shared, thread);
      if (hasThen(result)) result = await awaited(result);
      await runMicrotasks();
      items?.(result, shared);
    }
    size = left.size;
    // What a cache leaves for each call falls as it fills.
    const keepsPace = 2 * (size - leftBefore) * count > size * (count - countBefore);
    isGrowing = count < 2 || keepsPace;
  }
  const isPiling = isGrowing && size >= MIN_PILE;
  if (isPiling && (await left.count()) >= MIN_PILE) throw fault(PILES_UP);
  left.close();
  // A function may advance one iterator in all its calls, and return it.
  if (result !== previous && isUnconsumed(result)) throw fault(UNCONSUMED);
  replaceFunction((...args) => toNative(run(...args)));
  return result;
}

function awaited(thenable: unknown): Promise<unknown> {
  if (types.isPromise(thenable)) return thenable;
  return Promise.resolve(thenable).catch((error) => {
    const [line] = messageOf(error).split('\n');
    throw fault(
      reason`It returns a thenable, which was rejected with ${reasonOf(error, `“${line}”`)}. Remove that cause. ${TIME_CALL_ALONE}`,
    );
  });
}

/** Only an iterator's `next` can tell whether it has ended. */
function isUnconsumed(result: unknown): boolean {
  const chain = prototypeChain(result);
  const has = (key: PropertyKey): boolean => chain.some((owner) => typeof ownValue(owner, key) === 'function');
  if (!has('next')) return false;
  try {
    return has(Symbol.asyncIterator) || (has(Symbol.iterator) && (result as Iterator<unknown>).next()?.done === false);
  } catch {
    return true; // the call has not taken the step that throws
  }
}

async function attach(words: Words, connection: unknown): Promise<void> {
  const { shared: data, kinds, differences } = connection as Connection;
  // The user's file may keep the functions of `Atomics` when it is loaded.
  onUnsharedAtomics(data, (message) => {
    unsharedAtomics = message;
  });
  // A frozen part could not be observed.
  await loadCall(words, { ...(connection as Connection), kinds: kinds && { ...kinds, frozen: [] } });
  onLostProperty(differences?.losses ?? [], (message) => {
    lostProperty ??= message;
  });
  const { run } = calls.last;
  replaceFunction(async (shared, thread) => {
    const result = await rehearse(run, shared, thread).finally(() => {
      if (lostProperty) throw fault(lostProperty); // it is the cause of any other error
    });
    if (unsharedAtomics) throw new ExplainedError(unsharedAtomics, { cause: SHARING_FAULT });
    return result;
  });
}

/** What a measured thread needs of the descriptor. */
export default { peer: { attach } satisfies Partial<Peer> };
