/** How a thread of a pool runs one chunk of a map. */
import type { Transferable } from 'node:worker_threads';
import type { Words } from '../../contract.ts';
import { typeError } from '../memory/errors.ts';
import { countSharedMemory } from '../memory/pressure.ts';
import { typeName } from '../memory/quoted.ts';
import { isThenable } from '../thenable.ts';
import { Copy } from '../values/copy.ts';
import type { Notes } from '../values/notes.ts';
import type { Rules } from '../values/rules.ts';
import { classOf, fromPortable, isShared, type NumericArray } from './pool-arrays.ts';
import { pack } from './pool-errors.ts';
import {
  type Chunk,
  type Failure,
  IS_WRITING,
  ITEM,
  type Results,
  type Target,
  unsharedBuffersOf,
} from './pool-messages.ts';
import { Posted } from './pool-values.ts';
import { takeTransfer } from './transfer.ts';

type Call = (item: unknown, index: number) => unknown;

/** Results for shared memory are collected in a block of this length, which stays in the cache. */
const BLOCK_LENGTH = 2048;
const MIN_MOVED_BYTES = 2 ** 14;

export class ChunkRun {
  readonly #chunk: Chunk;
  readonly #status: Words;
  readonly #items: ArrayLike<unknown>;
  readonly #into: NumericArray | undefined;
  /** It takes the results for `into`, to which nothing may be written once the map has settled. */
  readonly #block: NumericArray | undefined;
  /** The block, or a list. */
  readonly #results: unknown[];
  /** The next item may overwrite a result, such as a scratch buffer, before its chunk is posted. */
  readonly #rules: Rules;
  #notes: Notes | undefined;
  readonly #transfer = new Set<Transferable>();
  #done = 0;
  /** The index of the item whose result is the first of `#results`. */
  #start = 0;

  constructor(target: Target, chunk: Chunk, status: Words) {
    this.#chunk = chunk;
    this.#status = status;
    this.#items = Array.isArray(chunk.items) ? chunk.items : fromPortable(chunk.items);
    this.#into = chunk.into && fromPortable(chunk.into);
    this.#block = this.#into && new (classOf(this.#into))(Math.min(BLOCK_LENGTH, this.#items.length));
    this.#results = (this.#block as unknown[] | undefined) ?? [];
    this.#rules = { keepsBuffers: target.keepsBuffers, isKept: true, trims: () => true };
    countSharedMemory(this, chunk.newBytes);
  }

  /** Rejects with what an item throws. */
  async results(call: Call): Promise<Posted> {
    const began = performance.now();
    // Ends with the chunk: each round adds a result at least.
    do {
      for (let pending = this.#callNext(call); pending; pending = this.#callNext(call)) this.#add(await pending);
    } while (this.#writeBlock() && this.#done < this.#items.length);
    const elapsedMs = performance.now() - began;
    const into = this.#into && !isShared(this.#into) ? this.#chunk.into : undefined;
    const reply: Results = { count: this.#done, results: this.#into ? undefined : this.#results, into, elapsedMs };
    return new Posted(reply, [...this.#transfer, ...unsharedBuffersOf(this.#chunk)], this.#notes);
  }

  /** Stops the map in all threads now, as the pool may be busy for a long time before it reads the reply. */
  fail(error: unknown, what = `item ${this.#chunk.first + this.#done}`): Failure {
    Atomics.store(this.#chunk.stop, 0, 1); // [relaxed] pairs with the loads in #callNext
    return { what, cause: pack(error) };
  }

  /** The results could not be posted. */
  failToSend(error: unknown): Failure {
    return { ...this.fail(error), what: undefined };
  }

  /**
   * Adds results up to one that must be awaited, which it returns. Not a part of `results`: V8 would compile the user's
   * function into it, and loops in async functions ran at a quarter of their speed.
   */
  #callNext(call: Call): PromiseLike<unknown> | undefined {
    const { stop, first } = this.#chunk;
    const [items, status, results, start] = [this.#items, this.#status, this.#results, this.#start];
    const end = this.#block ? Math.min(items.length, start + BLOCK_LENGTH) : items.length;
    // [relaxed] pairs with the stores in Job and fail: no data depends on it
    if (Atomics.load(stop, 0) !== 0) return undefined;
    // plain: no data depends on `stop`, and V8 reads it anew each time. An atomic load would take as long as a short item
    for (let at = this.#done; at < end && stop[0] === 0; this.#done = ++at) {
      status[ITEM] = first + at + 1; // plain: read by the pool after this thread has ended
      const result = call(items[at], first + at);
      if (typeof result === 'number') results[at - start] = result;
      else if (isThenable(result)) return result;
      else this.#add(result);
    }
  }

  /** Moves the block to `into`, unless the map has stopped. Returns whether it did. */
  #writeBlock(): boolean {
    if (!this.#block) return false;
    const finished = this.#block.subarray(0, this.#done - this.#start);
    Atomics.store(this.#status, IS_WRITING, 1); // [seq-cst] Dekker: before the load below; pairs with the load in PoolThread
    const mayWrite = Atomics.load(this.#chunk.stop, 0) === 0; // [seq-cst] Dekker; pairs with the store in Job
    if (mayWrite) this.#into!.set(finished, this.#start); // plain: this chunk's own elements, published by the reply
    Atomics.store(this.#status, IS_WRITING, 0); // [release] after the elements; pairs with the load in PoolThread
    this.#start = this.#done;
    return mayWrite;
  }

  #add(result: unknown): void {
    const into = this.#into;
    if (into && typeof result !== typeof this.#results[0])
      throw typeError(
        `Expected a ${typeof this.#results[0]} as result for the ${typeName(into)}, found ${result === null ? 'null' : typeof result}: return one, or leave out into.`,
      );
    this.#results[this.#done - this.#start] = into || typeof result === 'string' ? result : this.#copyResult(result);
    this.#done++;
  }

  #copyResult(result: unknown): unknown {
    const moved = takeTransfer(result);
    const copy = moved
      ? Copy.of(moved[0], { ...this.#rules, transfer: moved[1] }, this.#notes)
      : Copy.of(result, this.#rules, this.#notes);
    this.#notes = copy.notes;
    if (moved) for (const entry of moved[1]) this.#transfer.add(entry);
    // Moving a buffer saves two more copies, but takes longer than those of a small one.
    if (copy.ownBuffers)
      for (const buffer of copy.ownBuffers) if (buffer.byteLength >= MIN_MOVED_BYTES) this.#transfer.add(buffer);
    return copy.value;
  }
}
