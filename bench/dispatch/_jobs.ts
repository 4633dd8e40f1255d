/**
 * Jobs one after another, until the trial ends: the part that all scenarios here share. Every job is complete, and all
 * threads synchronize before and after it, so that the rate of units over whole trials is that of whole jobs: dispatch,
 * imbalance and synchronization included.
 *
 * Between two jobs thread 0 alone works: it compares the results with those of one thread, and starts the next job.
 * Words that it writes then are plain: `meet` publishes them, and no thread reads them before. How long it takes is the
 * serial part of Amdahl's law, which thread 0 adds up in SUM.
 *
 * Words after those of the subject, from JOB:
 *   ARRIVALS   arrivals at all meetings so far; written by every thread
 *   LAST       1: the trial is over. On the same line: COPIES, how many threads execute each unit, and STEPS
 *   RESULTS    one line per thread: the sum of its results in this job
 *   TABLE      TABLE_UNITS words that a scenario's `init` fills: one per unit, or as _phases.ts says
 */
import { start } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { cancelWait, commitWait, prepareWait, signal } from '../../src/atomics/eventcount.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import { pause } from '../../src/atomics/pause.ts';
import type { i32, Words } from '../../src/contract.ts';
import { ERRORS, EVENT, ITEMS, LATE_NS, OPS, PARAM, SCRATCH, STOP, SUM } from '../../src/lab/harness/protocol.ts';

export const MOST_THREADS: i32 = 64;
/** Parameters of every scenario here. */
export const THREADS: i32 = PARAM;
export const UNITS: i32 = PARAM + 1;

/** After any subject for MOST_THREADS. */
export const JOB: i32 = 4 * MOST_THREADS * LINE_WORDS;
const ARRIVALS: i32 = JOB;
const LAST: i32 = JOB + LINE_WORDS;
export const COPIES: i32 = LAST + 1;
/** For scenarios: the length of a unit in this trial. */
export const STEPS: i32 = LAST + 2;
const RESULTS: i32 = LAST + LINE_WORDS;
export const TABLE: i32 = RESULTS + MOST_THREADS * LINE_WORDS;
export const TABLE_UNITS: i32 = 4096;
export const ALL_WORDS: i32 = TABLE + TABLE_UNITS;

/** Own words, which persist across trials: the value of ARRIVALS at the end of the last meeting. */
const MET: i32 = SCRATCH;
/** In thread 0: the sum of the results of all units, computed by this thread alone; and 1 once it is known. */
const EXPECTED: i32 = SCRATCH + 1;
const IS_KNOWN: i32 = SCRATCH + 2;
/** The first of the units taken. */
export const FIRST: i32 = SCRATCH + 3;
/** Keeps the result of work, so that no compiler removes it. */
export const RESULT: i32 = SCRATCH + 5;

/** In thread 0: when the other threads had nothing left to do. */
const ALONE_SINCE_NS: i32 = SCRATCH + 4;

/** Spin iterations before parking, as in the parking barrier: about 10 µs. */
const SPINS: i32 = 200;

export function isExpectedKnown(mine: Words): boolean {
  return mine[IS_KNOWN] !== 0; // plain: own words, as below
}

/** Called by thread 0 before the first job. */
export function expectResult(mine: Words, sum: i32): void {
  mine[EXPECTED] = sum;
  mine[IS_KNOWN] = 1;
}

/** Waits until all threads are here and a job has started. Returns false if the trial is over; it has one job at least. */
export function nextJob(words: Words, control: Words, mine: Words, self: i32, beganNs: i32): boolean {
  const isFirst = mine[LATE_NS] === 0; // plain: own words, zeroed before each trial
  if (self === 0) {
    const stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
    words[LAST] = isFirst ? 0 : stop; // plain: see above
    start(words, mine[UNITS]); // plain: own words, as below
    if (!isFirst) mine[SUM] = (mine[SUM] + nowNs() - mine[ALONE_SINCE_NS]) | 0;
  }
  meet(words, control, mine);
  // What happened before all took part does not count: calibration, and threads that began late.
  if (isFirst) mine[LATE_NS] = (nowNs() - beganNs) | 0; // plain: own words
  return words[LAST] === 0; // plain: see above
}

/** Called by every thread when it gets no more units: once all units are finished, `units` others of the same job begin. */
export function restart(words: Words, control: Words, mine: Words, self: i32, units: i32): void {
  meet(words, control, mine);
  if (self === 0) start(words, units);
  meet(words, control, mine);
}

/** Called when a thread gets no more units, with the sum of its results and the operations that its units count as. */
export function endJob(words: Words, control: Words, mine: Words, self: i32, sum: i32, operations: i32): void {
  words[RESULTS + Math.imul(self, LINE_WORDS)] = sum; // plain: published by `meet`
  mine[OPS] = (mine[OPS] + operations) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = (mine[ITEMS] + 1) | 0;
  meet(words, control, mine);
  if (self !== 0) return;
  mine[ALONE_SINCE_NS] = nowNs(); // plain: own words, as below
  if (isWrong(words, mine)) mine[ERRORS] = (mine[ERRORS] + 1) | 0;
}

function isWrong(words: Words, mine: Words): boolean {
  const threads = mine[THREADS]; // plain: own words, as EXPECTED
  let sum: i32 = 0;
  // plain: published by `meet`; no thread writes its result again before the next job
  for (let thread: i32 = 0; thread < threads; thread++)
    sum = (sum + words[RESULTS + Math.imul(thread, LINE_WORDS)]) | 0;
  return sum !== Math.imul(mine[EXPECTED], words[COPIES]); // plain: constant after init
}

/** A barrier: no subject may be named here. A waiting thread parks soon, so that it does not slow down a sibling. */
export function meet(words: Words, control: Words, mine: Words): void {
  const all = (mine[MET] + mine[THREADS]) | 0; // plain: own words, as below
  mine[MET] = all;
  // [acq-rel] publishes this thread's writes; the last thread sees those of all
  if (((Atomics.add(words, ARRIVALS, 1) + 1) | 0) === all) {
    signal(control, EVENT);
    return;
  }
  for (let i: i32 = 0; i < SPINS; i++) {
    if (haveAllArrived(words, all)) return;
    pause();
  }
  // Ends with the last arrival: its signal follows its add, and the second check follows prepareWait.
  while (!haveAllArrived(words, all)) {
    const epoch = prepareWait(control, EVENT);
    if (haveAllArrived(words, all)) cancelWait(control, EVENT);
    else commitWait(control, EVENT, epoch);
  }
}

/** Threads that are already at the next meeting count too, so the number may be greater. */
function haveAllArrived(words: Words, all: i32): boolean {
  return ((Atomics.load(words, ARRIVALS) - all) | 0) >= 0; // [acquire] pairs with the adds in `meet`
}
