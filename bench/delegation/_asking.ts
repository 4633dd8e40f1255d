/**
 * Shared by `asking` and `asking-server`: threads that request one operation repeatedly, with other work of known
 * length in between. Lengths are calibrated in each trial (src/atomics/steps-for.ts). A sample of the operations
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
import { fastestSteps, offerSteps } from '../../src/lab/harness/fastest-steps.ts';
import { awaitOthers, begin, isGathered, leave } from '../../src/lab/harness/gather.ts';
import {
  ERRORS,
  GUARDED,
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
import { runLength, sampleInterval } from '../../src/lab/harness/sampling.ts';

export const THREADS: i32 = PARAM;
export const OPERATION: i32 = PARAM + 1;
export const INSIDE_NS: i32 = PARAM + 2;
export const OUTSIDE_NS: i32 = PARAM + 3;

/** In `control`, after the word of _serving.ts: the steps of an operation's work in this trial. */
const INSIDE_STEPS: i32 = GUARDED + 1;

/** Private to the prover: the count at the end of the last trial; initially 0, like the object's. */
const COUNTED: i32 = SCRATCH;
/** Keeps the result of the outside work, so that no compiler removes or moves it. */
const RESULT: i32 = SCRATCH + 1;
const LAST_ANSWER: i32 = SCRATCH + 2;

/** Operations between two checks of STOP, minus 1. Few: when oversubscribed, each may take a time slice. */
const LOOK_MASK: i32 = 15; // [simulated as 0] in a `steadyState` scenario

/** Called first by every thread, since a server or a combiner executes the work of others. Returns this thread's steps. */
export function calibrateInside(control: Words, mine: Words): i32 {
  const steps = stepsFor(mine[INSIDE_NS]); // plain: own words
  offerSteps(control, INSIDE_STEPS, steps);
  return steps;
}

/** One of `askers` threads that send requests until STOP. */
export function askUntilStop(words: Words, control: Words, mine: Words, self: i32, askers: i32): void {
  const beganNs: i32 = nowNs();
  const operation = mine[OPERATION]; // plain: own words, like the next
  let argument: i32 = operation === WORK ? calibrateInside(control, mine) : 1; // NOTHING gets a different one each time
  const outside = stepsFor(mine[OUTSIDE_NS]);
  let asked: i32 = 0;
  let before: i32 = -1; // operations before all threads had joined; -1: not yet
  let samples: i32 = 0;
  const interval = sampleInterval(control);
  let untimed: i32 = interval; // operations until the next timed one
  let x: i32 = self;
  let stop: i32 = begin(control, askers);
  while (stop === 0) {
    if (before < 0 && isGathered(control, mine, beganNs)) {
      before = asked;
      samples = 0;
    }
    const last = mine[LAST_ANSWER]; // plain: own words
    untimed = (untimed - 1) | 0;
    const timed = untimed === 0;
    const askedNs: i32 = timed ? nowNs() : 0;
    const answer = execute(words, self, operation, operation === NOTHING ? (last + 1) | 0 : argument);
    if (timed) {
      mine[SAMPLES + (samples & (SAMPLES_CAPACITY - 1))] = (nowNs() - askedNs) | 0; // plain: own words
      samples = (samples + 1) | 0;
      untimed = interval;
    }
    // After the first answer that counts, all askers and a server have calibrated.
    if (asked === before && operation === WORK) argument = fastestSteps(control, INSIDE_STEPS);
    const isFirst = asked === 0 && operation !== NOTHING;
    if (!isFirst && isWrong(operation, answer, last)) mine[ERRORS] = mine[ERRORS] + 1; // plain: own words, like the next
    mine[LAST_ANSWER] = answer;
    asked = (asked + 1) | 0;
    if (outside !== 0) {
      x = work(outside, x);
      mine[RESULT] = x; // plain: own words; keeps compilers from moving the work before the answer
    }
    const length: i32 = outside === 0 && before >= 0 ? runLength(interval, untimed) : 0;
    if (length > 0) {
      const ran = askRepeatedly(words, control, mine, self, argument, length);
      asked = (asked + ran) | 0;
      untimed = (untimed - ran) | 0;
    }
    // [acquire] pairs with the main thread's store
    if (length > 0 || (asked & LOOK_MASK) === 0) stop = Atomics.load(control, STOP);
  }
  // All threads may have joined while this one waited, just before the end.
  if (before < 0 && isGathered(control, mine, beganNs)) before = asked;
  mine[OPS] = before < 0 ? 0 : (asked - before) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = asked;
  mine[SAMPLES_TAKEN] = samples;
  leave(control);
}

/** Sends `length` requests, or fewer if the trial ends. Returns their number. */
function askRepeatedly(words: Words, control: Words, mine: Words, self: i32, argument: i32, length: i32): i32 {
  const operation = mine[OPERATION]; // plain: own words, like all here
  let last = mine[LAST_ANSWER];
  let ran: i32 = 0;
  while (ran < length) {
    const answer = execute(words, self, operation, operation === NOTHING ? (last + 1) | 0 : argument);
    if (isWrong(operation, answer, last)) mine[ERRORS] = mine[ERRORS] + 1;
    last = answer;
    ran = (ran + 1) | 0;
    if ((ran & LOOK_MASK) === 0 && Atomics.load(control, STOP) !== 0) break; // [relaxed] pairs with the main thread's store
  }
  mine[LAST_ANSWER] = last;
  return ran;
}

/** NOTHING returns its argument, the last answer plus 1; the counts that the others return increase. By difference: they wrap. */
function isWrong(operation: i32, answer: i32, last: i32): boolean {
  const growth: i32 = (answer - last) | 0;
  return operation === NOTHING ? growth !== 1 : growth <= 0;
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
  Atomics.store(control, INSIDE_STEPS, 0); // [relaxed] pairs with the offers of the next trial, after its start line
}
