/** Every method of `barrier()`, `condition()`, `counter()`, `latch()` and `once()`, between two threads. */
import assert from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { barrier, condition, counter, latch, mutex, once, open } from 'crosscore';
import striped from 'crosscore/atomics/counters/striped';

/**
 * @typedef {object} Shared
 * @property {import('crosscore').Barrier} step
 * @property {import('crosscore').Condition} changed
 * @property {import('crosscore').Counter} requests
 * @property {import('crosscore').Latch} done
 * @property {import('crosscore').Once} setUp
 * @property {Int32Array} stock - plain accesses: `changed.mutex` protects it.
 */

if (isMainThread) {
  await useInOneThread();
  /** @type {Shared} */
  const shared = {
    step: barrier(2),
    changed: condition(mutex()),
    requests: counter(),
    done: latch(3),
    setUp: once(),
    stock: new Int32Array(new SharedArrayBuffer(4)),
  };
  const { step, changed, requests, done, setUp, stock } = shared;
  new Worker(new URL(import.meta.url), { workerData: shared });
  await setUp.runAsync(async () => requests.add(100));
  requests.add();
  await step.waitAsync();
  assert.equal(step.threads, 2);
  assert.equal(requests.value, 102);

  await changed.mutex.runAsync(() => stock[0]++);
  changed.notifyOne();
  await changed.mutex.runAsync(() => changed.waitAsync(() => stock[0] === 2));
  done.countDown(2);
  await done.waitAsync();
  assert.equal(done.isOpen, true);
  step.leave();
  setUp.leave();
} else {
  /** @type {Shared} */
  const { step, changed, requests, done, setUp, stock } = open(workerData);
  setUp.run(() => requests.add(100));
  requests.add();
  step.wait();
  changed.mutex.run(() => {
    assert.equal(
      changed.wait(() => stock[0] === 1),
      true,
    );
    stock[0]++;
  });
  changed.notifyAll();
  done.countDown();
  assert.equal(done.wait(), true);
}

async function useInOneThread() {
  const closed = latch(1);
  assert.deepEqual([closed.count, closed.isOpen, closed.wait(1)], [1, false, false]);
  await assert.rejects(closed.waitAsync({ signal: AbortSignal.abort() }), { name: 'AbortError' });

  const never = condition(mutex());
  assert.equal(
    never.mutex.run(() => never.wait(() => false, 1)),
    false,
  );

  const setUp = once();
  assert.throws(() => setUp.run(() => assert.fail('first attempt')), /first attempt/);
  assert.deepEqual(
    [setUp.run(() => {}, 1000), setUp.run(() => {}), await setUp.runAsync(() => {})],
    [true, false, false],
  );

  /** @type {import('crosscore').CounterOptions[]} */
  const choices = [{ threads: 2 }, { threads: 2, algorithm: 'fetch-add' }, { threads: 2, algorithm: striped }];
  for (const options of choices) {
    const sum = counter(options);
    sum.add(5);
    sum.add(-2);
    assert.deepEqual([sum.threads, sum.value], [2, 3]);
    sum.leave();
  }
}
