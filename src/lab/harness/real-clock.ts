/**
 * The clocks and timers of a measuring thread, taken before a user's module can install fake ones. For a benchmark loop,
 * it also stands in for src/atomics/clock.ts and node:timers/promises: see instances.ts.
 */
import timers from 'node:timers/promises';
import type { i32 } from '../../contract.ts';

export * from 'node:timers/promises';

export const { setImmediate } = timers;
export const realTimers = { setTimeout, clearTimeout, setInterval, clearInterval } as const;
export const hrtimeNs: () => bigint = process.hrtime.bigint;
export const nowMs: () => number = performance.now.bind(performance);

const time = BigUint64Array.of(1n);
const halves = new Int32Array(time.buffer);
const LOW_HALF = halves.indexOf(1);

/** Returns the low 32 bits of the clock without allocating, as src/atomics/clock.ts does. */
export function nowNs(): i32 {
  time[0] = hrtimeNs();
  return halves[LOW_HALF];
}
