/** A record of two words that belong together, changed by two threads under each lock. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { createShared } from 'crosscore/arena';
import * as parking from 'crosscore/atomics/barriers/parking';
import * as adaptive from 'crosscore/locks/adaptive';
import * as anderson from 'crosscore/locks/anderson';
import * as cTktTkt from 'crosscore/locks/c-tkt-tkt';
import * as clh from 'crosscore/locks/clh';
import * as futex from 'crosscore/locks/futex';
import * as hmcs from 'crosscore/locks/hmcs';
import * as mcs from 'crosscore/locks/mcs';
import * as mcsPark from 'crosscore/locks/mcs-park';
import * as recoverable from 'crosscore/locks/recoverable';
import * as rwDistributed from 'crosscore/locks/rw-distributed';
import * as rwPhaseFair from 'crosscore/locks/rw-phase-fair';
import * as rwTicket from 'crosscore/locks/rw-ticket';
import * as tas from 'crosscore/locks/tas';
import * as ticket from 'crosscore/locks/ticket';
import * as ticketPb from 'crosscore/locks/ticket-pb';
import * as ttas from 'crosscore/locks/ttas';
import * as ttasBackoff from 'crosscore/locks/ttas-backoff';

const LOCKS = [
  adaptive,
  anderson,
  cTktTkt,
  clh,
  futex,
  hmcs,
  mcs,
  mcsPark,
  recoverable,
  tas,
  ticket,
  ticketPb,
  ttas,
  ttasBackoff,
];
const RW_LOCKS = [rwDistributed, rwPhaseFair, rwTicket];
const THREADS = 2;
const ROUNDS = 50;

/** @typedef {import('crosscore/contract').LockSpec} LockSpec */

if (isMainThread) {
  for (const lock of LOCKS) useAlone(lock);
  for (const lock of RW_LOCKS) readTogether(lock);
  surviveHolder();

  const locks = [...LOCKS, ...RW_LOCKS].map((lock) => createShared(lock.default, THREADS));
  const records = locks.map(() => new Int32Array(new SharedArrayBuffer(8)));
  const barrier = createShared(parking.default, THREADS);
  const threads = Array.from(
    { length: THREADS },
    (_, self) => new Worker(new URL(import.meta.url), { workerData: { self, locks, records, barrier } }),
  );
  await Promise.all(threads.map((thread) => once(thread, 'exit')));
  for (const record of records) assert.deepEqual([...record], [THREADS * ROUNDS, -THREADS * ROUNDS]);
} else {
  const { self, locks, records, barrier } = workerData;
  for (const [i, lock] of [...LOCKS, ...RW_LOCKS].entries()) {
    parking.arriveAndWait(barrier, self);
    for (let round = 0; round < ROUNDS; round++) {
      if ('lock' in lock) {
        assert.ok(lock.lock(locks[i], self) >= 0);
        change(records[i]);
        assert.equal(lock.unlock(locks[i], self), true);
      } else {
        assert.ok(lock.writeLock(locks[i], self) >= 0);
        change(records[i]);
        lock.writeUnlock(locks[i], self);
        assert.ok(lock.readLock(locks[i], self) >= 0);
        assert.equal(records[i][0] + records[i][1], 0);
        lock.readUnlock(locks[i], self);
      }
    }
  }
}

function change(record) {
  assert.equal(record[0] + record[1], 0);
  record[0]++;
  record[1]--;
}

/**
 * What each function returns for a lock that is free, and for one that thread 0 holds.
 *
 * @param {{ default: LockSpec } & Pick<LockSpec, 'lock' | 'unlock' | 'tryLock' | 'lockFor' | 'setNode'>} lock
 */
function useAlone(lock) {
  const { detects } = lock.default;
  const words = createShared(lock.default, 3);
  lock.setNode?.(words, 1, 7);
  assert.equal(lock.lock(words, 0), 0);
  if (lock.tryLock) assert.equal(lock.tryLock(words, 1), false);
  if (lock.lockFor) assert.equal(lock.lockFor(words, 1, 100), false);
  if (detects === 'owner') {
    assert.equal(lock.lock(words, 0), -1);
    assert.equal(lock.unlock(words, 1), false);
  }
  assert.equal(lock.unlock(words, 0), true);
  if (detects !== 'nothing') assert.equal(lock.unlock(words, 0), false);

  for (const take of [
    () => lock.lock(words, 1) === 0,
    () => lock.tryLock?.(words, 1) ?? null,
    () => lock.lockFor?.(words, 1, 0) ?? null,
    () => lock.lockFor?.(words, 1, 100) ?? null,
  ]) {
    const taken = take();
    if (taken === null) continue;
    assert.equal(taken, true);
    assert.equal(lock.unlock(words, 1), true);
  }
}

/** @param {(typeof RW_LOCKS)[number]} lock */
function readTogether(lock) {
  const words = createShared(lock.default, 2);
  assert.equal(lock.readLock(words, 0), 0);
  assert.equal(lock.readLock(words, 1), 0);
  lock.readUnlock(words, 0);
  lock.readUnlock(words, 1);
  assert.equal(lock.writeLock(words, 1), 0);
  lock.writeUnlock(words, 1);
}

/** Thread 0 ends while it holds the lock; thread 1 learns of it and repairs the record. */
function surviveHolder() {
  const words = createShared(recoverable.default, 2);
  recoverable.lock(words, 0);
  assert.equal(recoverable.abandon(words, 1), false);
  assert.equal(recoverable.abandon(words, 0), true);
  assert.ok(recoverable.lock(words, 1) >= 0);
  assert.equal(recoverable.ownerDied(words), true);
  recoverable.repaired(words, 1);
  assert.equal(recoverable.ownerDied(words), false);
  assert.equal(recoverable.unlock(words, 1), true);
}
