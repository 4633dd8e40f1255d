/** A job queue between two threads, once with each ring. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { createRing } from 'crosscore/arena';
import { relax, STAY_AWAY } from 'crosscore/atomics/backoff';
import { cancelWait, commitWait, prepareWait, signal } from 'crosscore/atomics/eventcount';
import * as broadcast from 'crosscore/ringbuf/broadcast';
import * as mpmcMutex from 'crosscore/ringbuf/mpmc-mutex';
import * as mpmcVyukov from 'crosscore/ringbuf/mpmc-vyukov';
import * as mpscVyukov from 'crosscore/ringbuf/mpsc-vyukov';
import * as spscBatched from 'crosscore/ringbuf/spsc-batched';
import * as spscCached from 'crosscore/ringbuf/spsc-cached';
import * as spscCachedPacked from 'crosscore/ringbuf/spsc-cached-packed';
import * as spscFastforward from 'crosscore/ringbuf/spsc-fastforward';
import * as spscLamport from 'crosscore/ringbuf/spsc-lamport';
import * as spscPadded from 'crosscore/ringbuf/spsc-padded';
import * as msQueue from 'crosscore/structures/ms-queue';

const RINGS = [
  broadcast,
  mpmcMutex,
  mpmcVyukov,
  mpscVyukov,
  spscBatched,
  spscCached,
  spscCachedPacked,
  spscFastforward,
  spscLamport,
  spscPadded,
  msQueue,
];
const JOBS = 200;

/** @typedef {import('crosscore/contract').Words} Words */

if (isMainThread) {
  for (const ring of RINGS) useAlone(ring);
  seeAllTwice();
  const queues = RINGS.map((ring) => createRing(ring.default, 16));
  const idle = new Int32Array(new SharedArrayBuffer(2 * 4));
  const threads = ['producer', 'consumer'].map(
    (role) => new Worker(new URL(import.meta.url), { workerData: { role, queues, idle } }),
  );
  await Promise.all(threads.map((thread) => once(thread, 'exit')));
} else {
  const { role, queues, idle } = workerData;
  for (const [i, ring] of RINGS.entries()) (role === 'producer' ? produce : consume)(ring, queues[i], idle);
}

/**
 * A ring of 8 slots: full after 8 items, empty after as many.
 *
 * @param {(typeof RINGS)[number]} ring
 */
function useAlone(ring) {
  const queue = createRing(ring.default, 8);
  const into = new Int32Array(16).fill(-1);
  assert.equal(ring.tryPop(queue, 0, into, 0), false);
  assert.equal(ring.popMany(queue, 0, into, 0, 4), 0);
  assert.equal(into[0], -1);

  for (let job = 10; job < 18; job++) assert.equal(ring.tryPush(queue, 0, job), true);
  assert.equal(ring.tryPush(queue, 0, 18), false);
  ring.flush(queue, 0);
  assert.equal(ring.size(queue), 8);
  assert.equal(ring.tryPop(queue, 0, into, 1), true);
  assert.equal(ring.popMany(queue, 0, into, 2, 3), 3);
  assert.equal(ring.popMany(queue, 0, into, 5, 9), 4);
  assert.deepEqual([...into.subarray(0, 10)], [-1, 10, 11, 12, 13, 14, 15, 16, 17, -1]);
  assert.equal(ring.tryPop(queue, 0, into, 0), false);

  const jobs = Int32Array.from({ length: 12 }, (_, i) => -i);
  assert.equal(ring.pushMany(queue, 0, jobs, 1, 5), 5);
  assert.equal(ring.pushMany(queue, 0, jobs, 6, 5), 3);
  assert.equal(ring.popMany(queue, 0, into, 0, 16), 8);
  assert.deepEqual([...into.subarray(0, 8)], [-1, -2, -3, -4, -5, -6, -7, -8]);
}

/** Two consumers see every item, and the slower one holds the producer up. */
function seeAllTwice() {
  const queue = createRing(broadcast.default, 2, 2);
  const into = new Int32Array(2);
  assert.equal(broadcast.pushMany(queue, 0, Int32Array.of(5, 6, 7), 0, 3), 2);
  assert.equal(broadcast.popMany(queue, 0, into, 0, 2), 2);
  assert.equal(broadcast.tryPush(queue, 0, 7), false);
  assert.equal(broadcast.tryPop(queue, 1, into, 0), true);
  assert.equal(into[0], 5);
  assert.equal(broadcast.tryPush(queue, 0, 7), true);
}

/** @type {(ring: (typeof RINGS)[number], queue: Words, idle: Words) => void} */
function produce(ring, queue, idle) {
  const nap = new Int32Array(new SharedArrayBuffer(4));
  let paused = 0;
  for (let job = 1; job <= JOBS; job++) {
    while (!ring.tryPush(queue, 0, job)) paused = relax(nap, 0, paused, STAY_AWAY);
    paused = 0;
    ring.flush(queue, 0);
    signal(idle, 0);
  }
}

/** @type {(ring: (typeof RINGS)[number], queue: Words, idle: Words) => void} */
function consume(ring, queue, idle) {
  const job = new Int32Array(1);
  for (let expected = 1; expected <= JOBS; expected++) {
    while (!ring.tryPop(queue, 0, job, 0)) {
      const epoch = prepareWait(idle, 0);
      if (ring.tryPop(queue, 0, job, 0)) {
        cancelWait(idle, 0);
        break;
      }
      commitWait(idle, 0, epoch);
    }
    assert.equal(job[0], expected);
  }
}
