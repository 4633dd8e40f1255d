/** Two threads wait for each other: in turns with each eventcount, then with a semaphore, a condition, a latch and a once. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { createShared } from 'crosscore/arena';
import * as park from 'crosscore/atomics/eventcounts/park';
import * as parkAlwaysWake from 'crosscore/atomics/eventcounts/park-always-wake';
import * as pause from 'crosscore/atomics/eventcounts/pause';
import * as spin from 'crosscore/atomics/eventcounts/spin';
import * as spinThenPark from 'crosscore/atomics/eventcounts/spin-then-park';
import * as condition from 'crosscore/atomics/synchronizers/condition';
import * as latch from 'crosscore/atomics/synchronizers/latch';
import * as onceOnly from 'crosscore/atomics/synchronizers/once';
import * as semaphore from 'crosscore/atomics/synchronizers/semaphore';
import * as futex from 'crosscore/locks/futex';

const EVENTCOUNTS = [park, parkAlwaysWake, pause, spin, spinThenPark];
const TURNS = 20;

if (isMainThread) {
  useAlone();
  const shared = {
    turns: EVENTCOUNTS.map((eventcount) => [0, 1].map(() => createShared(eventcount.default, 2))),
    items: createShared(semaphore.default, 0),
    lock: createShared(futex.default, 2),
    changed: createShared(condition.default),
    finished: createShared(latch.default, 2),
    setUp: createShared(onceOnly.default),
    state: new Int32Array(new SharedArrayBuffer(8)),
  };
  const threads = [0, 1].map((self) => new Worker(new URL(import.meta.url), { workerData: { self, ...shared } }));
  await Promise.all(threads.map((thread) => once(thread, 'exit')));
  assert.equal(latch.isOpen(shared.finished), true);
  assert.deepEqual([...shared.state], [TURNS, 1]);
} else {
  const { self, turns, items, lock, changed, finished, setUp, state } = workerData;

  for (const [i, eventcount] of EVENTCOUNTS.entries()) {
    const [mine, other] = self === 0 ? turns[i] : turns[i].toReversed();
    for (let turn = 1; turn <= TURNS; turn++) {
      if (self === 1) eventcount.awaitCount(other, self, turn);
      eventcount.advance(mine, self);
      if (self === 0) eventcount.awaitCount(other, self, turn);
    }
  }

  for (let item = 0; item < TURNS; item++) (self === 0 ? semaphore.release : semaphore.acquire)(items, self);

  // Thread 0 counts even numbers on, thread 1 odd ones.
  for (let turn = self; turn < TURNS; turn += 2) {
    futex.lock(lock, self);
    while (state[0] !== turn) {
      const seen = condition.prepareWait(changed, self);
      futex.unlock(lock, self);
      condition.awaitNotified(changed, self, seen);
      futex.lock(lock, self);
    }
    state[0]++;
    futex.unlock(lock, self);
    (self === 0 ? condition.notifyOne : condition.notifyAll)(changed, self);
  }

  if (onceOnly.begin(setUp, self)) {
    state[1]++;
    onceOnly.complete(setUp, self);
  }
  assert.equal(state[1], 1);

  latch.countDown(finished, self);
  latch.awaitOpen(finished, self);
}

function useAlone() {
  const permits = createShared(semaphore.default, 2);
  semaphore.acquire(permits, 0);
  assert.equal(semaphore.tryAcquire(permits, 0), true);
  assert.equal(semaphore.tryAcquire(permits, 1), false);
  semaphore.release(permits, 1);
  assert.equal(semaphore.tryAcquire(permits, 1), true);

  const door = createShared(latch.default, 1);
  assert.equal(latch.isOpen(door), false);
  latch.countDown(door, 0);
  assert.equal(latch.isOpen(door), true);
  latch.awaitOpen(door, 1);

  const task = createShared(onceOnly.default);
  assert.equal(onceOnly.begin(task, 0), true);
  onceOnly.giveUp(task, 0);
  assert.equal(onceOnly.begin(task, 1), true);
  onceOnly.complete(task, 1);
  assert.equal(onceOnly.begin(task, 0), false);
}
