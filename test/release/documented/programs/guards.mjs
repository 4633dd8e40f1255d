/** Guards of the mutex, the semaphore and the reader-writer lock, and a barrier that times out. */
import assert from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { barrier, latch, mutex, open, rwlock, semaphore } from 'crosscore';

if (isMainThread) {
  const lock = mutex();
  {
    using _guard = lock.guard();
    assert.equal(lock.isHeld, true);
  }
  assert.equal(lock.isHeld, false);
  /** @type {import('crosscore').Guard} */
  const guard = await lock.lockAsync();
  guard.release();
  guard.release();
  assert.equal(lock.isHeld, false);

  const permits = semaphore(2);
  {
    using _first = permits.guard();
    using _second = await permits.acquireAsync();
    assert.equal(permits.available, 0);
  }
  assert.equal(permits.available, 2);

  const table = rwlock();
  for (const acquire of [table.readGuard, table.writeGuard, table.readGuardAsync, table.writeGuardAsync])
    (await acquire.call(table))[Symbol.dispose]();

  const step = barrier(2);
  assert.equal(step.wait(1), false);
  await assert.rejects(step.waitAsync({ signal: AbortSignal.abort() }), { name: 'AbortError' });

  const shared = { lock, permits, table, step, tried: latch(1) };
  const held = [lock.guard(), permits.guard(), permits.guard(), table.writeGuard()];
  new Worker(new URL(import.meta.url), { workerData: shared });
  await shared.tried.waitAsync();
  for (const one of held) one.release();
  await step.waitAsync();
} else {
  const { lock, permits, table, step, tried } = open(workerData);
  const timedOut = { name: 'TimeoutError' };
  assert.throws(() => lock.guard(1), timedOut);
  assert.throws(() => permits.guard(1), timedOut);
  assert.throws(() => table.readGuard(1), timedOut);
  assert.throws(() => table.writeGuard(1), timedOut);
  tried.countDown();
  table.writeGuard().release();
  assert.equal(step.wait(), true);
}
