/**
 * The workload of contended.ts, with every acquisition timed. A starved thread makes hardly any acquisitions, so no sample
 * and no percentile would show it. The trials are never sliced, because the end of a slice would cut a wait short.
 */

import { lock, unlock } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, LockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { ERRORS, ITEMS, PARAM, SCRATCH, STOP } from '../../src/lab/harness/protocol.ts';
import { countInside, finish, timesInside } from './_exclusion.ts';
import { AFTER_STOP, beginTiming, beginWait, completeSection, endWait, LONGEST_NS, OVERTAKEN } from './_waits.ts';

const INSIDE_NS: i32 = PARAM;
const OUTSIDE_NS: i32 = PARAM + 1;
/** Every n-th critical section is a long one; a power of two. */
const LONG_EVERY: i32 = PARAM + 2;
const LONG_US: i32 = PARAM + 3;
const THREADS: i32 = PARAM + 4;

/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT: i32 = SCRATCH + 1;

const MAX_WORK_NS: i32 = 250_000;

export function contend(words: Words, control: Words, mine: Words, self: i32): void {
  const beganNs: i32 = nowNs();
  const inside = stepsFor(mine[INSIDE_NS]); // plain: own words, like all of `mine` below
  const outside = stepsFor(mine[OUTSIDE_NS]);
  const long = stepsFor(Math.imul(mine[LONG_US], 1000));
  const longMask: i32 = mine[LONG_EVERY] === 0 ? -1 : (mine[LONG_EVERY] - 1) | 0; // -1: never
  let acquisitions: i32 = 0;
  let x: i32 = self;
  let stop: i32 = beginTiming(control, mine, mine[THREADS]);
  while (stop === 0) {
    beginWait(control, mine);
    const tries = lock(words, self);
    const seen = timesInside(control);
    endWait(control, mine, seen, beganNs);
    x = work((acquisitions & longMask) === longMask ? long : inside, x);
    mine[RESULT] = x; // keeps compilers from moving the work past unlock
    countInside(control, seen);
    completeSection(control, seen);
    if (!unlock(words, self) || tries < 0) mine[ERRORS] = mine[ERRORS] + 1;

    acquisitions = (acquisitions + 1) | 0;
    x = work(outside, x);
    mine[RESULT] = x; // keeps this work out of the critical section
    stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  mine[ITEMS] = acquisitions; // published by the worker's add to FINISHED
  finish(control, mine, self);
}

export default {
  name: 'waits',
  kind: 'lock',
  title: 'Longest wait for a lock',
  question: 'How long can a thread wait for the lock, and how often do others overtake it meanwhile?',
  metric: { name: 'acquisitions', unit: 'ops/s', better: 'higher' },
  operations: 'acquisitions',
  value: 'operations-over-time',
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that contend for the lock', word: THREADS },
    insideNs: { default: 0, isWork: true, what: 'length of the critical section in nanoseconds', word: INSIDE_NS },
    outsideNs: { default: 0, isWork: true, what: 'think time between acquisitions in nanoseconds', word: OUTSIDE_NS },
    longEvery: { default: 0, what: 'every n-th critical section is long (a power of two); 0: none', word: LONG_EVERY },
    longUs: { default: 0, what: 'length of a long critical section in microseconds', word: LONG_US },
  },
  roles: ({ threads }) => Array<string>(threads).fill('contend'),
  selves: ({ threads }) => Array.from({ length: threads }, (_, self) => self),
  refuses({ sharedBy }, { threads, insideNs, outsideNs, longEvery, longUs }) {
    if (sharedBy === 1 && threads > 1) return 'it supports only one thread';
    if ((longEvery & (longEvery - 1)) !== 0) return 'longEvery must be a power of two';
    return Math.max(insideNs, outsideNs, 1000 * longUs) > MAX_WORK_NS ? 'work must take from 0 to 250 µs' : null;
  },
  sizeWords: (subject, { threads }) => subject.sizeWords(threads),
  init: (subject, words, { threads }) => subject.init?.(words, threads),
  figures(threads) {
    const counts = threads.map((thread) => thread.counts ?? new Int32Array(AFTER_STOP + 1));
    const longest = counts.reduce((a, b) => (b[LONGEST_NS] > a[LONGEST_NS] ? b : a));
    // Even in FIFO order, the last waits outlast the trial. Its end has cut a wait short only if that thread was passed over.
    const isCutShort = longest[AFTER_STOP] !== 0 && longest[OVERTAKEN] >= threads.length;
    return { longestWaitNs: longest[LONGEST_NS], overtaken: longest[OVERTAKEN], waitCutShort: Number(isCutShort) };
  },
  limits({ insideNs, outsideNs, longEvery, longUs }) {
    const serialNs = longEvery === 0 ? insideNs : Math.min(insideNs, 1000 * longUs);
    return { workNs: serialNs + outsideNs, serialNs };
  },
  violations(threads) {
    const acquisitions = threads.reduce((sum, { items }) => (sum + items) | 0, 0);
    const [{ sum: counted }] = threads;
    const violations: string[] = [];
    if (counted !== acquisitions)
      violations.push(
        `${acquisitions} acquisitions, but the protected counter shows ${counted}: two threads held the lock at once`,
      );
    if (threads.some(({ errors }) => errors > 0)) violations.push('calls by the holder failed');
    return violations;
  },
} satisfies ScenarioSpec<LockSpec>;
