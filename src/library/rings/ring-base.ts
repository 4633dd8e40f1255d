/** What all rings have in common: the calls that wait, built on those that do not. */

import type { i32, RingSpec } from '../../contract.ts';
import type { Algorithm } from '../algorithm.ts';
import { READY, ROOM } from '../control.ts';
import { typeError } from '../memory/errors.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { drain, END, type End } from '../queues/drain.ts';
import { Endpoints, PRODUCERS } from '../queues/endpoints.ts';
import { isPair } from '../queues/seal.ts';
import type { Source } from '../queues/selection.ts';
import { isThenable } from '../thenable.ts';
import { nowMs } from '../threads/host.ts';
import { type AwaitOptions, progressOf, requireTimeout, signalOf } from '../waiting/limits.ts';
import { type ItemWriter, putItem } from '../waiting/put-item.ts';
import { type PutAttempt, Waiters } from '../waiting/waiters.ts';
import type { RingData } from './ring-calls.ts';

export interface PushManyOptions extends AwaitOptions {
  /** Called with the number of items pushed so far. These are delivered even if the call is then aborted. */
  readonly onProgress?: ((pushed: number, total: number) => void) | undefined;
}

/** A call of `pushMany`, and how far it is. */
interface Progress<Batch> {
  items: Batch;
  readonly total: number;
  pushed: number;
}

/** An `Item` is what `push` takes, a `Batch` what `pushMany` takes. */
export abstract class RingBase<Item, Batch> extends Endpoints<RingSpec> implements Iterable<Item>, AsyncIterable<Item> {
  /** The number of items that fit, after rounding. */
  readonly capacity: number;
  /** How many threads may push. */
  readonly producers: number;
  /** How many threads may pop. */
  readonly consumers: number;
  readonly #isBroadcast = this.chosen?.spec.delivery === 'all';
  readonly #pushes = new Waiters(this, ROOM, {
    mayOthersProceed: () => this.producers > 1 && (this.size < this.capacity || this.closed),
    hasHeadroom: () => this.capacity - this.size >= this.capacity / 8,
    capacity: () => this.#pacedCapacity(),
  });
  readonly #pops = new Waiters(this, READY, {
    pollsLong: 'for-answers',
    backoff: this.delay,
    capacity: () => this.#pacedCapacity(),
    // The consumers of a broadcast ring each wait for their own item.
    ...(!this.#isBroadcast && {
      backlog: () => this.size,
      mayOthersProceed: () => this.consumers > 1 && (this.size > 0 || this.closed),
    }),
  });

  protected constructor(data: RingData, algorithm?: Algorithm<RingSpec>) {
    super(data, algorithm);
    this.capacity = data.capacity;
    this.producers = data.producers;
    this.consumers = data.consumers;
  }

  abstract override get size(): number;
  abstract tryPush(item: Item): boolean;
  abstract tryPop(): Item | undefined;
  // Each kind of ring has its own: shared ones take half as long again in a program that uses both kinds.
  abstract push(item: Item, timeoutMs?: number): boolean;
  abstract pop(timeoutMs?: number): Item | undefined;

  /**
   * Append all of `items`, blocking while the ring is full. Returns the number pushed, which is smaller on a timeout.
   *
   * @throws Closed if the ring is closed; its `pushed` says how many of the items were accepted before.
   */
  pushMany(items: Readonly<Batch>, timeoutMs?: number): number {
    requireTimeout(timeoutMs);
    const total = this.countOf(items);
    const pushed = this.pushSome(items, 0, true);
    return pushed === total ? pushed : this.#blockToPushMany({ items, total, pushed }, timeoutMs);
  }

  /**
   * Move the oldest items to `into`, blocking while the ring is empty. Returns their number: 0 on a timeout, or if the
   * ring is closed and empty.
   */
  popMany(into: Batch, timeoutMs?: number): number {
    requireTimeout(timeoutMs);
    this.requireRoom(into);
    return this.popSome(into, true) || this.#blockToPopMany(into, timeoutMs);
  }

  /** The async form of `push`. */
  pushAsync(item: Item, options?: AwaitOptions): Promise<void> {
    try {
      const signal = signalOf(options);
      const mayCallBack = typeof item === 'object'; // A record can have getters.
      if (!mayCallBack && this.#pushes.mayAttemptNow() && this.pushOne(item)) return Promise.resolve();
      return putItem(this.#pushes, this.#writer, item, signal);
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** The async form of `pop`. */
  async popAsync(options?: AwaitOptions): Promise<Item | undefined> {
    const taken = this.#pops.attemptOrWait(this.#popOrEnd, { signal: signalOf(options) });
    const item = isThenable(taken) ? await taken : taken;
    return item === END ? undefined : item;
  }

  /** The async form of `pushMany`. */
  pushManyAsync(items: Readonly<Batch>, options?: PushManyOptions): Promise<void> {
    try {
      const signal = signalOf(options, 'onProgress');
      const onProgress = progressOf(options);
      const batch = { items, total: this.countOf(items), pushed: 0 };
      const hasMore = (): boolean => batch.pushed < batch.total;
      let failure: { readonly error: unknown } | undefined;
      const attempt: PutAttempt = (isAtCall) => {
        if (failure) throw withPushed(failure.error, batch.pushed);
        const before = batch.pushed;
        const isPartDone = this.#pushPart(batch, isAtCall);
        if (batch.pushed > before) onProgress(batch.pushed, batch.total);
        return isAtCall && hasMore() ? undefined : isPartDone; // further parts let the event loop take its turns
      };
      const settled = this.#pushes.put(attempt, { signal, batchLength: batch.total }, hasMore);
      try {
        // The caller may modify its batch while the rest waits.
        if (hasMore()) batch.items = this.copyBatch(items, batch.pushed);
      } catch (error) {
        failure = { error }; // as in putItem
      }
      return settled;
    } catch (error) {
      return Promise.reject(error);
    }
  }

  /** The async form of `popMany`. */
  async popManyAsync(into: Batch, options?: AwaitOptions): Promise<number> {
    const batchLength = this.requireRoom(into);
    const taken = this.#pops.attemptOrWait(() => this.#popManyOrEnd(into), { signal: signalOf(options), batchLength });
    const popped = isThenable(taken) ? await taken : taken;
    return popped === END ? 0 : popped;
  }

  /**
   * Iterate over batches of all available items, at most `most` each (default: the capacity), until the ring is closed
   * and empty. This is several times as fast as popping single items.
   *
   * @example
   * for await (const batch of numbers.batches()) for (const number of batch) sum += number;
   */
  batches(most: number = this.capacity, options?: AwaitOptions): AsyncGenerator<Batch, void, void> {
    const prepare = () => {
      requireWhole('the batch size', most, 1, 2 ** 28);
      const into = this.newBatch(Math.min(most, this.capacity));
      return () => {
        const popped = this.#popManyOrEnd(into);
        return typeof popped === 'number' ? this.firstOf(into, popped) : popped;
      };
    };
    return drain(this.#pops, prepare, options, most);
  }

  /** The ring's async iterator, with a signal that ends the loop by throwing its reason. */
  values(options?: AwaitOptions): AsyncGenerator<Item, undefined, void> {
    return drain(this.#pops, () => this.#popOrEnd, options);
  }

  /** `for … of` pops until the ring is closed and empty, blocking while it is empty. */
  *[Symbol.iterator](): Generator<Item, void, void> {
    for (let item = this.pop(); item !== undefined; item = this.pop()) yield item;
  }

  /**
   * `for await` pops until the ring is closed and empty. It yields to the event loop while the ring is empty, and at
   * least every half millisecond.
   */
  [Symbol.asyncIterator](): AsyncIterator<Item, undefined> {
    return this.values();
  }

  // The attempts of calls that wait. Unlike the first one, they must not wait for another thread at the same end.
  protected abstract pushOne(item: Item, isFirstAttempt?: boolean): boolean;
  protected abstract popOne(): Item | undefined;
  /** Pushes as many items from number `from` on as fit, and returns their number. */
  protected abstract pushSome(items: Batch, from: number, isFirstAttempt: boolean): number;
  protected abstract popSome(into: Batch, isFirstAttempt: boolean): number;

  /** See `ItemWriter`. */
  protected abstract copyItem(item: Item): Item;
  /** See `Slots.copyBatch`. */
  protected abstract copyBatch(items: Batch, from: number): Batch;
  /** The number of items in a batch. Throws if it is no batch for this ring. */
  protected abstract countOf(items: Batch): number;
  /** As `countOf`, but it also throws if there is no room for an item. */
  protected abstract requireRoom(into: Batch): number;
  protected abstract newBatch(count: number): Batch;
  /** A copy of the first items. */
  protected abstract firstOf(batch: Batch, count: number): Batch;

  protected source(): Source<Item> {
    return { waiters: this.#pops, take: this.#popOrEnd };
  }

  /** The size of a broadcast ring is that of its slowest consumer, and no consumer's attempt can fail because of another. */
  protected override mayHideItems(): boolean {
    return !this.#isBroadcast && super.mayHideItems();
  }

  protected waitersOf(role: number): Waiters {
    return role === PRODUCERS ? this.#pushes : this.#pops;
  }

  /** Takes a seat as a producer or a consumer. */
  protected enter(role: number): i32 {
    const [call, option] = role === PRODUCERS ? (['push', 'producers'] as const) : (['pop', 'consumers'] as const);
    return this.seat(
      role,
      (taken) =>
        `Only ${this[option]} may ${call}, and thread ${taken.join(', ')} already does: make the ring with ring({ ${option}: ${this[option] + 1} }), or call leave() there first.`,
      this.#isBroadcast,
    );
  }

  // What push and pop seldom do is apart, so that they are small enough to be inlined.
  protected blockToPush(item: Item, timeoutMs?: number): boolean {
    return this.#pushes.block(() => this.pushOne(item) || undefined, timeoutMs, 'push()') ?? false;
  }

  protected blockToPop(timeoutMs?: number): Item | undefined {
    const item = this.#pops.block(this.#popOrEnd, timeoutMs, 'pop()');
    return item === END ? undefined : item;
  }

  /** At a shared end, a batch takes time for each item, and shorter pauses only add contention. */
  #pacedCapacity(): number {
    return isPair(this.producers, this.consumers) ? this.capacity : Number.POSITIVE_INFINITY;
  }

  #blockToPushMany(batch: Progress<Batch>, timeoutMs?: number): number {
    const attempt = (): true | undefined => this.#pushPart(batch);
    const startMs = timeoutMs ? nowMs() : 0;
    let leftMs = timeoutMs;
    try {
      while (batch.pushed < batch.total && this.#pushes.block(attempt, leftMs, 'push()', batch.total)) {
        // A part that fits at once must not count as a successful poll.
        while (batch.pushed < batch.total && attempt());
        if (timeoutMs) leftMs = Math.max(0, timeoutMs - (nowMs() - startMs));
      }
    } catch (error) {
      throw withPushed(error, batch.pushed);
    }
    return batch.pushed;
  }

  #blockToPopMany(into: Batch, timeoutMs?: number): number {
    const popped = this.#pops.block(() => this.#popManyOrEnd(into), timeoutMs, 'pop()', this.countOf(into));
    return typeof popped === 'number' ? popped : 0;
  }

  readonly #writer: ItemWriter<Item> = {
    tryPut: this.pushOne.bind(this),
    copy: this.copyItem.bind(this),
  };
  readonly #popOrEnd = (): Item | End | undefined => this.takeOrEnd(this.#popOne);
  readonly #popOne = (): Item | undefined => this.popOne();

  #popManyOrEnd(into: Batch): number | End | undefined {
    return this.takeOrEnd(() => this.popSome(into, false) || undefined);
  }

  /**
   * Pushes as much of the rest as fits, and returns true if that completes a part of `capacity` items, or the batch. Each part
   * has a wait of its own. Otherwise the poll of a long batch would run out, and count as failed, while its items are moving.
   */
  #pushPart(batch: Progress<Batch>, isFirstAttempt = false): true | undefined {
    if (this.countOf(batch.items) !== batch.total)
      throw typeError('The batch was resized or transferred while it was pushed. Leave it until the call settles.');
    const partEnd = batch.pushed - (batch.pushed % this.capacity) + this.capacity;
    batch.pushed += this.pushSome(batch.items, batch.pushed, isFirstAttempt);
    return batch.pushed >= Math.min(partEnd, batch.total) || undefined;
  }
}

/** Notes on an error how many items of its batch were accepted. A getter of a record can throw any value. */
export function withPushed(error: unknown, pushed: number): unknown {
  Reflect.set(Object(error), 'pushed', pushed);
  return error;
}
