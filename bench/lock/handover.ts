/**
 * Handoff latency. The holder records the time just before it unlocks; the next holder, if it is another thread, reads
 * the clock just after it has acquired the lock. That interval contains one unlock and one clock read. A clock read can
 * take longer than the handoff, so its cost (`clockNs`) is measured in each trial and subtracted.
 *
 * If a lock lets the releasing thread reacquire it, only acquisitions by another thread are measured: the wake-up of a
 * sleeper is not included as long as the old holder keeps reacquiring. `changedHands` is the share of those acquisitions.
 */

import { lock, unlock } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, LockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { begin } from '../../src/lab/harness/gather.ts';
import {
  COUNTS,
  COUNTS_KEPT,
  ERRORS,
  FAILED_TRIES,
  GUARDED,
  ITEMS,
  OPS,
  PARAM,
  SAMPLES,
  SAMPLES_CAPACITY,
  SAMPLES_TAKEN,
  SCRATCH,
  STOP,
  TRIAL,
} from '../../src/lab/harness/protocol.ts';
import { countInside, finish, LOOK_MASK, timesInside } from './_exclusion.ts';

const INSIDE_NS: i32 = PARAM;
const OUTSIDE_NS: i32 = PARAM + 1;
const THREADS: i32 = PARAM + 2;

// After the counter of _exclusion.ts, on the same line: the lock under test orders all accesses.
/** The last holder: its `self` + 1. */
const LAST: i32 = GUARDED + 1;
/** When it released the lock. */
const LEFT_NS: i32 = GUARDED + 2;
/** In which trial: the time between two trials is not a handoff. */
const LEFT_TRIAL: i32 = GUARDED + 3;

/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT: i32 = SCRATCH + 1;

/** Several reads are timed together, since a clock may tick less often than it can be read. */
const CLOCK_READS: i32 = 16;
const CLOCK_PROBES: i32 = 8;

/** What a clock read takes: the shortest of several probes, since interruptions only add time. */
function clockReadNs(): i32 {
  let shortestNs: i32 = 0x7fffffff;
  for (let probe: i32 = 0; probe < CLOCK_PROBES; probe++) {
    const startNs = nowNs();
    let endNs: i32 = startNs;
    for (let i: i32 = 0; i < CLOCK_READS; i++) endNs = nowNs();
    shortestNs = Math.min(shortestNs, (endNs - startNs) | 0);
  }
  return (shortestNs / CLOCK_READS) | 0;
}

export function handOver(words: Words, control: Words, mine: Words, self: i32): void {
  const inside = stepsFor(mine[INSIDE_NS]); // plain: own words
  const outside = stepsFor(mine[OUTSIDE_NS]);
  const clockNs = clockReadNs();
  // [relaxed] published by the start line
  const trial = Atomics.load(control, TRIAL);
  const me: i32 = (self + 1) | 0;
  let times: i32 = 0;
  let failed: i32 = 0;
  let errors: i32 = 0;
  let samples: i32 = 0;
  let x: i32 = self;
  let stop: i32 = begin(control, mine[THREADS]); // plain: own words
  while (stop === 0) {
    const tries = lock(words, self);
    const gotNs = nowNs();
    // plain: only the holder accesses the words of GUARDED
    if (control[LAST] !== me && control[LEFT_TRIAL] === trial) {
      mine[SAMPLES + (samples & (SAMPLES_CAPACITY - 1))] = (gotNs - control[LEFT_NS] - clockNs) | 0; // plain: own words
      samples = (samples + 1) | 0;
    }
    const seen = timesInside(control);
    x = work(inside, x);
    mine[RESULT] = x; // plain: own words; keeps compilers from moving the work past unlock
    countInside(control, seen);
    control[LAST] = me; // plain: as above
    control[LEFT_TRIAL] = trial;
    control[LEFT_NS] = nowNs();
    if (!unlock(words, self) || tries < 0) errors = (errors + 1) | 0;
    failed = (failed + tries) | 0;
    times = (times + 1) | 0;
    x = work(outside, x);
    mine[RESULT] = x; // plain: as above; keeps this work out of the critical section
    if ((times & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  mine[OPS] = samples; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = times;
  mine[FAILED_TRIES] = failed;
  mine[ERRORS] = errors;
  mine[SAMPLES_TAKEN] = samples;
  mine[COUNTS] = clockNs;
  mine[COUNTS_KEPT] = 1;
  finish(control, mine, self);
}

export default {
  name: 'handover',
  kind: 'lock',
  title: 'Handoff latency',
  question: 'How long does a handoff take, from one thread’s unlock to the next thread’s acquisition?',
  metric: { name: 'handoff', unit: 'ns', better: 'lower' },
  operations: 'handoffs',
  value: 'median-sample',
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that contend for the lock', word: THREADS },
    insideNs: { default: 500, isWork: true, what: 'length of the critical section in nanoseconds', word: INSIDE_NS },
    outsideNs: { default: 250, isWork: true, what: 'think time between acquisitions in nanoseconds', word: OUTSIDE_NS },
  },
  roles: ({ threads }) => Array<string>(threads).fill('handOver'),
  selves: ({ threads }) => Array.from({ length: threads }, (_, self) => self),
  refuses: (lock, { threads, insideNs, outsideNs }) => {
    if (lock.sharedBy === 1) return 'it supports only one thread';
    if (threads < 2) return 'a handoff needs at least two threads';
    return [insideNs, outsideNs].every((ns) => ns >= 0 && ns <= 250_000) ? null : 'work must take from 0 to 250 µs';
  },
  sizeWords: (lock, { threads }) => lock.sizeWords(threads),
  init: (lock, words, { threads }) => lock.init?.(words, threads),
  figures: (threads) => {
    const [changed, all] = [threads.map(({ ops }) => ops), threads.map(({ items }) => items)].map((counts) =>
      counts.reduce((sum, one) => sum + one, 0),
    );
    return { changedHands: all === 0 ? 0 : changed / all, clockNs: threads[0].counts?.[0] ?? Number.NaN };
  },
  limits: () => ({ maxFigures: { changedHands: 1 } }),
  violations: (threads) => {
    const times = threads.reduce((sum, one) => (sum + one.items) | 0, 0);
    const refused = threads.reduce((sum, one) => sum + one.errors, 0);
    return [
      ...(threads[0].sum !== times
        ? [
            `${times} acquisitions, but the counter protected by the lock shows ${threads[0].sum}: two threads held it at once`,
          ]
        : []),
      ...(refused > 0 ? [`${refused} calls by the holder failed`] : []),
    ];
  },
} satisfies ScenarioSpec<LockSpec>;
