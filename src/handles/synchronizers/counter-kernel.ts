/**
 * Reads a `per-thread` counter without the shards that no thread has used. In the kernel dialect.
 *
 * A thread takes a seat before it adds to the shard with the same number. Unused seats come last, and a seat never becomes
 * unused again (seats.ts). So a reader that has synchronized with an addition also sees its seat and all before it as used.
 */
import type { i32, Words } from '../../contract.ts';
import { SEAT_WORDS, UNUSED } from '../threads/seat-layout.ts';

export function sumUsedShards(shards: Words, seats: Words, strideWords: i32, threads: i32): i32 {
  let sum: i32 = 0;
  for (let seat: i32 = 0; seat < threads; seat++) {
    // [relaxed] pairs with takeSeat's exchange
    if (Atomics.load(seats, Math.imul(seat, SEAT_WORDS)) === UNUSED) break;
    // [relaxed] pairs with the plain store of the shard's owner, as in per-thread.ts
    sum = (sum + Atomics.load(shards, Math.imul(seat, strideWords))) | 0;
  }
  return sum;
}
