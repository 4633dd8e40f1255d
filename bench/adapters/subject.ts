/**
 * The object of an adapter (docs/guide/own-code.md) as a subject of the scenarios of its kind. Each
 * function is one call of a method, as in bench/objects. src/lab/user-labs has the descriptor.
 */

import { relax, STAY_AWAY } from '../../src/atomics/backoff.ts';
import type { i32, Peer, Words } from '../../src/contract.ts';
import { guardOf, type MethodName, type Methods, wasFull } from '../../src/user-modules/adapter.ts';
import { type Connection, openConnection } from '../../src/user-modules/connection.ts';
import { viewOf } from '../objects/_view.ts';
import { Attached } from '../ring/_attached.ts';
import { toNative } from './thenables.ts';

type PolledQueue = Pick<Methods, 'tryPush' | 'tryPop'>;

/** Scenarios send -1 and 0, which a queue may reserve. */
export const ITEM_OFFSET = 2;

/** This thread's object. A semaphore has the methods of a lock. */
export const objects = new Attached<Methods>();
/** A queue as the loops that poll call it. */
const polledQueues = new Attached<PolledQueue>();
let guard: unknown;
let pushMethod: 'push' | 'tryPush';
let popMethod: 'pop' | 'tryPop';

export function lock(words: Words, self: i32): i32 {
  guard = objects.last.lock();
  return 0;
}

export function unlock(words: Words, self: i32): boolean {
  objects.last.unlock(guardOf(guard));
  return true;
}

export function readLock(words: Words, self: i32): i32 {
  guard = objects.last.readLock();
  return 0;
}

export function readUnlock(words: Words, self: i32): void {
  objects.last.readUnlock(guardOf(guard));
}

export function writeLock(words: Words, self: i32): i32 {
  guard = objects.last.writeLock();
  return 0;
}

export function writeUnlock(words: Words, self: i32): void {
  objects.last.writeUnlock(guardOf(guard));
}

export function add(words: Words, self: i32, amount: i32): i32 {
  objects.last.add(amount);
  return 0;
}

/** The count may be a BigInt. */
export function read(words: Words): i32 {
  return Number(objects.last.read()) | 0;
}

export function arriveAndWait(words: Words, self: i32): void {
  objects.last.wait();
}

export function tryPush(words: Words, self: i32, value: i32): boolean {
  return Boolean(polledQueues.of(words).tryPush((value + ITEM_OFFSET) | 0));
}

export function tryPop(words: Words, self: i32, into: Words, at: i32): boolean {
  const item = polledQueues.of(words).tryPop();
  if (item === undefined || item === null) return false;
  into[at] = (item as i32) - ITEM_OFFSET; // plain: the caller's words
  return true;
}

/** One call of the method that may wait, or else of the one that tries. The result may be a promise. */
export function pushOnce(value: i32): unknown {
  return objects.last[pushMethod](value + ITEM_OFFSET);
}

export function popOnce(): unknown {
  return objects.last[popMethod]();
}

/** As `pushOnce`, for a loop with two queues. */
export function pushTo(words: Words, value: i32): unknown {
  return objects.of(words)[pushMethod](value + ITEM_OFFSET);
}

export function popFrom(words: Words): unknown {
  return objects.of(words)[popMethod]();
}

export function isRefused(result: unknown): boolean {
  return wasFull(pushMethod, result);
}

/** The subject's own words stay 0, so a thread can nap on them. */
export function blockingPush(words: Words, self: i32, value: i32): void {
  for (let paused = 0; isRefused(pushTo(words, value)); ) paused = relax(words, 0, paused, STAY_AWAY);
}

export function blockingPop(words: Words, self: i32): i32 {
  for (let paused = 0; ; paused = relax(words, 0, paused, STAY_AWAY)) {
    const item = popFrom(words);
    if (item !== undefined && item !== null) return (item as i32) - ITEM_OFFSET;
  }
}

export function pushMany(words: Words, self: i32, from: Words, at: i32, count: i32): i32 {
  return objects.last.pushMany(viewOf(from, at, count)) as i32;
}

export function popMany(words: Words, self: i32, into: Words, at: i32, count: i32): i32 {
  return objects.last.popMany(viewOf(into, at, count)) as i32;
}

export function flush(words: Words, self: i32): void {
  objects.of(words).flush?.();
}

const RELEASES: readonly MethodName[] = ['unlock', 'release', 'readUnlock', 'writeUnlock'];

/** The loops for async locks await every acquisition, but a release only if it returns a native promise. */
function withNativeReleases(object: Methods): Methods {
  return {
    lock: () => object.lock(),
    unlock: (guard) => toNative(object.unlock(guard)),
    readLock: () => object.readLock(),
    readUnlock: (guard) => toNative(object.readUnlock(guard)),
    writeLock: () => object.writeLock(),
    writeUnlock: (guard) => toNative(object.writeUnlock(guard)),
  } satisfies Partial<Methods> as Methods;
}

/** If a queue lacks a synchronous `tryPush`, the method that may wait takes its place. */
function asPolled(queue: Methods, asyncMethods: readonly MethodName[]): PolledQueue {
  if (typeof queue.tryPush === 'function' && !asyncMethods.includes('tryPush')) return queue;
  return { tryPush: (item) => !wasFull('push', queue.push(item)), tryPop: () => queue.tryPop() };
}

async function attach(words: Words, connection: unknown): Promise<void> {
  const { kind, opened } = await openConnection(connection as Connection);
  const asLock = { lock: () => opened.acquire(), unlock: (permit: unknown) => opened.release(permit) };
  const object = kind === 'semaphore' ? (asLock as Methods) : opened;
  const { asyncMethods = [] } = connection as Connection;
  const hasAsyncRelease = asyncMethods.some((name) => RELEASES.includes(name));
  objects.add(words, hasAsyncRelease ? withNativeReleases(object) : object);
  if (kind === 'queue') polledQueues.add(words, asPolled(opened, asyncMethods));
  pushMethod = typeof opened.push === 'function' ? 'push' : 'tryPush';
  popMethod = typeof opened.pop === 'function' ? 'pop' : 'tryPop';
}

/** What a measured thread needs of the descriptor. */
export default { init(): void {}, peer: { attach } satisfies Partial<Peer> };
