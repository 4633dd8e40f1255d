/**
 * Extends a 32-bit count that wraps to 64 bits. A checkpoint records the exact total and the count at one moment. While the
 * count is within 2³¹ of that, the total is `total + ((count - origin) | 0)`. The threads that add must keep it so, by taking a
 * checkpoint before they move the count further. An addition that is too large for the count is made by the checkpoint itself.
 *
 * Words:
 *   CURRENT  a serial number, and in the low bits the slot of the current checkpoint
 *   WIDE     0 while the total equals the count as a signed integer, and then 1 for good
 *   SLOTS…   two for each writer: a 64-bit total, and its origin. Zeroed words are a total of 0
 *
 * A writer fills a slot of its own that is not current, and makes it current with one compare-and-swap. So nobody waits for
 * a writer, and one that is terminated has added either its whole amount or nothing. A reader starts again if CURRENT has
 * changed, as in a seqlock.
 */
import type { i32, Words } from '../../contract.ts';
import { rangeError } from '../memory/errors.ts';
import { WIDE } from './counter-kernel.ts';

const CURRENT: i32 = 0;
const SLOTS: i32 = 2;
const SLOT_WORDS: i32 = 4;
/** In a slot, after the total. */
const ORIGIN: i32 = 2;

/** How far all writers together may move the count from a checkpoint. The rest of 2³¹ is for MAX_NARROW, and a margin. */
export const MAX_DRIFT = 2 ** 30;
const MAX_NARROW = 2n ** 29n;

export function checkpointWords(writers: i32): i32 {
  return SLOTS + 2 * writers * SLOT_WORDS;
}

interface Reading {
  readonly current: i32;
  readonly count: i32;
  readonly total: bigint;
}

export class Checkpoints {
  readonly #words: Words;
  readonly #totals: BigInt64Array;
  readonly #slotMask: i32;
  readonly #readCount: () => i32;

  /** @param words - they begin at a multiple of 8 bytes. */
  constructor(words: Words, writers: i32, readCount: () => i32) {
    this.#words = words;
    this.#totals = new BigInt64Array(words.buffer, words.byteOffset, checkpointWords(writers) / 2);
    this.#slotMask = 2 ** Math.ceil(Math.log2(2 * writers)) - 1;
    this.#readCount = readCount;
  }

  total(): bigint {
    return this.#read().total;
  }

  /** The count at the current checkpoint. Only a sole writer may ask. */
  origin(): i32 {
    return Atomics.load(this.#words, this.#slotAt(this.#current()) + ORIGIN); // [relaxed] pairs with take's store
  }

  /** Takes a checkpoint that adds `amount` to the total. */
  take(writer: i32, amount: number): void {
    // Ends when the exchange succeeds; a failed one means that another writer has taken a checkpoint.
    for (;;) {
      const { current, count, total: before } = this.#read();
      const total = before + BigInt(amount);
      if (BigInt.asIntN(64, total) !== total) throw rangeError(`The counter cannot add ${amount} to ${before}.`);
      const slot = (current & this.#slotMask) === 2 * writer ? 2 * writer + 1 : 2 * writer;
      const at = this.#slotAt(slot);
      // [seq-cst] after the exchange that has retired this slot; they pair with read's loads
      Atomics.store(this.#totals, at / 2, total);
      Atomics.store(this.#words, at + ORIGIN, count);
      const isNarrow = total === BigInt(count) && total < MAX_NARROW && total > -MAX_NARROW;
      // [seq-cst] before the exchange, and so before the count moves on; pairs with the load in isWide
      if (!isNarrow) Atomics.store(this.#words, WIDE, 1);
      const next = ((current | this.#slotMask) + 1) | slot;
      // LP. [seq-cst] success: no checkpoint was taken since the reading; pairs with the loads of CURRENT
      if (Atomics.compareExchange(this.#words, CURRENT, current, next) === current) return;
    }
  }

  #read(): Reading {
    // Ends when no checkpoint is taken meanwhile; otherwise a writer has made progress.
    for (;;) {
      const current = this.#current();
      const at = this.#slotAt(current);
      // [seq-cst] between the loads of CURRENT; they pair with take's stores
      const total = Atomics.load(this.#totals, at / 2);
      const origin = Atomics.load(this.#words, at + ORIGIN);
      const count = this.#readCount(); // LP
      if (this.#current() === current) return { current, count, total: total + BigInt((count - origin) | 0) };
    }
  }

  #current(): i32 {
    return Atomics.load(this.#words, CURRENT); // [seq-cst] pairs with take's exchange
  }

  #slotAt(current: i32): i32 {
    return SLOTS + (current & this.#slotMask) * SLOT_WORDS;
  }
}
