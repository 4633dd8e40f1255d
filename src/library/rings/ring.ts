/** A queue of 32-bit integers between threads, and the function that creates all rings. */

import { createRing } from '../../arena.ts';
import type { i32, RingSpec, Words } from '../../contract.ts';
import { DEFAULT_ALGORITHMS } from '../defaults.ts';
import { rangeError, typeError } from '../memory/errors.ts';
import { quoted, typeName } from '../memory/quoted.ts';
import { requireWhole } from '../memory/whole-number.ts';
import { requireOptions } from '../options.ts';
import {
  CONSUMERS,
  endpointLayout,
  PRODUCERS,
  QUEUE_OPTIONS,
  type QueueOptions,
  withQueueOptions,
} from '../queues/endpoints.ts';
import type { Fields, RecordOf, ScalarType } from '../queues/fields.ts';
import { REJECTED } from '../queues/in-flight.ts';
import { createData } from '../shared.ts';
import { requireTimeout } from '../waiting/limits.ts';
import { RingBase } from './ring-base.ts';
import { type RingData, ringOf, stageWords } from './ring-calls.ts';
import { Consumer, Producer } from './ring-ends.ts';
import type { ArrayType } from './slots.ts';
import { type TypedRing, type TypedRingOptions, typedRing } from './typed-ring.ts';

export interface RingOptions extends QueueOptions {
  /**
   * The number of items that fit, rounded up to a power of two and to at least 2. The limit is 2²⁸, or 2¹⁵ for
   * `ms-queue`. Default: 1024.
   */
  readonly capacity?: number | undefined;
  /** How many threads may push. Default: 1. */
  readonly producers?: number | undefined;
  /** How many threads may pop. Default: 1. */
  readonly consumers?: number | undefined;
  /**
   * A name from the catalogue, or an imported algorithm (your own runs in JavaScript). Default: `spsc-cached`, or
   * `mpmc-vyukov` with several producers or consumers.
   */
  readonly algorithm?: string | RingSpec | undefined;
}

type NoBlocks = Partial<Record<'blockLength', undefined>>;

/**
 * Create a ring of blocks: typed arrays of one length.
 *
 * @example
 * const audio = ring({ type: Float32Array, blockLength: 128 });
 * audio.push(new Float32Array(128).fill(0.5));
 */
export function ring<T extends ArrayType>(
  options: TypedRingOptions<T> & Record<'blockLength', number>,
): TypedRing<T['prototype']>;
/**
 * Create a ring of the elements of a typed array.
 *
 * @example
 * const samples = ring({ type: Float32Array });
 * samples.pushMany(Float32Array.of(0.5, 0.25));
 */
export function ring<T extends ArrayType>(
  options: TypedRingOptions<T> & NoBlocks,
): TypedRing<T['prototype'][number], T['prototype']>;
/**
 * Create a ring of records with declared fields.
 *
 * @example
 * const points = ring({ type: { id: 'u32', x: 'f64', y: 'f64' } });
 * points.push({ id: 1, x: 0.5, y: 2 });
 */
export function ring<const F extends Fields<ScalarType>>(
  options: TypedRingOptions<F> & NoBlocks,
): TypedRing<RecordOf<F>>;
/**
 * Create a ring buffer: a bounded FIFO queue. Its items are 32-bit integers, unless the option `type` declares others.
 *
 * @remarks Post it to workers, which call `open` to get their own handle.
 * @example
 * const jobs = ring({ capacity: 256 });
 * new Worker(url, { workerData: jobs });
 * jobs.push(42); // and in the worker: open(workerData).pop()
 */
export function ring(options?: RingOptions): Ring;
export function ring(options: RingOptions & Partial<TypedRingOptions> = {}): object {
  requireOptions(
    'ring',
    options,
    'capacity',
    'producers',
    'consumers',
    'algorithm',
    'type',
    'blockLength',
    ...QUEUE_OPTIONS,
  );
  if (options.type !== undefined || options.blockLength !== undefined) {
    if (options.algorithm !== undefined)
      throw typeError('A ring with a type has one algorithm only. Omit either the algorithm or the type.');
    return typedRing(options);
  }
  const { capacity = 1024, producers = 1, consumers = 1 } = options;
  const asked = options.algorithm ?? DEFAULT_ALGORITHMS[producers === 1 && consumers === 1 ? 'ring' : 'sharedRing'];
  const { spec } = ringOf(asked);
  for (const [name, value, most] of [
    ['capacity', capacity, 2 ** 28],
    ['producers', producers, 2 ** 16],
    ['consumers', consumers, 2 ** 16],
  ] as const) {
    requireWhole(name, value, 1, most);
    if (name !== 'capacity' && value > 1 && spec[name] === 1)
      throw rangeError(
        `${spec.name} does not support ${value} ${name}, only one. Omit the algorithm to get one that does.`,
      );
  }
  const slots = Math.max(2, 2 ** Math.ceil(Math.log2(capacity)));
  const data = createData('ring', spec.name, {
    ...endpointLayout(producers, consumers),
    create: (spare) => createRing(spec, slots, consumers, spare + (producers + consumers) * stageWords(slots)),
  });
  return new Ring(withQueueOptions({ ...data, capacity: slots, producers, consumers }, options), asked);
}

/**
 * Every item that a push has accepted is delivered exactly once, in the order of its producer; a rejected one never is.
 * Threads at the same end are not served in any order.
 */
export class Ring extends RingBase<number, Words> {
  readonly #producer = new Producer(this.chosen, this, this.delay, () => this.enter(PRODUCERS));
  readonly #consumer = new Consumer(this.chosen, this, this.delay, () => this.enter(CONSUMERS));

  constructor(data: RingData, algorithm: string | RingSpec = data.algorithm) {
    super(data, ringOf(algorithm));
  }

  /** The number of items in the ring. It is approximate while other threads push or pop. */
  get size(): number {
    return this.unlessSealed(this.chosen.spec.size(this.words));
  }

  /**
   * Append an item without waiting. Returns false if the ring is full. With several producers or consumers, it can also
   * fail while another thread is in the middle of its call.
   *
   * @throws Closed if the ring is closed.
   */
  tryPush(item: number): boolean {
    if (item !== (item | 0)) refuse(item);
    const pushed = this.#producer.push(item);
    if (pushed > 0) return true;
    if (pushed === REJECTED) throw this.rejection();
    return false;
  }

  /**
   * Remove the oldest item without waiting. Returns undefined if the ring is empty. With several producers or consumers, it
   * can also fail while another thread is in the middle of its call.
   */
  tryPop(): number | undefined {
    return this.#consumer.pop();
  }

  /** Append an item, blocking while the ring is full. Returns false on a timeout. */
  push(item: number, timeoutMs?: number): boolean {
    requireTimeout(timeoutMs);
    return this.tryPush(item) || this.blockToPush(item, timeoutMs);
  }

  /**
   * Remove the oldest item, blocking while the ring is empty. Returns undefined on a timeout, or if the ring is closed
   * and empty.
   */
  pop(timeoutMs?: number): number | undefined {
    requireTimeout(timeoutMs);
    return this.tryPop() ?? this.blockToPop(timeoutMs);
  }

  /**
   * Publish the items that this thread has pushed and the slots that it has freed. Only `spsc-batched` and
   * `spsc-adaptive` withhold any.
   *
   * Call it before the thread computes for long or calls `Atomics.wait`. It is automatic before the thread waits at an
   * object of this package, sends through a channel, calls `release`, `countDown`, `notifyAll` or `close`, returns to
   * its event loop or ends.
   */
  flush(): void {
    this.#producer.flush();
    this.#consumer.flush();
  }

  protected vacateEnd(role: number, seat: i32, isOwn: boolean): void {
    const end = role === PRODUCERS ? this.#producer : this.#consumer;
    if (end.isTorn(seat)) this.break(); // first: once the mark is cleared, a consumer may see the end
    end.vacate(seat, isOwn);
  }

  protected pushOne(item: number): boolean {
    return this.tryPush(item);
  }

  protected popOne(): number | undefined {
    return this.tryPop();
  }

  protected pushSome(items: Words, from: number): number {
    const pushed = this.#producer.pushMany(items, from);
    if (pushed === REJECTED) throw this.rejection(from);
    return pushed;
  }

  protected popSome(into: Words): number {
    return this.#consumer.popMany(into);
  }

  protected copyItem(item: number): number {
    return item;
  }

  protected copyBatch(items: Words): Words {
    return new Int32Array(items);
  }

  protected countOf(items: Words): number {
    if (isInt32Array(items)) return items.length;
    throw typeError(
      'Expected an Int32Array: pass Int32Array.from(items), or give the ring a type, as in ring({ type: Float32Array }).',
    );
  }

  protected requireRoom(into: Words): number {
    if (isInt32Array(into) && into.length > 0) return into.length;
    throw typeError('Expected an Int32Array with room for an item: pass new Int32Array(64).');
  }

  protected newBatch(count: number): Words {
    return new Int32Array(count);
  }

  protected firstOf(batch: Words, count: number): Words {
    return batch.slice(0, count);
  }
}

function refuse(item: unknown): never {
  throw typeError(
    `Expected a 32-bit integer, found ${quoted(item)}: push one, give the ring a type, as in ring({ type: Float64Array }), or use channel().`,
  );
}

/** Of any realm. */
function isInt32Array(value: unknown): value is Int32Array {
  return value instanceof Int32Array || typeName(value) === 'Int32Array';
}
