/** A queue of numbers, blocks or records between threads, which can be written and read in place. */

import { threadId } from 'node:worker_threads';
import type { i32 } from '../../contract.ts';
import { allocateWords } from '../memory/blocks.ts';
import { codedError, rangeError, typeError } from '../memory/errors.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { END, type End } from '../queues/drain.ts';
import { CONSUMERS, endpointLayout, PRODUCERS, type QueueOptions, withQueueOptions } from '../queues/endpoints.ts';
import { type Fields, parseFields, type ScalarType } from '../queues/fields.ts';
import { createData } from '../shared.ts';
import { isThenable } from '../thenable.ts';
import type { Exit } from '../threads/threads.ts';
import { type AwaitOptions, requireTimeout, signalOf } from '../waiting/limits.ts';
import type { Attempt } from '../waiting/wait.ts';
import { RingBase, withPushed } from './ring-base.ts';
import type { RingData } from './ring-calls.ts';
import { SlotConsumer, SlotProducer } from './slot-ends.ts';
import { SLOTS } from './slot-kernel.ts';
import type { ArrayType, Slots, TypedArray } from './slots.ts';
import { arrayTypeOf, BlockSlots, ElementSlots } from './slots-arrays.ts';
import { RecordSlots, recordBytes } from './slots-records.ts';

export interface TypedRingOptions<Type = ArrayType | Fields<ScalarType>> extends QueueOptions {
  /** A typed array's class, such as `Float32Array`, or the fields of a record: `{ id: 'u32', x: 'f64' }`. */
  readonly type: Type;
  /** With a typed array: each item is a block of this many elements. Default: each item is one element. */
  readonly blockLength?: number | undefined;
  /**
   * The number of items that fit, rounded up to a power of two and to at least 2. They may take up to 1 GiB.
   * Default: 1024, or as many as fit in 1 MiB.
   */
  readonly capacity?: number | undefined;
  /** How many threads may push. `reserve` needs 1. Default: 1. */
  readonly producers?: number | undefined;
  /** How many threads may pop. `peek` needs 1. Default: 1. */
  readonly consumers?: number | undefined;
}

interface TypedRingData extends RingData {
  readonly type: string | Fields<ScalarType>;
  readonly blockLength: number | undefined;
}

/** The `algorithm` of every typed ring. */
const SLOT_ALGORITHM = 'slots';

const DEFAULT_BYTES = 2 ** 20;
const MAX_BYTES = 2 ** 30;

export function typedRing(options: Partial<TypedRingOptions>): TypedRing<unknown> {
  const { blockLength, producers = 1, consumers = 1 } = options;
  if (blockLength !== undefined && typeof options.type !== 'function')
    throw typeError('A block is a typed array: write ring({ type: Float32Array, blockLength: 128 }), for example.');
  const type = typeof options.type === 'function' ? (options.type as () => void).name : scalarFields(options.type);
  const bytes = typeof type === 'string' ? arrayTypeOf(type).BYTES_PER_ELEMENT : recordBytes(type);
  if (blockLength !== undefined) requireWhole('blockLength', blockLength, 1, MAX_BYTES / 2 / bytes);
  const slotBytes = bytes * (blockLength ?? 1);
  const slotsIn = (totalBytes: number): number => 2 ** Math.max(1, Math.floor(Math.log2(totalBytes / slotBytes)));
  const { capacity: asked = Math.min(1024, slotsIn(DEFAULT_BYTES)) } = options;
  requireWhole('capacity', asked, 1, slotsIn(MAX_BYTES));
  requireWhole('producers', producers, 1, 2 ** 16);
  requireWhole('consumers', consumers, 1, 2 ** 16);
  const capacity = Math.max(2, 2 ** Math.ceil(Math.log2(asked)));
  const data = createData('ring', SLOT_ALGORITHM, {
    ...endpointLayout(producers, consumers),
    create: (spare) => allocateWords(SLOTS + Math.ceil((capacity * slotBytes) / 4), spare),
  });
  return new TypedRing(withQueueOptions({ ...data, capacity, producers, consumers, type, blockLength }, options));
}

function scalarFields(declared: unknown): Fields<ScalarType> {
  const fields = parseFields(declared);
  if (Object.values(fields).includes('string'))
    throw typeError('A ring cannot hold a string field, because its slots have a fixed size. Use channel().');
  return fields as Fields<ScalarType>;
}

function slotsOf({ type, blockLength, words }: TypedRingData): Slots {
  const memory = words.subarray(SLOTS);
  if (typeof type !== 'string') return new RecordSlots(scalarFields(type), memory);
  return blockLength === undefined ? new ElementSlots(type, memory) : new BlockSlots(type, memory, blockLength);
}

export type BatchOf<Item> = Item extends TypedArray ? Item : Item[];

/** What `reserve` and `peek` return: a block, a record, or a run of elements. */
export type Slot<Item, Batch> = Item extends number | bigint ? Batch : Item;

/**
 * A ring with a `type`: `TypedRing<Float32Array>` for blocks, `TypedRing<{ x: number }>` for records, and
 * `TypedRing<number, Float32Array>` for single elements. It delivers items as `Ring` does.
 */
export class TypedRing<Item, Batch = BatchOf<Item>> extends RingBase<Item, Batch> {
  /** The name of the typed array, or the fields of a record. */
  readonly type: string | Fields<ScalarType>;
  /** The number of elements in a block. Undefined if the items are not blocks. */
  readonly blockLength: number | undefined;
  // A closed ring is the better error if the seat is taken too.
  readonly #producer = new SlotProducer(this, this.delay, () => (this.closed ? -1 : this.enter(PRODUCERS)));
  readonly #consumer = new SlotConsumer(this, this.delay, () => this.enter(CONSUMERS));
  readonly #slots: Slots<Item, Batch>;

  constructor(data: TypedRingData) {
    super(data);
    this.type = data.type;
    this.blockLength = data.blockLength;
    this.#slots = slotsOf(data) as Slots<Item, Batch>;
  }

  /** The number of items that are committed and not released. It is approximate while other threads push or pop. */
  get size(): number {
    return this.#consumer.available;
  }

  /**
   * Append a copy of an item without waiting for room. Returns false if the ring is full, or if another thread has been in
   * the middle of its call for 100 ms.
   *
   * @throws TypeError or RangeError if the item does not fit the type, Closed if the ring is closed.
   */
  tryPush(item: Item): boolean {
    return this.pushOne(item, true);
  }

  /**
   * Remove the oldest item without waiting for one, and return a copy. Returns undefined if the ring is empty, or if another
   * thread has been in the middle of its call for 100 ms.
   */
  tryPop(): Item | undefined {
    return this.popOne(true);
  }

  /** Append a copy of an item, blocking while the ring is full. Returns false on a timeout. */
  push(item: Item, timeoutMs?: number): boolean {
    if (timeoutMs !== undefined) requireTimeout(timeoutMs); // the test saves a tenth of the usual call
    return this.pushOne(item, true) || this.blockToPush(item, timeoutMs);
  }

  /** As `tryPop`, but blocks while the ring is empty. Returns undefined on a timeout, or if it is closed and empty. */
  pop(timeoutMs?: number): Item | undefined {
    if (timeoutMs !== undefined) requireTimeout(timeoutMs); // as in push
    return this.popOne(true) ?? this.blockToPop(timeoutMs);
  }

  /**
   * Return the next free slot, to be written in place until `commit`, blocking while the ring is full.
   *
   * @throws Closed if the ring is closed, Error if the last slot is not committed or the ring has several producers.
   */
  reserve(): Slot<Item, Batch>;
  /** As above, but returns undefined on a timeout. */
  reserve(timeoutMs: number | undefined): Slot<Item, Batch> | undefined;
  reserve(timeoutMs?: number): Slot<Item, Batch> | undefined {
    if (timeoutMs !== undefined) requireTimeout(timeoutMs); // as in push
    return this.tryReserve() ?? this.#blockToReserve(timeoutMs);
  }

  /** As `reserve`, but returns undefined at once if the ring is full. */
  tryReserve(): Slot<Item, Batch> | undefined {
    if (this.producers > 1) throw notInPlace('reserve()', 'producer', 'push()');
    if (this.#producer.claimed === 0) this.#requireOpen(0); // else the forgotten commit is the better error
    const slot = this.#view(this.#producer, true);
    if (slot === undefined) this.delay.cutShort();
    return slot;
  }

  /** The async form of `reserve`. This thread's later async calls that push or reserve wait until the slot is committed. */
  async reserveAsync(options?: AwaitOptions): Promise<Slot<Item, Batch>> {
    return this.#awaitSlot(PRODUCERS, this.#tryReserve, options);
  }

  /**
   * Deliver the reserved slot, or the first `count` elements of a reserved run. `commit(0)` cancels the reservation.
   *
   * @throws Closed if the ring was closed meanwhile; the slot is not delivered.
   */
  commit(count: number | undefined = this.#slots.hasRuns ? undefined : 1): void {
    const producer = this.#producer;
    if (count !== producer.claimed || count === 0) requireClaimed(producer.claimed, count, 'commit()', 'reserve()');
    this.#slots.endView(true);
    this.waitersOf(PRODUCERS).resume();
    if (count === 0) producer.endClaim();
    else if (!producer.commit(count)) throw this.rejection();
  }

  /**
   * Return the oldest item's slot, to be read in place until `release`, blocking while the ring is empty. Returns
   * undefined on a timeout, or if the ring is closed and empty.
   *
   * @throws Error if the last slot is not released or the ring has several consumers.
   */
  peek(timeoutMs?: number): Slot<Item, Batch> | undefined {
    if (timeoutMs !== undefined) requireTimeout(timeoutMs); // as in push
    return this.tryPeek() ?? this.#blockToPeek(timeoutMs);
  }

  /** As `peek`, but returns undefined at once if the ring is empty. */
  tryPeek(): Slot<Item, Batch> | undefined {
    if (this.consumers > 1) throw notInPlace('peek()', 'consumer', 'pop() or popMany()');
    return this.#view(this.#consumer, false);
  }

  /** The async form of `peek`. This thread's later async calls that pop or peek wait until the slot is released. */
  async peekAsync(options?: AwaitOptions): Promise<Slot<Item, Batch> | undefined> {
    const peeked = this.#awaitSlot(CONSUMERS, this.#peekOrEnd, options);
    const slot = isThenable(peeked) ? await peeked : peeked;
    return slot === END ? undefined : (slot as Slot<Item, Batch>);
  }

  /** Remove what `peek` has returned, or only the first `count` elements of a run. `release(0)` leaves it in the ring. */
  release(count: number = this.#consumer.claimed): void {
    const consumer = this.#consumer;
    if (count !== consumer.claimed || count === 0) requireClaimed(consumer.claimed, count, 'release()', 'peek()');
    this.#slots.endView(false);
    consumer.release(count);
    this.waitersOf(CONSUMERS).resume();
  }

  /**
   * Reject further items, in all threads. Consumers still receive the items that were accepted.
   *
   * @throws Error if this thread has a slot reserved; the ring then stays open.
   */
  override close(): void {
    this.#producer.requireIdle();
    super.close();
  }

  override leave(thread: number = threadId): void {
    if (thread === threadId) for (const end of [this.#producer, this.#consumer]) end.requireIdle();
    super.leave(thread);
  }

  protected override exit(exit: Exit): void {
    const isLost = exit === 'finished' && this.#producer.claimed > 0;
    super.exit(exit);
    if (isLost)
      throw codedError(
        'ERR_CROSSCORE_INVALID_STATE',
        'A thread has ended with a slot of a ring reserved. Call commit(), or commit(0) to cancel.',
      );
  }

  protected vacateEnd(role: number, seat: i32, isOwn: boolean): void {
    if (isOwn) this.#slots.endView(role === PRODUCERS);
    (role === PRODUCERS ? this.#producer : this.#consumer).vacate(seat, isOwn);
  }

  /** An attempt also fails while another consumer has the lock, although items may be left. */
  protected override takeOrEnd<T>(tryTake: () => T | undefined): T | End | undefined {
    const taken = super.takeOrEnd(tryTake);
    return taken === END && this.size > 0 ? undefined : taken;
  }

  protected pushOne(item: Item, isFirstAttempt = false): boolean {
    const producer = this.#producer;
    if (producer.claim(1, isFirstAttempt) === 0) {
      this.#noteFull(0);
      this.#slots.check(item);
      return false;
    }
    try {
      this.#slots.write(producer.slot, item);
    } catch (error) {
      producer.endClaim();
      throw error;
    }
    if (producer.commit(1)) return true;
    throw this.rejection();
  }

  protected popOne(isFirstAttempt = false): Item | undefined {
    const consumer = this.#consumer;
    if (consumer.claim(1, isFirstAttempt) === 0) return undefined;
    let item: Item;
    try {
      item = this.#slots.read(consumer.slot);
    } catch (error) {
      consumer.endClaim();
      throw error;
    }
    consumer.release(1);
    return item;
  }

  protected pushSome(items: Batch, from: number, isFirstAttempt: boolean): number {
    const producer = this.#producer;
    const slots = this.#slots;
    const count = producer.claim(slots.countOf(items) - from, isFirstAttempt);
    if (count === 0) {
      this.#noteFull(from);
      return 0;
    }
    const first = Math.min(count, producer.untilWrap);
    try {
      slots.writeMany(producer.slot, items, from, first);
      if (first < count) slots.writeMany(0, items, from + first, count - first);
    } catch (error) {
      producer.endClaim();
      throw withPushed(error, from);
    }
    if (producer.commit(count)) return count;
    throw this.rejection(from);
  }

  protected popSome(into: Batch, isFirstAttempt: boolean): number {
    const consumer = this.#consumer;
    const slots = this.#slots;
    const count = consumer.claim(this.requireRoom(into), isFirstAttempt);
    if (count === 0) return 0;
    const first = Math.min(count, consumer.untilWrap);
    try {
      slots.readMany(consumer.slot, into, 0, first);
      if (first < count) slots.readMany(0, into, first, count - first);
    } catch (error) {
      consumer.endClaim();
      throw error;
    }
    consumer.release(count);
    return count;
  }

  protected copyItem(item: Item): Item {
    return this.#slots.copy(item);
  }

  protected copyBatch(items: Batch, from: number): Batch {
    return this.#slots.copyBatch(items, from);
  }

  protected countOf(items: Batch): number {
    return this.#slots.countOf(items);
  }

  protected requireRoom(into: Batch): number {
    const room = this.#slots.countOf(into);
    if (room > 0) return room;
    throw rangeError('Expected an array with room for an item, found an empty one: its length is the batch size.');
  }

  protected newBatch(count: number): Batch {
    return this.#slots.newBatch(count);
  }

  protected firstOf(batch: Batch, count: number): Batch {
    return this.#slots.firstOf(batch, count);
  }

  /** A thread has one slot at each end, so its next async call must wait until the caller is done with this one. */
  #awaitSlot<S>(role: number, trySlot: Attempt<S>, options: AwaitOptions | undefined): S | Promise<S> {
    const waiters = this.waitersOf(role);
    const attempt = (): S | undefined => {
      const slot = trySlot();
      if (slot !== undefined && slot !== END) waiters.pause();
      return slot;
    };
    return waiters.attemptOrWait(attempt, { signal: signalOf(options) });
  }

  #blockToReserve(timeoutMs?: number): Slot<Item, Batch> | undefined {
    return this.waitersOf(PRODUCERS).block(this.#tryReserve, timeoutMs, 'reserve()');
  }

  #blockToPeek(timeoutMs?: number): Slot<Item, Batch> | undefined {
    const slot = this.waitersOf(CONSUMERS).block(this.#peekOrEnd, timeoutMs, 'peek()');
    return slot === END ? undefined : (slot as Slot<Item, Batch>);
  }

  #requireOpen(pushed: number): void {
    if (this.#producer.isClosed) throw this.rejection(pushed);
  }

  /** For a push that has found no room. */
  #noteFull(pushed: number): void {
    this.#requireOpen(pushed);
    this.delay.cutShort();
  }

  #view(end: SlotProducer | SlotConsumer, isProducer: boolean): Slot<Item, Batch> | undefined {
    const count = end.claimInPlace(this.#slots.hasRuns);
    return count === 0 ? undefined : (this.#slots.view(end.slot, count, isProducer) as Slot<Item, Batch>);
  }

  readonly #tryReserve = (): Slot<Item, Batch> | undefined => this.tryReserve();
  readonly #tryPeek = (): Slot<Item, Batch> | undefined => this.tryPeek();
  readonly #peekOrEnd = (): Slot<Item, Batch> | End | undefined => this.takeOrEnd(this.#tryPeek);
}

function notInPlace(call: string, role: string, instead: string): Error {
  return codedError(
    'ERR_CROSSCORE_INVALID_STATE',
    `${call} needs a ring with one ${role}, because others would wait for the slot. Use ${instead}.`,
  );
}

function requireClaimed(
  claimed: number,
  count: number | undefined,
  call: string,
  first: string,
): asserts count is number {
  if (claimed === 0)
    throw codedError(
      'ERR_CROSSCORE_INVALID_STATE',
      `${call} has no slot. Call it once after each successful ${first}.`,
    );
  requireWhole('the count', count as number, 0, claimed, 'pass the number of items that you have written or read');
}
