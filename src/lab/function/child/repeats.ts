/** Whether repeated passes over a sample stand for one pass over all items. They do not if calls are cached, or overlap. */
import type { Reason } from '../../../io/reason.ts';
import { readEvidence } from '../../../machine/threads/evidence.ts';
import { nowMs } from '../../harness/real-clock.ts';
import type { Cache, Probe } from '../protocol.ts';
import type { Call, List } from './load.ts';
import { allAtOnce } from './loops.ts';
import { busyMs } from './passes.ts';
import { thrownReason } from './thrown-reason.ts';
import { beginStep, UNKNOWN_ITEM } from './watchdog.ts';

/** The times of two successive calls for one item. */
export type CallPair = Cache;

/** Cold code and cold CPU caches explain a smaller ratio, and any ratio of a shorter call. */
const MIN_CACHE_RATIO = 3;
const MIN_CACHED_MS = 0.05;
/** A single hit can be told from the compiler's warm-up only by its size. */
const MIN_SINGLE_RATIO = 100;
const MIN_SINGLE_MS = 1;

/** Times two calls. The first one's wait for a CPU is left out, because it would make the second look like a cache hit. */
export async function timePair(
  timeCall: () => Promise<number>,
  readDelayMs: () => number = runDelayMs,
): Promise<CallPair> {
  const beforeMs = readDelayMs();
  const elapsedMs = await timeCall();
  const waitedMs = readDelayMs() - beforeMs;
  const repeatedMs = await timeCall();
  // The wait may lie outside the timed part.
  return { firstMs: Math.max(elapsedMs - waitedMs, Math.min(elapsedMs, repeatedMs)), repeatedMs };
}

function runDelayMs(): number {
  return (readEvidence().runDelayNs ?? 0) / 1e6;
}

export function isHit({ firstMs, repeatedMs }: CallPair): boolean {
  return firstMs >= MIN_CACHED_MS && firstMs >= MIN_CACHE_RATIO * repeatedMs;
}

function isClearHit({ firstMs, repeatedMs }: CallPair): boolean {
  return firstMs >= MIN_SINGLE_MS && firstMs >= MIN_SINGLE_RATIO * repeatedMs;
}

/** @param pairs - in the order of the calls. The very first call may have set something up, so it counts only if it is alone. */
export function cacheOf(pairs: readonly CallPair[]): Cache | null {
  const counted = pairs.length > 1 ? pairs.slice(1) : pairs;
  const hits = counted.filter(isHit);
  // Not all of them: a list may have an item twice.
  if (3 * hits.length < counted.length || (hits.length < 2 && !hits.some(isClearHit))) return null;
  return hits.sort((a, b) => a.firstMs - b.firstMs)[(hits.length - 1) >> 1];
}

/** Promise.all waits once per pass. Its pass is long enough if it computes for so many times that wait, or takes so many times as long as the first. */
const MIN_BUSY_RATIO = 4;
const MAX_STRETCH = 3;
const MAX_GROWTH = 8;

/** `copies` of the sample in one list. */
export function repeated(sample: () => List, copies: number): List {
  return copies === 1 ? sample() : Array.from({ length: copies }, () => [...sample()]).flat();
}

/**
 * Finds how many copies of the sample Promise.all must map at once for its calls to overlap as they do with all items.
 *
 * @param maxCopies - these have as many items as the whole list.
 */
export async function overlapOf(call: Call, sample: () => List, maxCopies: number): Promise<Probe['overlap']> {
  const { length } = sample();
  let firstMs: number | undefined;
  for (let copies = 1; ; ) {
    const items = repeated(sample, copies);
    beginStep(UNKNOWN_ITEM);
    const [startMs, startBusyMs] = [nowMs(), busyMs()];
    const error = await settled(call, items, length);
    const [passMs, computedMs] = [nowMs() - startMs, busyMs() - startBusyMs];
    firstMs ??= passMs;
    const growth = Math.min(MAX_GROWTH, Math.ceil((MIN_BUSY_RATIO * (passMs - computedMs)) / computedMs));
    const next = Math.min(maxCopies, copies * growth);
    if (error !== null || next <= copies || passMs >= MAX_STRETCH * firstMs) return { copies, passMs, error };
    copies = next;
  }
}

/** The first error, once no call is running any more. */
async function settled(call: Call, items: List, period: number): Promise<Reason | null> {
  let error: Reason | null = null;
  const caught: Call = async (item, index) => {
    try {
      await call(item, index);
    } catch (cause) {
      error ??= thrownReason(cause);
    }
  };
  await allAtOnce(caught, items, period);
  return error;
}
