/** One `map` of a pool: which items are still to be sent, and the results so far. */
import { AsyncResource } from 'node:async_hooks';
import type { i32, Words } from '../../contract.ts';
import { allocateWords } from '../memory/blocks.ts';
import type { ErrorCode } from '../memory/errors.ts';
import { onAbort } from '../waiting/on-abort.ts';
import { classOf, fromPortable, isShared, type NumericArray, toPortable } from './pool-arrays.ts';
import { failure, uncloneableItem, unpack } from './pool-errors.ts';
import type { Items } from './pool-items.ts';
import { CHUNK, type Chunk, FAILED, type Failure, type Results, type Target, type Task } from './pool-messages.ts';
import { Posted } from './pool-values.ts';

/** A chunk's length, by the time that the last items took. The shortest takes longer than a message. */
const [SHORTEST_MS, LONGEST_MS] = [0.25, 5];
/** Between the two, a chunk is this part of a thread's share of what is left, as later items may take longer. */
const PARTS = 8;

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

  /** Parts of typed arrays are views if these are shared, and otherwise copies, which are transferred. */
  parcel(): Posted {
    const { job, first, end } = this;
    const buffers: ArrayBuffer[] = [];
    const moved = (part: NumericArray): NumericArray => {
      buffers.push(part.buffer as ArrayBuffer);
      return part;
    };
    let items: unknown[] | NumericArray;
    if (Array.isArray(job.items)) items = job.items.slice(first, end);
    else items = isShared(job.items) ? job.items.subarray(first, end) : moved(job.items.slice(first, end));
    let into: NumericArray | undefined;
    if (job.into) {
      const Class = classOf(job.into);
      if (isShared(job.into)) into = job.into.subarray(first, end);
      else into = items instanceof Class && !isShared(items) ? items : moved(new Class(end - first));
    }
    const chunk: Chunk = {
      stop: job.stop,
      first,
      items: Array.isArray(items) ? items : toPortable(items),
      into: into && toPortable(into),
    };
    return new Posted(chunk, buffers, job.needsNotes ? this.target : undefined);
  }

  receive(header: i32, reply: unknown): void {
    if (this.isOver) return;
    try {
      if (header === FAILED)
        this.fail('ERR_CROSSCORE_TASK_FAILED', unpack((reply as Failure).cause), (reply as Failure).what ?? this.#name);
      // A shorter reply was stopped by a failure in another thread, whose reply or exit will reject the map.
      else if ((reply as Results).results.length === this.end - this.first)
        this.job.store(this.first, reply as Results);
    } catch (error) {
      this.reject(error);
    }
  }

  failToSend(cause: unknown): void {
    const { items } = this.job;
    const item = Array.isArray(items) ? uncloneableItem(items.slice(this.first, this.end), this.first) : undefined;
    this.fail('ERR_CROSSCORE_TASK_FAILED', cause, item ?? this.#name);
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
  readonly items: unknown[] | NumericArray;
  readonly needsNotes: boolean;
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

  constructor({ list: items, needNotes }: Items, target: Target, options: Partial<MapIntoOptions<NumericArray>>) {
    this.items = items;
    this.needsNotes = needNotes;
    this.#total = items.length;
    this.target = target;
    this.into = options.into;
    this.series = options.chunk === undefined ? undefined : seriesCount++;
    this.#options = options;
    this.#found = new Array(this.into ? 0 : items.length);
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
    const count = this.#options.chunk ?? Math.min(most, Math.max(least, left / (PARTS * threads)));
    const first = this.#next;
    this.#next += Math.min(left, Math.max(1, Math.floor(count)));
    return new Range(this, first, this.#next);
  }

  /** Does nothing if the map has settled. */
  reject(reason: unknown): void {
    this.#end();
    this.#reject(reason);
  }

  store(first: number, { results, errors, elapsedMs }: Results): void {
    if (Array.isArray(results)) for (let at = 0; at < results.length; at++) this.#found[first + at] = results[at];
    else if (this.into && !isShared(this.into)) this.into.set(fromPortable(results), first);
    for (const [at, error] of errors) this.#found[first + at] = unpack(error);
    this.#done += results.length;
    this.#itemsPerMs = results.length / elapsedMs;
    this.#context?.runInAsyncScope(() => this.#options.onProgress?.(this.#done, this.#total));
    if (this.#done < this.#total) return;
    this.#end();
    this.#resolve(this.into ?? this.#found);
  }

  #end(): void {
    this.isOver = true;
    Atomics.store(this.stop, 0, 1); // [seq-cst] Dekker: before the scheduler's loads of IS_WRITING; pairs with the loads in ChunkRun
    this.#unsubscribe();
  }
}
