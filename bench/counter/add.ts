/**
 * All threads add 1, as fast as they can or with some work between additions. At the end thread 0 reads the counter: it
 * must have grown by the sum of all additions.
 */

import { add, read } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { CounterSpec, i32, ScenarioSpec, Words } from '../../src/contract.ts';
import { awaitOthers, begin, isGathered, leave } from '../../src/lab/harness/gather.ts';
import { FAILED_TRIES, ITEMS, LOOK_MASK, OPS, PARAM, SCRATCH, STOP, SUM } from '../../src/lab/harness/protocol.ts';

const THINK_NS: i32 = PARAM;
const THREADS: i32 = PARAM + 1;
/** Private to thread 0: the count at the end of the last trial; initially 0, like the counter. */
const COUNTED: i32 = SCRATCH;
/** Keeps the result of the work between additions, so that no compiler removes it. */
const THOUGHT: i32 = SCRATCH + 1;

export function count(counter: Words, control: Words, mine: Words, self: i32): void {
  addUntilStop(counter, control, mine, self);
}

/** `count`, then stores in SUM by how much the counter has grown in this trial. */
export function countAndProve(counter: Words, control: Words, mine: Words, self: i32): void {
  addUntilStop(counter, control, mine, self);
  awaitOthers(control, mine);
  const total = read(counter);
  mine[SUM] = (total - mine[COUNTED]) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[COUNTED] = total;
}

function addUntilStop(counter: Words, control: Words, mine: Words, self: i32): void {
  const beganNs: i32 = nowNs();
  const steps = stepsFor(mine[THINK_NS]); // plain: own words
  let added: i32 = 0;
  let before: i32 = -1; // additions before all threads had joined; -1: not yet
  let failed: i32 = 0;
  let thought: i32 = self;
  let stop: i32 = begin(control, mine[THREADS]);
  while (stop === 0) {
    if (before < 0 && isGathered(control, mine, beganNs)) {
      before = added;
      failed = 0;
    }
    failed = (failed + add(counter, self, 1)) | 0;
    added = (added + 1) | 0;
    if (steps !== 0) {
      thought = work(steps, thought);
      mine[THOUGHT] = thought; // plain: own words; keeps compilers from moving the work
    }
    if ((added & LOOK_MASK) === 0) {
      stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
      if (LOOK_MASK !== 0 && steps === 0 && before >= 0 && stop === 0) {
        failed = (failed + addRepeatedly(counter, self, LOOK_MASK)) | 0;
        added = (added + LOOK_MASK) | 0;
      }
    }
  }
  mine[OPS] = before < 0 ? 0 : (added - before) | 0; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = added;
  mine[FAILED_TRIES] = failed;
  leave(control); // all additions are done
}

/** Returns the failed attempts. It is a bare loop, since the checks above take as long as an addition to a per-thread counter. */
function addRepeatedly(counter: Words, self: i32, times: i32): i32 {
  let failed: i32 = 0;
  for (let i: i32 = 0; i < times; i++) failed = (failed + add(counter, self, 1)) | 0;
  return failed;
}

export default {
  name: 'add',
  kind: 'counter',
  title: 'All threads add to one counter',
  question: 'How many additions per second do all threads make together?',
  metric: { name: 'throughput', unit: 'ops/s', better: 'higher' },
  operations: 'additions',
  value: 'operations-over-time',
  sliceable: true,
  steadyState: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that add', word: THREADS },
    thinkNs: { default: 0, isWork: true, what: 'nanoseconds of work between additions of a thread', word: THINK_NS },
  },
  roles: ({ threads }) => Array.from({ length: threads }, (_, rank) => (rank === 0 ? 'countAndProve' : 'count')),
  selves: ({ threads }) => [...Array(threads).keys()],
  refuses: (_counter, { threads, thinkNs }) => {
    if (threads < 1) return 'at least one thread must add';
    return thinkNs >= 0 && thinkNs <= 250_000 ? null : 'work between additions must take from 0 to 250,000 ns';
  },
  sizeWords: (counter, { threads }) => counter.sizeWords(threads),
  init: (counter, words, { threads }) => counter.init?.(words, threads),
  figures: (threads, _params, counter) => {
    if (counter.updates !== 'lossy') return {};
    // Unlike `ops`, these include the additions before all threads had joined, as the counter does.
    const additions = threads.reduce((sum, { items }) => sum + items, 0);
    const lost = (additions - threads[0].sum) | 0; // sums wrap, like the counter
    return { additions, lost, lostShare: lost / additions };
  },
  limits: ({ thinkNs }) => ({ workNs: thinkNs, maxFigures: { lostShare: 1 } }),
  violations: (threads, _params, counter) => {
    if (counter.updates !== 'exact') return [];
    const added = threads.reduce((sum, { items }) => (sum + items) | 0, 0);
    const [{ sum: grown }] = threads;
    return added === grown ? [] : [`${added} additions were made, but the counter has grown by ${grown}`];
  },
} satisfies ScenarioSpec<CounterSpec>;
