import type { i32 } from '../contract.ts';

/** Optimized code stores the time here without allocating a BigInt, so a loop that polls the clock collects no garbage. */
const time = BigUint64Array.of(1n);
const halves = new Int32Array(time.buffer);
const LOW_HALF = halves.indexOf(1);

/** The low 32 bits of the monotonic clock in nanoseconds: `(later - earlier) | 0` is correct up to 2 seconds. */
export function nowNs(): i32 {
  time[0] = process.hrtime.bigint();
  return halves[LOW_HALF];
}
