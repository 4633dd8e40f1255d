/** Shared by the loops that time every acquisition: each thread keeps its longest wait, and what happened meanwhile. */
import { nowNs } from '../../src/atomics/clock.ts';
import type { i32, Words } from '../../src/contract.ts';
import { begin, isGathered } from '../../src/lab/harness/gather.ts';
import { COUNTS, COUNTS_KEPT, GATHERED_NS, GUARDED, OPS, SCRATCH, STOP } from '../../src/lab/harness/protocol.ts';

/** A copy of the protected counter (_exclusion.ts) that a thread may read without holding the lock. */
export const COMPLETED: i32 = GUARDED + 1;
/** Its value when the last thread of this trial started. */
const COMPLETED_AT_START: i32 = GUARDED + 2;

/** In a thread's own words: when it last asked for the lock, and the value of COMPLETED then. */
const ASKED_NS: i32 = SCRATCH + 2;
const COMPLETED_WHEN_ASKED: i32 = SCRATCH + 3;

/** A thread's `counts`: its longest wait, the other threads' acquisitions during it, and whether the trial had ended by then. */
export const LONGEST_NS: i32 = 0;
export const OVERTAKEN: i32 = 1;
export const AFTER_STOP: i32 = 2;

/** Call it in place of `begin`. Returns STOP. */
export function beginTiming(control: Words, mine: Words, threads: i32): i32 {
  mine[COUNTS + LONGEST_NS] = 0; // plain: own words, like all of `mine` in this file
  mine[COUNTS + OVERTAKEN] = 0;
  mine[COUNTS + AFTER_STOP] = 0;
  mine[COUNTS_KEPT] = AFTER_STOP + 1;
  // [relaxed] the load pairs with the store in completeSection; `begin` publishes the store for the load in endWait
  Atomics.store(control, COMPLETED_AT_START, Atomics.load(control, COMPLETED));
  return begin(control, threads);
}

/** Call it just before asking for the lock. */
export function beginWait(control: Words, mine: Words): void {
  // The clock is read last, so that a cache miss on the counter is no part of the wait.
  mine[COMPLETED_WHEN_ASKED] = Atomics.load(control, COMPLETED); // [relaxed] pairs with the store in completeSection
  mine[ASKED_NS] = nowNs();
}

/**
 * Call it as soon as the lock is acquired, with the result of `timesInside`. It counts the acquisition in OPS. Waits and
 * acquisitions count from the moment when all threads are running.
 */
export function endWait(control: Words, mine: Words, seen: i32, beganNs: i32): void {
  const acquiredNs: i32 = nowNs();
  if (mine[OPS] === 0) {
    if (!isGathered(control, mine, beganNs)) return;
    // [relaxed] both pair with the last thread's stores, which the load in isGathered has made visible
    mine[ASKED_NS] = later(mine[ASKED_NS], Atomics.load(control, GATHERED_NS));
    mine[COMPLETED_WHEN_ASKED] = later(mine[COMPLETED_WHEN_ASKED], Atomics.load(control, COMPLETED_AT_START));
  }
  mine[OPS] = mine[OPS] + 1; // published by the worker's add to FINISHED
  const waitedNs: i32 = (acquiredNs - mine[ASKED_NS]) | 0;
  if (waitedNs <= mine[COUNTS + LONGEST_NS]) return;
  mine[COUNTS + LONGEST_NS] = waitedNs;
  mine[COUNTS + OVERTAKEN] = (seen - mine[COMPLETED_WHEN_ASKED]) | 0;
  mine[COUNTS + AFTER_STOP] = Atomics.load(control, STOP); // [relaxed] pairs with the main thread's store
}

/** Call it at the end of the critical section, with the result of `timesInside`. */
export function completeSection(control: Words, seen: i32): void {
  Atomics.store(control, COMPLETED, (seen + 1) | 0); // [relaxed] pairs with the loads in beginTiming and beginWait
}

/** Compares two values of a counter that wraps around. */
function later(a: i32, b: i32): i32 {
  return ((a - b) | 0) > 0 ? a : b;
}
