/**
 * Like `contended`, with several locks: each acquisition picks one at random, as a sharded table does. Each lock is followed by
 * the counter that it protects, on a cache line of its own. JavaScript only, since the dialect cannot address a part of the words.
 */

import { lock, unlock } from '#subject';
import { nowNs } from '../../src/atomics/clock.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import { stepsFor } from '../../src/atomics/steps-for.ts';
import { work } from '../../src/atomics/work.ts';
import type { i32, LockSpec, ScenarioSpec, Words } from '../../src/contract.ts';
import { awaitOthers, begin, isGathered, leave } from '../../src/lab/harness/gather.ts';
import { ERRORS, FAILED_TRIES, ITEMS, OPS, PARAM, SCRATCH, STOP, SUM } from '../../src/lab/harness/protocol.ts';
import { LOOK_MASK } from './_exclusion.ts';

const INSIDE_NS: i32 = PARAM;
const OUTSIDE_NS: i32 = PARAM + 1;
const LOCKS: i32 = PARAM + 2;
const THREADS: i32 = PARAM + 3;

/** In the first thread: the sum of the protected counters at the end of the last trial. */
const COUNTED: i32 = SCRATCH;
/** Keeps the result of the work, so that no compiler removes or moves it. */
const RESULT: i32 = SCRATCH + 1;

const MAX_LOCKS = 256;
const MAX_WORK_NS = 250_000;
/** 2^32 divided by the golden ratio: separates the random sequences of the threads. */
const SEED_STEP: i32 = -1640531527;

/** Each lock's words, with its counter's line at the end. */
function shardsOf(words: Words, locks: number): Words[] {
  const length = words.length / locks;
  return Array.from({ length: locks }, (_, nth) => words.subarray(nth * length, (nth + 1) * length));
}

/** A worker runs a single case, so it makes these views once. */
let known: readonly Words[] | undefined;

export function contend(words: Words, control: Words, mine: Words, self: i32): void {
  const beganNs = nowNs();
  known ??= shardsOf(words, mine[LOCKS]); // plain: own words, like the next three
  const shards = known;
  const inside = stepsFor(mine[INSIDE_NS]);
  const outside = stepsFor(mine[OUTSIDE_NS]);
  const counter = shards[0].length - LINE_WORDS;
  let drawn = (beganNs + Math.imul(self, SEED_STEP)) | 0;
  let times = 0;
  let before = -1; // acquisitions before all threads had joined; -1: not yet
  let failed = 0;
  let errors = 0;
  let x = self;
  let stop = begin(control, mine[THREADS]);
  while (stop === 0) {
    if (before < 0 && isGathered(control, mine, beganNs)) {
      before = times;
      failed = 0;
    }
    drawn = (Math.imul(drawn, 1664525) + 1013904223) | 0; // its upper bits are the better ones
    const shard = shards[Math.imul(drawn >>> 16, shards.length) >> 16];
    const tries = lock(shard, self);
    const seen = shard[counter]; // plain: ordered by the lock under test, like the store below
    x = work(inside, x);
    mine[RESULT] = x; // plain: own words; keeps compilers from moving the work past unlock
    shard[counter] = seen + 1;
    if (!unlock(shard, self) || tries < 0) errors++;
    failed = (failed + tries) | 0;
    times++;
    x = work(outside, x);
    mine[RESULT] = x; // plain: as above; keeps this work out of the critical section
    if ((times & LOOK_MASK) === 0) stop = Atomics.load(control, STOP); // [acquire] pairs with the main thread's store
  }
  mine[OPS] = before < 0 ? 0 : times - before; // plain: own words, published by the worker's add to FINISHED
  mine[ITEMS] = times;
  mine[FAILED_TRIES] = failed;
  mine[ERRORS] = errors;
  leave(control);
  if (self !== 0) return;
  awaitOthers(control, mine);
  const total = shards.reduce((sum, shard) => (sum + shard[counter]) | 0, 0); // plain: no thread holds a lock any more
  mine[SUM] = total - mine[COUNTED]; // plain: own words
  mine[COUNTED] = total;
}

export default {
  name: 'sharded',
  kind: 'lock',
  title: 'Several locks, picked at random',
  question: 'How many acquisitions per second do the threads make together on several locks?',
  metric: { name: 'acquisitions', unit: 'ops/s', better: 'higher' },
  operations: 'acquisitions',
  value: 'operations-over-time',
  sliceable: true,
  instances: 1,
  params: {
    threads: { default: 2, what: 'threads that contend for the locks', word: THREADS, min: 1 },
    locks: { default: 1, what: 'locks; each acquisition picks one at random', word: LOCKS, min: 1, max: MAX_LOCKS },
    insideNs: {
      default: 0,
      isWork: true,
      what: 'length of the critical section in nanoseconds',
      word: INSIDE_NS,
      max: MAX_WORK_NS,
    },
    outsideNs: {
      default: 0,
      isWork: true,
      what: 'think time between acquisitions in nanoseconds',
      word: OUTSIDE_NS,
      max: MAX_WORK_NS,
    },
  },
  roles: ({ threads }) => Array<string>(threads).fill('contend'),
  selves: ({ threads }) => [...Array(threads).keys()],
  refuses: ({ sharedBy, setNode }) => {
    if (sharedBy === 1) return 'it supports only one thread';
    return setNode ? 'only a single lock is told the NUMA nodes of its threads' : null;
  },
  sizeWords: (subject, { threads, locks }) =>
    locks * (Math.ceil(subject.sizeWords(threads) / LINE_WORDS) + 1) * LINE_WORDS,
  init(subject, words, params) {
    for (const shard of shardsOf(words, params.locks)) {
      subject.init?.(shard, params.threads);
      for (const [name, { word }] of Object.entries(subject.tunables ?? {})) shard[word] = params[name]; // plain: not shared yet
    }
  },
  limits: ({ locks, insideNs, outsideNs }) => ({ workNs: insideNs + outsideNs, serialNs: insideNs / locks }),
  violations: (threads) => {
    const times = threads.reduce((sum, one) => (sum + one.items) | 0, 0);
    const [{ sum: counted }] = threads;
    return [
      ...(counted === times ? [] : [`${times} acquisitions, but the protected counters show ${counted}`]),
      ...(threads.some(({ errors }) => errors > 0) ? ['calls by a holder failed'] : []),
    ];
  },
} satisfies ScenarioSpec<LockSpec>;
