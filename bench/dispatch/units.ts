/**
 * Units of work of a chosen length: dependent multiplications, which touch no memory. The length is calibrated in every
 * trial, and is that on the fastest thread.
 *
 * Operations are microseconds of work, not units, so that jobs of short and of long units compare: one thread needs a
 * microsecond for each, and what it needs beyond that is the cost of dispatch.
 */

import { take } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsForUnit } from '../../src/atomics/unit-steps.ts';
import { work } from '../../src/atomics/work.ts';
import type { DispatchSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { fastestSteps, offerSteps } from '../../src/lab/harness/fastest-steps.ts';
import { PARAM } from '../../src/lab/harness/protocol.ts';
import {
  ALL_WORDS,
  COPIES,
  endJob,
  expectResult,
  FIRST,
  isExpectedKnown,
  JOB,
  MOST_THREADS,
  meet,
  nextJob,
  RESULT,
  STEPS,
  TABLE,
  TABLE_UNITS,
  THREADS,
  UNITS,
} from './_jobs.ts';

const UNIT_NS: i32 = PARAM + 2;

/** The mean of the table's factors: a unit takes STEPS × its factor / MEAN. */
const MEAN: i32 = 1024;
const MEAN_BITS: i32 = 10;

/** The longest of exponentially distributed units, in terms of the mean: one in 20,000 would be longer. */
const LONGEST: i32 = 10;

export function execute(words: Words, control: Words, mine: Words, self: i32): void {
  const beganNs = nowNs();
  if (self === 0 && !isExpectedKnown(mine)) expectResult(mine, sumOfAll(mine[UNITS])); // plain: own words
  calibrate(words, control, mine, self);
  // Ends with the first job after STOP was set.
  while (nextJob(words, control, mine, self, beganNs)) {
    const steps = fastestSteps(words, STEPS);
    let sum: i32 = 0;
    let units: i32 = 0;
    let x: i32 = self;
    let count: i32 = take(words, self, mine, FIRST);
    // Ends when this thread gets no more units.
    while (count !== 0) {
      const first = mine[FIRST]; // plain: own words
      for (let i: i32 = 0; i < count; i++) {
        const unit = (first + i) | 0;
        x = work(lengthOf(words, unit, steps), x);
        mine[RESULT] = x; // plain: own words; keeps compilers from moving the work
        sum = (sum + resultOf(unit)) | 0;
      }
      units = (units + count) | 0;
      count = take(words, self, mine, FIRST);
    }
    const workNs = Math.imul(units, mine[UNIT_NS]); // plain: own words
    endJob(words, control, mine, self, sum, (workNs / 1000) | 0);
  }
}

/**
 * Thread 0 first calibrates while the others wait. Otherwise a core that two threads share would appear as shorter units
 * instead of as a lower speedup. Then all calibrate at once, in case another core is faster.
 */
function calibrate(words: Words, control: Words, mine: Words, self: i32): void {
  const unitNs = mine[UNIT_NS]; // plain: own words
  if (self === 0) words[STEPS] = stepsForUnit(unitNs); // plain: published by `meet`, before which no other thread uses it
  meet(words, control, mine);
  offerSteps(words, STEPS, stepsForUnit(unitNs));
}

/** `steps` × the unit's factor / MEAN, in two parts, since the product may exceed 32 bits. */
function lengthOf(words: Words, unit: i32, steps: i32): i32 {
  const factor = words[TABLE + (unit & (TABLE_UNITS - 1))]; // plain: constant after init
  return (Math.imul(steps >> MEAN_BITS, factor) + (Math.imul(steps & (MEAN - 1), factor) >> MEAN_BITS)) | 0;
}

/** Stands for the unit's result: the length of the work differs between trials. A lost unit cannot make up for another. */
function resultOf(unit: i32): i32 {
  const mixed = Math.imul(unit ^ 0x2545f491, 0x45d9f3b);
  return mixed ^ (mixed >> 15);
}

function sumOfAll(units: i32): i32 {
  let sum: i32 = 0;
  for (let unit: i32 = 0; unit < units; unit++) sum = (sum + resultOf(unit)) | 0;
  return sum;
}

export default {
  name: 'units',
  kind: 'dispatch',
  title: 'Units of work of a chosen length',
  question: 'How much work per second do all threads finish together?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'microseconds of work',
  value: 'operations-over-time',
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that take units', word: THREADS },
    units: { default: 200, what: 'units of a job', word: UNITS },
    unitNs: { default: 10_000, isWork: true, what: 'mean length of a unit in nanoseconds', word: UNIT_NS },
    exponential: { default: 0, what: '1: lengths are exponentially distributed; 0: all are equal' },
  },
  roles: ({ threads }) => Array<string>(threads).fill('execute'),
  selves: ({ threads }) => [...Array(threads).keys()],
  refuses: (dispatch, { threads, units, unitNs }) => {
    if (units < 1 || units > 2 ** 20) return 'a job must have from 1 to 2²⁰ units';
    if (unitNs < 1 || unitNs > 10_000_000) return 'a unit must take from 1 ns to 10 ms';
    if (units * unitNs > 1_000_000_000) return 'a job must take at most 1 s in one thread';
    if (threads < 1 || threads > MOST_THREADS) return `the jobs here are for 1 to ${MOST_THREADS} threads`;
    return dispatch.sizeWords(threads) <= JOB ? null : `it needs more than ${JOB} words`;
  },
  sizeWords: () => ALL_WORDS,
  init: (dispatch, words, { threads, units, exponential }) => {
    dispatch.init(words, threads);
    words[COPIES] = dispatch.assigns === 'every-thread' ? threads : 1; // plain: not shared yet
    let drawn = 1;
    const lengths = Array.from({ length: TABLE_UNITS }, () => {
      drawn = (Math.imul(drawn, 1664525) + 1013904223) | 0; // the same lengths in every run
      return exponential === 1 ? Math.min(-Math.log(((drawn >>> 0) + 1) / 2 ** 32), LONGEST) : 1;
    });
    const used = lengths.slice(0, units);
    // The same work in every job, however few its units are.
    const scale = (MEAN * used.length) / used.reduce((sum, one) => sum + one, 0);
    const factors = lengths.map((length) => Math.round(length * scale));
    words.set(factors, TABLE); // plain: not shared yet
  },
  figures: ([{ sum }]) => ({ serialNs: sum }),
  limits: () => ({ workNs: 1000 }),
  violations: ([{ errors, items }]) =>
    errors > 0 ? [`${errors} of ${items} jobs had another result than in one thread`] : [],
} satisfies ScenarioSpec<DispatchSpec>;
