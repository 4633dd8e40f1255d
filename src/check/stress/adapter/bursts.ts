/**
 * What a thread does with a user's object in one burst of a round. All threads meet after each burst, because a lost
 * wake-up shows only when no later operation makes up for it.
 */

import { pause } from '../../../atomics/pause.ts';
import { isThenable } from '../../../library/thenable.ts';
import type { Random } from '../../../stats/random.ts';
import { type Access, attempt, LOCK, permitsOf, READ, WRITE } from '../../../user-modules/access.ts';
import {
  type AdapterKind,
  guardOf,
  type MethodName,
  type Methods,
  type OpenOptions,
  type Shape,
  wasFull,
  wrongCount,
} from '../../../user-modules/adapter.ts';
import { MOST_THREADS } from '../protocol.ts';
import {
  ADDED,
  episodeAt,
  FINISHED_BURSTS,
  INSIDE,
  MAX_ITEMS,
  NAP,
  operationsAt,
  poppedAt,
  SECTIONS,
  TOKENS,
  WRITES,
} from './control.ts';

export interface Player {
  readonly object: Methods;
  readonly shape: Shape;
  readonly options: OpenOptions;
  /** Of a queue; the other threads are consumers. */
  readonly producers: number;
  readonly control: Int32Array;
  readonly random: Random;
}

/** The message is a sentence about the property that the object has violated. */
export class Violated extends Error {}

/** @param size - the same in all threads. @param burst - counts from 1. */
type Burst = (player: Player, size: number, burst: number) => Promise<void>;

const NAP_MS = 0.05;
const SPINS_BEFORE_NAP = 100;
const MAX_BATCH = 5;
/** Items tell bursts apart, and stay below 2²⁴, which a Float32Array still holds. */
const TAGS = Math.floor(2 ** 23 / (MOST_THREADS * MAX_ITEMS));

/** Varies the timing: mostly no delay, sometimes one in which other threads fall asleep. */
function delay({ random, control }: Player): void {
  const draw = random.below(256);
  if (draw === 0) Atomics.wait(control, NAP, 0, NAP_MS);
  else if (draw < 64) for (let i = 0; i < draw; i++) pause();
}

function backOff({ control }: Player, failures: number): void {
  if (failures % SPINS_BEFORE_NAP === 0) Atomics.wait(control, NAP, 0, NAP_MS);
}

function countOperations({ control, options }: Player, count = 1): void {
  Atomics.add(control, operationsAt(options.thread), count); // [relaxed] the main thread watches it for progress
}

/** One of the methods that the object has. */
function anyOf<Name extends MethodName>({ shape, random }: Player, names: readonly Name[]): Name {
  const present = names.filter((name) => shape.methods.includes(name));
  return present[random.below(present.length)];
}

function enter({ control, options }: Player, { weight, limit, conflict }: Access): void {
  // [relaxed] sums the threads between this add and the sub in `leave`
  if (Atomics.add(control, INSIDE, weight) + weight > limit) throw new Violated(conflict(`thread ${options.thread}`));
  if (weight === limit) control[SECTIONS]++; // plain: the object under test must protect it
}

function leave({ control }: Player, { weight, limit }: Access): void {
  if (weight === limit) Atomics.add(control, WRITES, 1); // [relaxed] the main thread reads it after the round
  Atomics.sub(control, INSIDE, weight); // [relaxed] pairs with the add in `enter`
}

/** Mostly the method that waits. */
function withAttempt(access: Access, method: MethodName): Access[] {
  return [access, access, access, attempt(access, method)];
}

function sections(accessesFor: (permits: number) => Access[]): Burst {
  return async (player, size) => {
    const { object, options, shape, random } = player;
    const accesses = accessesFor(options.permits).filter((one) => shape.methods.includes(one.enter));
    for (let i = 0; i < size; i++) {
      const access = accesses[random.below(accesses.length)];
      const called = Reflect.apply(object[access.enter], object, access.args);
      const result = isThenable(called) ? await called : called;
      if (access.mayFail && !result) continue;
      enter(player, access);
      delay(player);
      leave(player, access);
      const left = Reflect.apply(object[access.leave], object, [...access.args, guardOf(result)]);
      if (isThenable(left)) await left;
      countOperations(player);
      delay(player);
    }
  };
}

/** Thread 0 gives out tokens with as few notifications as suffice, and each other thread waits for its share. */
async function tokens(player: Player, size: number): Promise<void> {
  const { object, control, options } = player;
  const waiters = options.threads - 1;
  const gives = options.thread === 0;
  for (let left = gives ? size * waiters : size; left > 0; delay(player)) {
    const guard = guardOf(await object.lock());
    enter(player, LOCK);
    // plain, here and below: the lock protects TOKENS
    while (!gives && control[TOKENS] === 0) {
      leave(player, LOCK);
      await object.wait(guard);
      enter(player, LOCK);
    }
    const notify = gives ? anyOf(player, ['notifyOne', 'notifyAll']) : undefined;
    const amount = notify === 'notifyAll' ? Math.min(left, waiters) : 1;
    control[TOKENS] += gives ? amount : -amount;
    left -= amount;
    if (notify) await object[notify]();
    leave(player, LOCK);
    await object.unlock(guard);
    countOperations(player);
  }
}

async function episodes(player: Player, size: number): Promise<void> {
  const { object, control, options } = player;
  for (let i = 0; i < size; i++) {
    delay(player);
    const episode = Atomics.add(control, episodeAt(options.thread), 1) + 1; // [release] pairs with the load below
    const waited = object.wait();
    if (isThenable(waited)) await waited;
    for (let other = 0; other < options.threads; other++)
      // [acquire] pairs with the other thread's add
      if (Atomics.load(control, episodeAt(other)) < episode)
        throw new Violated(`Thread ${options.thread} left episode ${episode} before thread ${other} had arrived.`);
    countOperations(player);
  }
}

/** The thread that finishes a burst last reads the counter, while all others wait for the next burst. */
async function additions(player: Player, size: number, burst: number): Promise<void> {
  const { object, control, options } = player;
  for (let i = 0; i < size; i++) {
    const added = object.add(1);
    if (isThenable(added)) await added;
    delay(player);
  }
  countOperations(player, size);
  Atomics.add(control, ADDED, size); // [relaxed] published by the add to FINISHED_BURSTS
  // [acq-rel] pairs with the same add in the other threads
  if (Atomics.add(control, FINISHED_BURSTS, 1) + 1 < burst * options.threads) return;
  const total = Number(await object.read());
  const expected = Atomics.load(control, ADDED); // [relaxed] pairs with the adds above
  if (total !== expected) throw new Violated(`After ${expected} additions of 1, read() returns ${total}.`);
}

function itemOf(burst: number, producer: number, nth: number): number {
  return 1 + producer + MOST_THREADS * (nth + MAX_ITEMS * (burst % TAGS));
}

async function produce(player: Player, size: number, burst: number): Promise<void> {
  const { object, options, producers, random } = player;
  const total = size * (options.threads - producers);
  for (let nth = 0, failures = 0; nth < total; delay(player)) {
    const method = anyOf(player, ['push', 'tryPush', 'pushMany']);
    const length = Math.min(1 + random.below(MAX_BATCH), total - nth);
    const called =
      method === 'pushMany'
        ? object.pushMany(Int32Array.from({ length }, (_, i) => itemOf(burst, options.thread, nth + i)))
        : object[method](itemOf(burst, options.thread, nth));
    const result = isThenable(called) ? await called : called;
    const pushed = method === 'pushMany' ? countOf(method, result, length) : Number(!wasFull(method, result));
    nth += pushed;
    if (pushed === 0) backOff(player, ++failures);
    else countOperations(player, pushed);
  }
  await object.flush?.();
}

async function consume(player: Player, size: number, burst: number): Promise<void> {
  const { object, control, options, producers, random } = player;
  const consumers = options.threads - producers;
  const next = Array<number>(producers).fill(0);
  const take = (item: number): void => {
    const producer = (item - 1) % MOST_THREADS;
    const nth = Math.floor((item - 1) / MOST_THREADS) % MAX_ITEMS;
    const got = `Thread ${options.thread} popped`;
    if (!(producer in next && nth < size * consumers && item === itemOf(burst, producer, nth)))
      throw new Violated(`${got} ${String(item)}, which is not in the queue: it is stale, torn or was never pushed.`);
    // [relaxed] pairs with the same exchange in other consumers
    if (Atomics.exchange(control, poppedAt(producer, nth), burst) === burst)
      throw new Violated(`${got} item ${nth} of producer ${producer}, which had been popped before.`);
    if (consumers === 1 ? nth !== next[producer] : nth < next[producer])
      throw new Violated(`${got} item ${nth} of producer ${producer} out of order: the next one is ${next[producer]}.`);
    next[producer] = nth + 1;
  };
  for (let left = size * producers, failures = 0; left > 0; delay(player)) {
    const method = anyOf(player, ['pop', 'tryPop', 'popMany']);
    const into = new Int32Array(Math.min(1 + random.below(MAX_BATCH), left));
    const called = method === 'popMany' ? object.popMany(into) : object[method]();
    const result = isThenable(called) ? await called : called;
    const single = result === undefined || result === null ? [] : [result as number];
    const items = method === 'popMany' ? into.subarray(0, countOf(method, result, into.length)) : single;
    for (const item of items) take(item);
    left -= items.length;
    if (items.length === 0) backOff(player, ++failures);
    else countOperations(player, items.length);
  }
}

function countOf(method: string, result: unknown, length: number): number {
  const complaint = wrongCount(method, result, length);
  if (complaint) throw new Violated(complaint);
  return result as number;
}

export const BURSTS: Readonly<Record<AdapterKind, Burst>> = {
  lock: sections(() => withAttempt(LOCK, 'tryLock')),
  semaphore: sections((permits) => [
    ...withAttempt(permitsOf(1, permits), 'tryAcquire'),
    ...[Math.min(2, permits), permits].map((count) => permitsOf(count, permits)),
  ]),
  rwlock: sections(() => [...withAttempt(READ, 'tryReadLock'), ...withAttempt(WRITE, 'tryWriteLock')]),
  condition: tokens,
  barrier: episodes,
  counter: additions,
  queue: (player, size, burst) => (player.options.role === 'producer' ? produce : consume)(player, size, burst),
};
