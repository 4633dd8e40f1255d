/**
 * Shared by the lock scenarios: a plain counter protected by the lock, which must equal the total number of
 * acquisitions.
 */
import type { i32, Words } from '../../src/contract.ts';
import { awaitOthers, leave } from '../../src/lab/harness/gather.ts';
import { GUARDED, SCRATCH, SUM } from '../../src/lab/harness/protocol.ts';

/** Acquisitions by all threads, over all trials. Plain: accessed only by the holder. */
const TIMES_INSIDE: i32 = GUARDED;
/** The count at the end of the last trial, in the first thread's own words, which persist across trials. */
const TIMES_BEFORE: i32 = SCRATCH;

/** Operations between two checks of STOP, minus 1. Few: when oversubscribed, each may take a time slice. */
export const LOOK_MASK: i32 = 15; // [simulated as 0] in a `steadyState` scenario

/** Called at the start of the critical section. Returns the number of acquisitions so far. */
export function timesInside(control: Words): i32 {
  return control[TIMES_INSIDE]; // plain: ordered by the lock under test
}

/**
 * Called at the end of the critical section, with the result of `timesInside`: acquisitions by other threads in between
 * are overwritten, and missing at the end.
 */
export function countInside(control: Words, times: i32): void {
  control[TIMES_INSIDE] = (times + 1) | 0; // plain: ordered by the lock under test
}

/** Called last. The first thread waits for the others and stores in SUM the number of acquisitions in this trial. */
export function finish(control: Words, mine: Words, self: i32): void {
  leave(control);
  if (self !== 0) return;
  awaitOthers(control, mine);
  const times = control[TIMES_INSIDE]; // plain: no thread holds the lock any more
  mine[SUM] = (times - mine[TIMES_BEFORE]) | 0; // plain: own words
  mine[TIMES_BEFORE] = times;
}
