/**
 * Shared by `asking` and `asking-server`: threads that request one operation repeatedly, with other work of known
 * length in between. Lengths are calibrated in each trial (src/atomics/steps-for.ts). Every SAMPLE_EVERY-th operation
 * is timed.
 *
 * Invariant: the object's count, which each addition and each unit of work increments, must have grown by the number of
 * requests.
 */
import { execute } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, Words } from '../../src/contract.ts';
import { ADD, NOTHING, WORK } from '../../src/delegation/_object.ts';
import { awaitOthers, begin, isGathered, leave } from '../../src/lab/harness/gather.ts';
import {
  ERRORS,
  ITEMS,
  OPS,
  PARAM,
  SAMPLES,
  SAMPLES_CAPACITY,
  SAMPLES_TAKEN,
  SCRATCH,
  STOP,
  SUM,
} from '../../src/lab/harness/protocol.ts';

export const THREADS: i32 = PARAM;
export const OPERATION: i32 = PARAM + 1;
export const INSIDE_NS: i32 = PARAM + 2;
export const OUTSIDE_NS: i32 = PARAM + 3;

/** Private to the prover: the count at the end of the last trial; initially 0, like the object's. */
const COUNTED: i32 = SCRATCH;
/** Keeps the result of the outside work, so that no compiler removes or moves it. */
const RESULT: i32 = SCRATCH + 1;

/** Sampling interval: a clock read costs as much as a short operation. A prime, as in bench/lock/contended.ts. */
const SAMPLE_EVERY: i32 = 61;

/** Operations between two checks of STOP, minus 1. Few: when oversubscribed, each may take a time slice. */
const LOOK_MASK: i32 = 15; // [simulated as 0] in a `steadyState` scenario

/** One of `askers` threads that send requests until STOP. */
export function askUntilStop(words: Words, control: Words, mine: Words, self: i32, askers: i32): void {
  const beganNs: i32 = nowNs();
  const operation = mine[OPERATION]; // plain: own words, like the next two
  const argument: i32 = operation === WORK ? stepsFor(mine[INSIDE_NS]) : 1; // NOTHING gets a different one each time
  const outside = stepsFor(mine[OUTSIDE_NS]);
  let asked: i32 = 0;
  let before: i32 = -1; // operations before all threads had joined; -1: not yet
  let last: i32 = 0; // the previous answer
  let errors: i32 = 0;
  let samples: i32 = 0;
  let untimed: i32 = SAMPLE_EVERY; // operations until the next timed one
  let x: i32 = self;
  let stop: i32 = begin(control, askers);
  while (stop === 0) {
    if (before < 0 && isGathered(control, mine, beganNs)) {
      before = asked;
      samples = 0;
    }
    untimed = (untimed - 1) | 0;
    const timed = untimed === 0;
    const askedNs: i32 = timed ? nowNs() : 0;
    const answer = execute(words, self, operation, operation === NOTHING ? asked : argument);
    if (timed) {
      mine[SAMPLES + (samples & (SAMPLES_CAPACITY - 1))] = (nowNs() - askedNs) | 0; // plain: own words
      samples = (samples + 1) | 0;
      untimed = SAMPLE_EVERY;
    }
    if (isWrong(operation, asked, answer, last)) errors = (errors + 1) | 0;
    last = answer;
    asked = (asked + 1) | 0;
    x = work(outside, x);
    mine[RESULT] = x; // plain: own words; keeps compilers from moving the work before the answer
    if ((asked & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  // All threads may have joined while this one waited, just before the end.
  if (before < 0 && isGathered(control, mine, beganNs)) before = asked;
  mine[OPS] = before < 0 ? 0 : (asked - before) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = asked;
  mine[ERRORS] = errors;
  mine[SAMPLES_TAKEN] = samples;
  leave(control);
}

/** NOTHING returns its argument; the counts that the others return increase. By difference: they wrap. */
function isWrong(operation: i32, asked: i32, answer: i32, last: i32): boolean {
  if (operation === NOTHING) return answer !== asked;
  return asked > 0 && ((answer - last) | 0) <= 0;
}

/**
 * Called last, by one asker. Waits for the others and stores in SUM by how much the object's count has grown in this
 * trial.
 */
export function prove(words: Words, control: Words, mine: Words, self: i32): void {
  awaitOthers(control, mine);
  const total = execute(words, self, ADD, 0);
  mine[SUM] = (total - mine[COUNTED]) | 0; // plain: own words
  mine[COUNTED] = total;
}
