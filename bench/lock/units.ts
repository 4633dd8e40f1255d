/**
 * Threads that do `batch` units of work per acquisition, all of it in the critical section: the units belong to data
 * that the lock protects.
 */

import { lock, unlock } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, LockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { begin, isGathered } from '../../src/lab/harness/gather.ts';
import { ERRORS, FAILED_TRIES, ITEMS, OPS, PARAM, SCRATCH, STOP } from '../../src/lab/harness/protocol.ts';
import { countInside, finish, LOOK_MASK, timesInside } from './_exclusion.ts';

const THREADS: i32 = PARAM;
const BATCH: i32 = PARAM + 1;
const UNIT_STEPS: i32 = PARAM + 2;

/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT: i32 = SCRATCH + 1;

export function contend(words: Words, control: Words, mine: Words, self: i32): void {
  const beganNs = nowNs();
  const batch = mine[BATCH]; // plain: own words
  const steps = mine[UNIT_STEPS];
  let times: i32 = 0;
  let before: i32 = -1; // acquisitions before all threads had joined; -1: not yet
  let failed: i32 = 0;
  let errors: i32 = 0;
  let x: i32 = self;
  let stop: i32 = begin(control, mine[THREADS]);
  while (stop === 0) {
    if (before < 0 && isGathered(control, mine, beganNs)) before = times;
    const tries = lock(words, self);
    const seen = timesInside(control);
    for (let i: i32 = 0; i < batch; i++) x = work(steps, x);
    mine[RESULT] = x; // plain: own words; keeps compilers from moving the work past unlock
    countInside(control, seen);
    if (!unlock(words, self) || tries < 0) errors = (errors + 1) | 0;
    failed = (failed + tries) | 0;
    times = (times + 1) | 0;
    if ((times & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  mine[OPS] = before < 0 ? 0 : Math.imul((times - before) | 0, batch); // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = times;
  mine[FAILED_TRIES] = failed;
  mine[ERRORS] = errors;
  finish(control, mine, self);
}

export default {
  name: 'units',
  kind: 'lock',
  title: 'Units of work under a lock',
  question: 'What does a unit of work cost when k of them share one acquisition?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'units',
  value: 'operations-over-time',
  sliceable: true,
  steadyState: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that contend for the lock', word: THREADS },
    batch: { default: 1, what: 'units per acquisition', word: BATCH },
    unitSteps: { default: 8, what: 'the number of multiplications in each unit of work', word: UNIT_STEPS },
  },
  roles: ({ threads }) => Array<string>(threads).fill('contend'),
  selves: ({ threads }) => Array.from({ length: threads }, (_, self) => self),
  refuses: (lock, { threads, batch }) => {
    if (lock.sharedBy === 1 && threads > 1) return 'it supports only one thread';
    return batch >= 1 ? null : 'a critical section must have at least one unit';
  },
  sizeWords: (lock, { threads }) => lock.sizeWords(threads),
  init: (lock, words, { threads }) => lock.init?.(words, threads),
  violations: (threads) => {
    const times = threads.reduce((sum, one) => (sum + one.items) | 0, 0);
    const refused = threads.reduce((sum, one) => sum + one.errors, 0);
    return [
      ...(threads[0].sum !== times
        ? [`${times} acquisitions, but the counter protected by the lock shows ${threads[0].sum}`]
        : []),
      ...(refused > 0 ? [`${refused} calls by the holder failed`] : []),
    ];
  },
} satisfies ScenarioSpec<LockSpec>;
