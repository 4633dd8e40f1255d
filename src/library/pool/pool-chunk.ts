/** How a thread of a pool runs one chunk of a map. */
import type { Transferable } from 'node:worker_threads';
import type { Words } from '../../contract.ts';
import { typeError } from '../memory/errors.ts';
import { typeName } from '../memory/quoted.ts';
import { isThenable } from '../thenable.ts';
import { classOf, fromPortable, isShared, type NumericArray, toPortable } from './pool-arrays.ts';
import { isError, type Packed, pack, uncloneableItem } from './pool-errors.ts';
import { copyOfResult } from './pool-items.ts';
import { type Chunk, type Failure, IS_WRITING, ITEM, type Results, type Target } from './pool-messages.ts';
import { type Posted, postedFor } from './pool-values.ts';
import { takeTransfer } from './transfer.ts';

type Call = (item: unknown, index: number) => unknown;

/** Results for shared memory are collected in a block of this length, which stays in the cache. */
const BLOCK_LENGTH = 2048;

export class ChunkRun {
  readonly #chunk: Chunk;
  readonly #target: Target;
  readonly #status: Words;
  readonly #items: ArrayLike<unknown>;
  readonly #into: NumericArray | undefined;
  /** It takes the results for a shared `into`, to which nothing may be written once the map has settled. */
  readonly #block: NumericArray | undefined;
  /** The block, the chunk's own `into`, or a list. */
  readonly #results: unknown[];
  /** The errors that the function has returned are apart, so that they keep their fields. */
  readonly #errors: [number, Packed][] = [];
  readonly #transfer = new Set<Transferable>();
  #done = 0;
  /** The index of the item whose result is the first of `#results`. */
  #start = 0;

  constructor(target: Target, chunk: Chunk, status: Words) {
    this.#target = target;
    this.#chunk = chunk;
    this.#status = status;
    this.#items = Array.isArray(chunk.items) ? chunk.items : fromPortable(chunk.items);
    this.#into = chunk.into && fromPortable(chunk.into);
    if (this.#into && isShared(this.#into))
      this.#block = new (classOf(this.#into))(Math.min(BLOCK_LENGTH, this.#items.length));
    this.#results = ((this.#block ?? this.#into) as unknown[] | undefined) ?? [];
  }

  /** Rejects with what an item throws. */
  async results(call: Call): Promise<Posted> {
    const began = performance.now();
    // Ends with the chunk: each round adds a result at least.
    do {
      for (let pending = this.#callNext(call); pending; pending = this.#callNext(call)) this.#add(await pending);
    } while (this.#writeBlock() && this.#done < this.#items.length);
    const into = this.#into;
    if (into && !isShared(into)) this.#transfer.add(into.buffer as ArrayBuffer);
    const results = into ? toPortable(into.subarray(0, this.#done)) : this.#results;
    const reply: Results = { results, errors: this.#errors, elapsedMs: performance.now() - began };
    return postedFor(this.#target, reply, [...this.#transfer]);
  }

  /** Stops the map in all threads now, as the pool may be busy for a long time before it reads the reply. */
  fail(error: unknown, what = `item ${this.#chunk.first + this.#done}`): Failure {
    Atomics.store(this.#chunk.stop, 0, 1); // [relaxed] pairs with the loads in #callNext
    return { what, cause: pack(error) };
  }

  /** The results could not be posted. */
  failToSend(error: unknown): Failure {
    const what = this.#chunk.into ? undefined : uncloneableItem(this.#results, this.#chunk.first);
    return { ...this.fail(error), what };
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

  /** Moves the block to the shared `into`, unless the map has stopped. Returns whether it did. */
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
    if (isError(result)) this.#errors.push([this.#done, pack(result)]);
    this.#results[this.#done - this.#start] = isError(result) ? undefined : this.#valueToPost(result);
    this.#done++;
  }

  /** Copies a result, or notes what `transfer` has marked in it. */
  #valueToPost(result: unknown): unknown {
    const moved = takeTransfer(result);
    const isLast = this.#done === this.#items.length - 1; // it is posted before another item runs
    if (!moved) return isLast ? result : copyOfResult(result, this.#target);
    const [value, list] = moved;
    for (const entry of list) this.#transfer.add(entry);
    return value;
  }
}
