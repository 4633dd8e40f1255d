/** Every method of `mutex()`, `rwlock()` and `semaphore()`: two threads add to plain words under each. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { latch, mutex, open, rwlock, semaphore } from 'crosscore';
import ticket from 'crosscore/locks/ticket';

const ADDITIONS = 200;
const ABORTED = { signal: AbortSignal.abort() };

if (isMainThread) {
  await useMutex();
  await useSemaphore();
  await addInTwoThreads();
  await repairAfterOwnerEnded();
} else if (workerData.role === 'adder') {
  const { lock, shared, permit, sums } = open(workerData);
  for (let i = 0; i < ADDITIONS; i++) {
    lock.run(() => sums[0]++);
    shared.write(() => sums[1]++);
    permit.run(() => sums[2]++);
  }
} else {
  const { lock, held, mayEnd } = open(workerData);
  lock.lock();
  held.countDown();
  mayEnd.wait();
}

async function useMutex() {
  /** @type {import('crosscore').MutexOptions} */
  const options = { threads: 2, algorithm: 'ttas' };
  assert.equal(mutex(options).threads, 2);
  assert.equal(mutex().algorithm, 'futex');
  /** @type {import('crosscore').Mutex[]} */
  const locks = [mutex(), mutex(options), mutex({ algorithm: ticket })];
  for (const lock of locks) {
    for (const acquire of [() => lock.lock(), () => lock.lock(1000), () => lock.tryLock()]) {
      assert.equal(acquire(), true);
      assert.equal(lock.isHeld, true);
      lock.unlock();
      assert.equal(lock.isHeld, false);
    }
    await lock.lockAsync();
    lock.unlock();
    /** @type {import('crosscore').Section<boolean>} */
    const section = () => lock.isHeld;
    assert.equal(lock.run(section, 1000), true);
    assert.equal(await lock.runAsync(async () => lock.isHeld), true);
    assert.throws(() => lock.run(() => assert.fail('in the critical section')), /in the critical section/);
    assert.equal(lock.isHeld, false);
    lock.leave();
  }
}

async function useSemaphore() {
  /** @type {import('crosscore').Semaphore} */
  const slots = semaphore(3);
  assert.equal(slots.permits, 3);
  assert.equal(slots.acquire(), true);
  assert.equal(slots.tryAcquire(), true);
  await slots.acquireAsync();
  assert.equal(slots.available, 0);
  assert.equal(slots.tryAcquire(), false);
  assert.equal(slots.acquire(1), false);
  assert.throws(() => slots.run(() => {}, 1), { name: 'TimeoutError' });
  await assert.rejects(slots.acquireAsync(ABORTED), { name: 'AbortError' });
  slots.release();
  slots.release(1);
  assert.equal(await slots.runAsync(async () => slots.available), 1);
  assert.equal(slots.available, 2);
}

async function addInTwoThreads() {
  /** @type {import('crosscore').RwLock} */
  const shared = rwlock();
  const [lock, permit] = [mutex(), semaphore(1)];
  const sums = new Int32Array(new SharedArrayBuffer(3 * 4)); // plain accesses: each word has its lock
  const worker = new Worker(new URL(import.meta.url), { workerData: { role: 'adder', lock, shared, permit, sums } });
  const exited = once(worker, 'exit');
  await once(worker, 'online');
  for (let i = 0; i < ADDITIONS; i++) {
    await lock.runAsync(() => sums[0]++);
    await shared.writeAsync(() => sums[1]++);
    await permit.runAsync(() => sums[2]++);
  }
  await exited;
  assert.deepEqual([...sums], [2 * ADDITIONS, 2 * ADDITIONS, 2 * ADDITIONS]);
  assert.equal(
    shared.read(() => sums[1], 1000),
    2 * ADDITIONS,
  );
  assert.equal(await shared.readAsync(async () => sums[1]), 2 * ADDITIONS);
}

async function repairAfterOwnerEnded() {
  const [lock, held, mayEnd] = [mutex({ algorithm: 'recoverable' }), latch(1), latch(1)];
  const worker = new Worker(new URL(import.meta.url), { workerData: { role: 'owner', lock, held, mayEnd } });
  await held.waitAsync();
  assert.equal(lock.tryLock(), false);
  assert.equal(lock.lock(1), false);
  assert.throws(() => lock.run(() => {}, 1), { name: 'TimeoutError' });
  await assert.rejects(lock.lockAsync(ABORTED), { name: 'AbortError' });
  mayEnd.countDown();
  await once(worker, 'exit');

  assert.throws(() => lock.lock(), /repair/);
  let repairs = 0;
  for (let i = 0; i < 2; i++) lock.repair(() => void repairs++);
  assert.equal(repairs, 1);
  assert.equal(
    lock.run(() => 'usable'),
    'usable',
  );
}
