/**
 * Reads a counter whose total fits in 32 bits. In the kernel dialect.
 *
 * A `per-thread` or `striped` counter is read without the shards that no thread has used. A thread takes a seat before it adds
 * to the shard with the same number, modulo the number of shards. Unused seats come last, and a seat never becomes unused again
 * (seats.ts). So a reader that has synchronized with an addition also sees its seat and all before it as used.
 */
import type { i32, Words } from '../../contract.ts';
import { SEAT_WORDS, UNUSED } from '../threads/seat-layout.ts';

/** In place of a total: it must be read from the checkpoints (checkpoints.ts). */
export const UNKNOWN: i32 = 1 << 31;
/** In a shard, after its count. */
export const SHARD_CHECKPOINTS: i32 = 2;
/** In the words of checkpoints. */
export const WIDE: i32 = 1;

/** Call it after reading the count. If the answer is no, that count was the total. */
export function isWide(words: Words, checkpoints: i32): boolean {
  return Atomics.load(words, checkpoints + WIDE) !== 0; // [seq-cst] pairs with the store in Checkpoints.take
}

export function isUsed(seats: Words, seat: i32): boolean {
  return Atomics.load(seats, Math.imul(seat, SEAT_WORDS)) !== UNUSED; // [relaxed] pairs with takeSeat's exchange
}

/** Returns the total, or UNKNOWN. */
export function sumUsedShards(shards: Words, seats: Words, strideWords: i32, threads: i32): i32 {
  let sum: i32 = 0;
  // Ends at the first unused seat.
  for (let seat: i32 = 0; seat < threads && isUsed(seats, seat); seat++) {
    const shard = Math.imul(seat, strideWords);
    // [relaxed] [racy: shard] pairs with the plain store of the shard's owner, as in per-thread.ts
    const count = Atomics.load(shards, shard);
    const next: i32 = (sum + count) | 0;
    const hasOverflowed = count < 0 ? next > sum : next < sum;
    if (hasOverflowed || isWide(shards, (shard + SHARD_CHECKPOINTS) | 0)) return UNKNOWN;
    sum = next;
  }
  return sum;
}

/** Returns the count modulo 2³². @param count - the number of stripes, or of seats if that is smaller. */
export function sumUsedStripes(stripes: Words, seats: Words, strideWords: i32, count: i32): i32 {
  let sum: i32 = 0;
  // Ends at the first unused seat. Its stripe and all later ones were still 0 when that seat was loaded.
  for (let seat: i32 = 0; seat < count && isUsed(seats, seat); seat++) {
    sum = (sum + Atomics.load(stripes, Math.imul(seat, strideWords))) | 0; // [seq-cst] pairs with the add in striped.ts
  }
  return sum;
}
