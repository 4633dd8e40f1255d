/** Calls the function in a loop before anything is measured: what it returns, how long it takes, and what it changes. */

import { isDeepStrictEqual, types } from 'node:util';
import { ownEntries, ownValue } from '../../../io/own-data.ts';
import { duration } from '../../../io/quantity.ts';
import { describe } from '../../../library/pool/pool-errors.ts';
import { isThenable } from '../../../library/thenable.ts';
import { sharedRanges } from '../../../machine/memory/shared-ranges.ts';
import { nowMs } from '../../harness/real-clock.ts';
import type { Probe, ProbeOptions } from '../protocol.ts';
import { onFreshThread } from './fresh-thread.ts';
import { type Call, type List, loadModule } from './load.ts';
import { payloadOf } from './payload.ts';
import { type CallPair, cacheOf, isHit, overlapOf, timePair } from './repeats.ts';
import { beginStep, LOADING, UNKNOWN_ITEM } from './watchdog.ts';

/** What every method maps. */
export interface Work {
  readonly url: string;
  readonly call: Call;
  readonly items: List;
  /** Of these items in the module's list. */
  readonly indexes: readonly number[];
  /** Those of the loop, as they would arrive from a thread. */
  readonly results: readonly unknown[];
  readonly probe: Probe;
}

interface Pass extends Pick<Probe, 'passMs' | 'copyMs' | 'isAsync' | 'mutatesItems' | 'alteredItem' | 'alteredResult'> {
  /** As they were before the pass. */
  readonly items: List;
  readonly results: readonly unknown[];
}

/** Fewer items cannot be balanced between the threads. They are used only if more would take this share of the budget. */
const MIN_ITEMS_PER_THREAD = 4;
const MAX_PASS_SHARE = 1 / 40;

/** So many items are called twice to find a cache. */
const MAX_CALL_PAIRS = 9;

/** @throws Error with a message for the user, if the function cannot be measured. */
export async function probeModule({ url, exportName: asked, threads, passMs, budgetMs }: ProbeOptions): Promise<Work> {
  beginStep(LOADING);
  const { call, items: all, ...loaded } = await loadModule(url, asked);
  let [mutatesItems, spentMs] = [false, 0];
  const passAt = async (indexes: readonly number[]): Promise<Pass> => {
    const pass = await checkedPass(call, all, indexes);
    mutatesItems ||= pass.mutatesItems;
    spentMs += pass.passMs;
    return pass;
  };
  const passOver = (count: number): Promise<Pass> => passAt(spreadOver(all.length, count));

  const fewest = Math.min(threads, all.length);
  const pairs: CallPair[] = [];
  for (const index of spreadOver(all.length, Math.min(MAX_CALL_PAIRS, all.length))) {
    const pair = await timePair(async () => (await passAt([index])).passMs);
    // The very first call may have set something up.
    const callMs = pairs.push(pair) === 1 && all.length > 1 ? pair.repeatedMs : pair.firstMs;
    if (callMs * fewest > budgetMs)
      throw new Error(
        `One call takes ${duration(1e6 * callMs)}, too long for a budget of ${budgetMs / 1000} s. Raise --budget, or use smaller items.`,
      );
    if (spentMs > passMs && (!isHit(pair) || (pairs.length > 2 && spentMs > MAX_PASS_SHARE * budgetMs))) break;
  }
  const cache = cacheOf(pairs);

  // With a cache, a first pass computes at most what all passes so far have.
  const firstPassMs = (one: Pass): number => (cache ? Math.min(spentMs, cache.firstMs * one.items.length) : one.passMs);
  const isEnough = (one: Pass): boolean => {
    const { length } = one.items;
    const limitMs = length >= MIN_ITEMS_PER_THREAD * threads && !cache ? passMs : MAX_PASS_SHARE * budgetMs;
    return length === all.length || 2 * (firstPassMs(one) + one.copyMs) > limitMs;
  };
  let first = await passOver(fewest);
  while (!isEnough(first)) first = await passOver(Math.min(2 * first.items.length, all.length));

  const indexes = spreadOver(all.length, first.items.length);
  const last = await passAt(indexes);
  const { items, results, ...second } = last;
  const isDeterministic = isDeepStrictEqual(first.results, results);
  const shape = {
    exportName: loaded.exportName,
    isAsync: second.isAsync,
    isNumeric: types.isTypedArray(items) && results.every((result) => typeof result === 'number'),
  };
  // A thread may fail where the loop did not: the cases will report that.
  const freshPass = () => {
    beginStep(UNKNOWN_ITEM);
    return onFreshThread('firstPass', { url, probe: shape, items, variant: { method: 'loop' } });
  };
  const agreeFreshPasses = async () => isDeepStrictEqual((await freshPass()).results, (await freshPass()).results);
  const maxCopies = Math.floor(all.length / items.length);
  const overlaps = second.isAsync && maxCopies > 1 && !cache;
  const probe: Probe = {
    ...loaded,
    ...second,
    ...shape,
    items: all.length,
    measuredItems: items.length,
    passMs: firstPassMs(last),
    isDeterministic,
    dependsOnEarlierCalls: !isDeterministic && (await agreeFreshPasses().catch(() => false)),
    mutatesItems,
    returnsNothing: results.every((result) => result === undefined),
    sharesMemory: sharedRanges(items[0]).length > 0,
    cache,
    overlap: overlaps ? await overlapOf(call, () => (mutatesItems ? structuredClone(items) : items), maxCopies) : null,
    payload: payloadOf(items, results),
  };
  return { url, call, items, indexes, results, probe };
}

/** A pass over the items at `indexes`. Those that the function changes are restored. */
async function checkedPass(call: Call, all: List, indexes: readonly number[]): Promise<Pass> {
  const count = indexes.length;
  const sample = (): List => {
    if (!types.isTypedArray(all)) return indexes.map((index) => all[index]);
    const part = new (Buffer.isBuffer(all) ? Uint8Array : (all.constructor as Uint8ArrayConstructor))(count) as List;
    for (const [at, index] of indexes.entries()) part[at] = all[index];
    return part;
  };
  const items = sample();
  const copyStartMs = nowMs();
  const copies = cloned(items, (at) => `Item ${indexes[at]} cannot be copied to a thread`);
  const itemsMs = nowMs() - copyStartMs;
  const alteredItem = alteredClass(items, copies);

  const results: unknown[] = [];
  let isAsync = false;
  const startMs = nowMs();
  try {
    for (let at = 0; at < count; at++) {
      beginStep(indexes[at]);
      const result = call(items[at], at);
      isAsync ||= isThenable(result);
      results.push(isAsync ? await result : result);
    }
  } catch (error) {
    throw new Error(`The function threw for item ${indexes[results.length]}: ${describe(error)}`);
  }
  const endMs = nowMs();
  beginStep(UNKNOWN_ITEM);
  const received = cloned(results, (at) => `The result for item ${indexes[at]} cannot be copied from a thread`);
  const copyMs = itemsMs + nowMs() - endMs;

  const mutatesItems = !isDeepStrictEqual(
    cloned(items, (at) => `After its call, item ${indexes[at]} cannot be copied`),
    copies,
  );
  if (mutatesItems) for (const [at, index] of indexes.entries()) all[index] = copies[at];
  return {
    items: mutatesItems ? copies : items,
    results: received,
    passMs: endMs - startMs,
    copyMs,
    isAsync,
    mutatesItems,
    alteredItem,
    alteredResult: alteredClass(results, received),
  };
}

const GOLDEN_RATIO = (1 + Math.sqrt(5)) / 2;

/** One index from each of `count` equal parts, at varying offsets so that a periodic list is sampled fairly. */
function spreadOver(length: number, count: number): number[] {
  const start = (part: number): number => Math.floor((part * length) / count);
  return Array.from(
    { length: count },
    (_, part) => start(part) + Math.floor(((part * GOLDEN_RATIO) % 1) * (start(part + 1) - start(part))),
  );
}

function cloned<T extends List>(values: T, complaint: (at: number) => string): T {
  try {
    return structuredClone(values);
  } catch (error) {
    const reason = describe(error).replace(/\s+/g, ' ').slice(-MAX_REASON_LENGTH);
    const at = [...values].findIndex((value) => !isCloneable(value));
    throw new Error(`${complaint(at)}: ${reason} Use only values that structuredClone accepts, or keep the loop.`);
  }
}

/** The error quotes the whole source of a function. */
const MAX_REASON_LENGTH = 120;

function isCloneable(value: unknown): boolean {
  try {
    structuredClone(value);
    return true;
  } catch {
    return false;
  }
}

/** The class of the first object, at any depth, whose copy has another prototype. `Buffer`, which pool() keeps, counts last. */
function alteredClass(value: unknown, copy: unknown, seen: Set<unknown> = new Set()): string | null {
  if (typeof value !== 'object' || value === null || Object(copy) !== copy || seen.has(value)) return null;
  seen.add(value);
  const prototype = Object.getPrototypeOf(value);
  if (prototype !== null && prototype !== Object.getPrototypeOf(copy)) return prototype.constructor?.name || 'a class';
  if (ArrayBuffer.isView(value)) return null;
  // The copy has no getters, and listing only its values is much faster for a long array of numbers.
  if (Object.values(copy as object).every((field) => typeof field !== 'object')) return null;
  const found = ownEntries(value).flatMap(([key, field]) => alteredClass(field, ownValue(copy, key), seen) ?? []);
  return found.find((name) => name !== 'Buffer') ?? found[0] ?? null;
}
