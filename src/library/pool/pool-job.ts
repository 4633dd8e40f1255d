/** One `map` of a pool: which items are still to be sent, and the results so far. */
import { AsyncResource } from 'node:async_hooks';
import type { i32, Words } from '../../contract.ts';
import { allocateWords } from '../memory/blocks.ts';
import type { ErrorCode } from '../memory/errors.ts';
import { unpack } from '../values/notes.ts';
import { onAbort } from '../waiting/on-abort.ts';
import { classOf, fromPortable, isShared, type NumericArray, type PortableArray, toPortable } from './pool-arrays.ts';
import { failure, uncloneableItem } from './pool-errors.ts';
import type { Items } from './pool-items.ts';
import {
  CHUNK,
  type Chunk,
  FAILED,
  type Failure,
  type Results,
  type Target,
  type Task,
  unsharedBuffersOf,
} from './pool-messages.ts';
import { Posted, Unpacked } from './pool-values.ts';

/** A chunk's length, by the time that the last items took. The shortest takes longer than a message. */
const [SHORTEST_MS, LONGEST_MS] = [0.5, 5];
/** Between the two, a chunk is this part of a thread's share of what is left, as later items may take longer. */
const PARTS = 4;

/** A subclass, such as a matrix, may give `set` another meaning. */
const copyInto: (elements: NumericArray, offset: number) => void = Int8Array.prototype.set as never;

export interface MapOptions {
  /**
   * How many items are sent to a thread at once. Default: as many as take a few milliseconds, and fewer towards the
   * end.
   */
  readonly chunk?: number | undefined;
  /** Rejects the map at once with the signal's reason. No further item starts; running items are not interrupted. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Called whenever results have arrived, with the number of finished items and of all items, in the AsyncLocalStorage
   * context of the `map` call. If it throws, the map is rejected with that error.
   */
  readonly onProgress?: ((done: number, total: number) => void) | undefined;
}

export interface MapIntoOptions<T> extends MapOptions {
  /**
   * A typed array with one element for each item. It receives the results, converted as by an assignment, and is returned.
   * It may be the items themselves. Once the map has settled, nothing more is written to it.
   */
  readonly into: T;
}

/** Items from `first` up to `end`. */
class Range implements Task {
  readonly kind = CHUNK;
  readonly isMovable = true;
  readonly target: Target;
  readonly job: Job;
  readonly first: number;
  readonly end: number;

  constructor(job: Job, first: number, end: number) {
    this.target = job.target;
    this.job = job;
    this.first = first;
    this.end = end;
  }

  get isOver(): boolean {
    return this.job.isOver;
  }

  get series(): number | undefined {
    return this.job.series;
  }

  parcel(): Posted {
    const { job, first, end } = this;
    const { list, output, scratch, walk } = job.items;
    const moved = Array.isArray(list) || isShared(list) ? undefined : list.slice(first, end);
    const chunk: Chunk = {
      stop: job.stop,
      first,
      items: Array.isArray(list) ? list.slice(first, end) : toPortable(moved ?? list.subarray(first, end)),
      into: output ? toPortable(output.subarray(first, end)) : job.into && this.#createOutput(job.into, moved),
      newBytes: scratch?.isNew ? Math.ceil((scratch.buffer.byteLength * (end - first)) / list.length) : 0,
    };
    const transfer = unsharedBuffersOf(chunk);
    return walk ? new Unpacked(walk, chunk, transfer) : new Posted(chunk, transfer);
  }

  /** If the moved items have elements of the same size, each result overwrites its own item. */
  #createOutput(into: NumericArray, moved: NumericArray | undefined): PortableArray {
    const Output = classOf(into);
    const length = this.end - this.first;
    const isSameSize = moved?.byteLength === length * Output.BYTES_PER_ELEMENT;
    return toPortable(isSameSize ? new Output(moved.buffer, 0, length) : new Output(length));
  }

  receive(header: i32, reply: unknown): void {
    if (this.isOver) return;
    try {
      if (header === FAILED)
        this.fail('ERR_CROSSCORE_TASK_FAILED', unpack((reply as Failure).cause), (reply as Failure).what ?? this.#name);
      // A shorter reply was stopped by a failure in another thread, whose reply or exit will reject the map.
      else if ((reply as Results).count === this.end - this.first) this.job.store(this.first, reply as Results);
    } catch (error) {
      this.reject(error);
    }
  }

  failToSend(cause: unknown): void {
    const items = this.job.items.list;
    const error = Array.isArray(items) ? uncloneableItem(items.slice(this.first, this.end), this.first) : undefined;
    this.reject(error ?? failure('ERR_CROSSCORE_TASK_FAILED', this.#name, cause));
  }

  /** Rejects the map with an error that says what has failed: `item 17`, a module, or one of a range of items. */
  fail(code: ErrorCode, cause: unknown, what = this.target.module): void {
    this.reject(failure(code, what, cause));
  }

  reject(reason: unknown): void {
    this.job.reject(reason);
  }

  get #name(): string {
    return this.end - this.first === 1 ? `item ${this.first}` : `one of items ${this.first} to ${this.end - 1}`;
  }
}

let seriesCount = 0;

export class Job {
  readonly target: Target;
  readonly items: Items;
  readonly into: NumericArray | undefined;
  readonly results: Promise<unknown>;
  /** See `Task`. */
  readonly series: number | undefined;
  /** One word, which threads check before each item; 1: stop. */
  readonly stop: Words = allocateWords(1);
  /** Whether the promise is settled. */
  isOver = false;
  readonly #total: number;
  readonly #found: unknown[];
  readonly #options: MapOptions;
  /** Of the `map` call, for `onProgress`. */
  readonly #context: AsyncResource | undefined;
  readonly #unsubscribe: () => void;
  #next = 0;
  #done = 0;
  #itemsPerMs = 0;
  #resolve!: (results: unknown) => void;
  #reject!: (reason: unknown) => void;

  constructor(items: Items, target: Target, options: Partial<MapIntoOptions<NumericArray>>) {
    this.items = items;
    this.#total = items.list.length;
    this.target = target;
    this.into = options.into;
    this.series = options.chunk === undefined ? undefined : seriesCount++;
    this.#options = options;
    this.#found = new Array(this.into ? 0 : this.#total);
    this.results = new Promise((resolve, reject) => {
      this.#resolve = resolve;
      this.#reject = reject;
    });
    this.#context = options.onProgress ? new AsyncResource('crosscore.map') : undefined;
    this.#unsubscribe = onAbort(options.signal, () => this.reject(options.signal?.reason));
  }

  /** The number of items that are still to be sent. */
  get unsent(): number {
    return this.isOver ? 0 : this.#total - this.#next;
  }

  /** The next items for one of `threads`. */
  cut(threads: number): Task {
    const left = this.unsent;
    const [least, most] = [SHORTEST_MS * this.#itemsPerMs, LONGEST_MS * this.#itemsPerMs];
    const count = this.#options.chunk ?? Math.min(most, this.items.maxChunk, Math.max(least, left / (PARTS * threads)));
    const first = this.#next;
    this.#next += Math.min(left, Math.max(1, Math.floor(count)));
    return new Range(this, first, this.#next);
  }

  /** Does nothing if the map has settled. */
  reject(reason: unknown): void {
    this.#end();
    this.#reject(reason);
  }

  store(first: number, { count, results, into, elapsedMs }: Results): void {
    const { output, scratch } = this.items;
    if (results) for (let at = 0; at < count; at++) this.#found[first + at] = results[at];
    else if (into) copyInto.call(this.into, fromPortable(into), first);
    // plain: the reply has published these elements
    else if (!isShared(this.into!)) copyInto.call(this.into, output!.subarray(first, first + count), first);
    this.#done += count;
    this.#itemsPerMs = count / elapsedMs;
    this.#context?.runInAsyncScope(() => this.#options.onProgress?.(this.#done, this.#total));
    if (this.#done < this.#total) return;
    scratch?.release();
    this.#end();
    this.#resolve(this.into ?? this.#found);
  }

  #end(): void {
    this.isOver = true;
    Atomics.store(this.stop, 0, 1); // [seq-cst] Dekker: before the scheduler's loads of IS_WRITING; pairs with the loads in ChunkRun
    this.#unsubscribe();
  }
}
