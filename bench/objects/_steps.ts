/** The body of the loops in bench/call/loops.ts. An index is a step of work. */
import { stepsForUnit } from '../../src/atomics/unit-steps.ts';
import { work } from '../../src/atomics/work.ts';

let worked = 0; // kept, so that no compiler removes the work

/** Returns how many it has done. */
export function steps(from: number, to: number): number {
  worked = work(to - from, worked);
  return to - from;
}

/** Calibrates one thread of a pool. */
export function calibrateWorker(ns: number): number {
  return stepsForUnit(ns);
}

/** As the task of a pool. */
export default function share(length: number): number {
  return steps(0, length);
}
