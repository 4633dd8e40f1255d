/**
 * Threads that update several cache lines under one lock, so that a handoff moves the data as well as the lock. Their think
 * time is uniformly distributed from 0 to twice its mean, so they do not settle into a fixed order.
 *
 * Each line holds a counter, and every critical section increments them all. After a trial, each must equal the number of
 * acquisitions.
 */

import { lock, unlock } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, LockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { awaitOthers, begin, isGathered, leave } from '../../src/lab/harness/gather.ts';
import {
  COUNTS,
  COUNTS_KEPT,
  ERRORS,
  FAILED_TRIES,
  ITEMS,
  OPS,
  PARAM,
  SCRATCH,
  STOP,
  SUM,
} from '../../src/lab/harness/protocol.ts';
import { LOOK_MASK } from './_exclusion.ts';

const DATA_LINES: i32 = PARAM;
const OUTSIDE_NS: i32 = PARAM + 1;
const THREADS: i32 = PARAM + 2;

/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT: i32 = SCRATCH;
const HANDOFFS: i32 = COUNTS;
/** The first thread counts here the lines that differ from the first line after a trial. */
const UNEQUAL_LINES: i32 = COUNTS + 1;

/** The data follows this much room for the lock, so every lock finds it at the same offset. */
const LOCK_LINES: i32 = 256;
const LOCK_LINES_PER_THREAD: i32 = 4;

/** 2^32 divided by the golden ratio separates the random sequences of the threads. */
const SEED_STEP: i32 = -1640531527;

export function contend(words: Words, control: Words, mine: Words, self: i32): void {
  const beganNs: i32 = nowNs();
  const threads = mine[THREADS]; // plain: own words, like all of `mine` below
  const first = dataOffset(threads);
  const end: i32 = (first + Math.imul(mine[DATA_LINES], LINE_WORDS)) | 0;
  const meanSteps = stepsFor(mine[OUTSIDE_NS]);
  let random: i32 = (beganNs + Math.imul(self, SEED_STEP)) | 0;
  let acquisitions: i32 = 0;
  let before: i32 = -1; // acquisitions before all threads had joined; -1: not yet
  let lastWritten: i32 = 0;
  let x: i32 = self;
  let stop: i32 = begin(control, threads);
  while (stop === 0) {
    if (before < 0 && isGathered(control, mine, beganNs)) {
      before = acquisitions;
      mine[FAILED_TRIES] = 0;
      mine[HANDOFFS] = 0;
    }
    const tries = lock(words, self);
    const seen = incrementLines(words, first, end);
    if (!unlock(words, self) || tries < 0) mine[ERRORS] = mine[ERRORS] + 1;

    if (tries > 0) mine[FAILED_TRIES] = mine[FAILED_TRIES] + tries;
    if (seen !== lastWritten) mine[HANDOFFS] = mine[HANDOFFS] + 1;
    lastWritten = (seen + 1) | 0;
    acquisitions = (acquisitions + 1) | 0;

    random = (Math.imul(random, 1664525) + 1013904223) | 0;
    x = work(thinkSteps(meanSteps, random), x);
    mine[RESULT] = x; // keeps this work out of the critical section
    // [acquire] pairs with the main thread's store
    if ((acquisitions & LOOK_MASK) === 0) stop = Atomics.load(control, STOP);
  }
  // All threads may have joined while this one waited, just before the end.
  if (before < 0) mine[HANDOFFS] = 0;
  if (before < 0 && isGathered(control, mine, beganNs)) before = acquisitions;
  mine[OPS] = before < 0 ? 0 : (acquisitions - before) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = acquisitions;
  mine[UNEQUAL_LINES] = 0;
  mine[COUNTS_KEPT] = 2;
  leave(control);
  if (self !== 0) return;
  awaitOthers(control, mine);
  verifyAndClear(words, mine, first, end);
}

function dataOffset(threads: i32): i32 {
  return Math.imul((LOCK_LINES + Math.imul(threads, LOCK_LINES_PER_THREAD)) | 0, LINE_WORDS);
}

/** Returns the first line's old value. That line is written last, so any overlap of two holders loses an update. */
function incrementLines(words: Words, first: i32, end: i32): i32 {
  const seen = words[first]; // plain: ordered by the lock under test, like the accesses below
  for (let at: i32 = (first + LINE_WORDS) | 0; at < end; at = (at + LINE_WORDS) | 0) words[at] = (words[at] + 1) | 0;
  words[first] = (seen + 1) | 0;
  return seen;
}

/** Scales the mean by one of 1/256, 3/256 … 511/256, and rounds. The generator's upper bits are its most random ones. */
function thinkSteps(meanSteps: i32, random: i32): i32 {
  const factor: i32 = ((random >> 23) & 511) | 1;
  return (Math.imul(meanSteps, factor) + 128) >> 8;
}

function verifyAndClear(words: Words, mine: Words, first: i32, end: i32): void {
  const total = words[first]; // plain: all other threads have left, and the next start barrier publishes the stores below
  mine[SUM] = total; // plain: own words
  for (let at: i32 = first; at < end; at = (at + LINE_WORDS) | 0) {
    if (words[at] !== total) mine[UNEQUAL_LINES] = mine[UNEQUAL_LINES] + 1;
    words[at] = 0;
  }
}

export default {
  name: 'protected-data',
  kind: 'lock',
  title: 'A lock that protects data',
  question: 'How many acquisitions per second do the threads make together if each updates several cache lines?',
  metric: { name: 'acquisitions', unit: 'ops/s', better: 'higher' },
  operations: 'acquisitions',
  value: 'operations-over-time',
  sliceable: true,
  steadyState: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that contend for the lock', word: THREADS, min: 1 },
    dataLines: { default: 16, what: 'cache lines that the holder updates', word: DATA_LINES, min: 1, max: 1024 },
    outsideNs: {
      default: 200,
      isWork: true,
      what: 'mean of the random think time in nanoseconds',
      word: OUTSIDE_NS,
      max: 250_000,
    },
  },
  roles: ({ threads }) => Array<string>(threads).fill('contend'),
  selves: ({ threads }) => [...Array(threads).keys()],
  refuses: (subject, { threads }) => {
    if (subject.sharedBy === 1 && threads > 1) return 'it supports only one thread';
    const maxWords = dataOffset(threads);
    return subject.sizeWords(threads) > maxWords ? `the lock must fit into ${maxWords} words` : null;
  },
  sizeWords: (_subject, { threads, dataLines }) => dataOffset(threads) + dataLines * LINE_WORDS,
  protectedWord: ({ threads }) => dataOffset(threads),
  init: (subject, words, { threads }) => subject.init?.(words, threads),
  figures: (threads) => {
    const ops = threads.reduce((sum, thread) => sum + thread.ops, 0);
    return { changedHands: threads.reduce((sum, { counts }) => sum + (counts?.[0] ?? 0), 0) / ops };
  },
  // The random think times of a short trial can average less than their mean.
  limits: ({ outsideNs }) => ({ workNs: outsideNs / 2, maxFigures: { changedHands: 1 } }),
  violations: (threads) => {
    const acquisitions = threads.reduce((sum, { items }) => (sum + items) | 0, 0);
    const [{ sum: updates, counts }] = threads;
    const violations: string[] = [];
    if (updates !== acquisitions)
      violations.push(
        `${acquisitions} acquisitions, but the protected data shows ${updates}: two threads held it at once`,
      );
    else if (counts?.[UNEQUAL_LINES - COUNTS]) violations.push('some lines of the protected data have lost updates');
    if (threads.some(({ errors }) => errors > 0)) violations.push('calls by the holder failed');
    return violations;
  },
} satisfies ScenarioSpec<LockSpec>;
