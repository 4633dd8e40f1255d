/** Calibration for scenarios whose operations are microseconds of work, where too few steps would count as a speedup. */

import type { i32 } from '../contract.ts';
import { stepsFor } from './steps-for.ts';

/** Longer units are calibrated as 2^PARTS_BITS parts, as stepsFor takes at most 250 µs. */
const PARTS_BITS: i32 = 6;
const MAX_CALIBRATED_NS: i32 = 250000;

/** About 1 ms in all. At the start of a trial, a virtual CPU can run slowly for longer than one calibration takes. */
const CALIBRATIONS: i32 = 16;

/** Returns the steps of work that take `ns` nanoseconds at the highest speed that this thread reaches. */
export function stepsForUnit(ns: i32): i32 {
  let maxSteps: i32 = 0;
  for (let i: i32 = 0; i < CALIBRATIONS; i++) {
    const steps: i32 = ns <= MAX_CALIBRATED_NS ? stepsFor(ns) : stepsFor(ns >> PARTS_BITS) << PARTS_BITS;
    if (steps > maxSteps) maxSteps = steps;
  }
  return maxSteps;
}
