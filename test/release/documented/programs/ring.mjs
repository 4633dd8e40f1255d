/** Every method of `ring()`, first in one thread, then between two. */
import assert from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { Closed, open, ring } from 'crosscore';
import spscLamport from 'crosscore/ringbuf/spsc-lamport';

const JOBS = 200;

if (isMainThread) {
  useBlockingMethods(ring({ capacity: 3 }));
  useBlockingMethods(ring({ capacity: 4, producers: 2, consumers: 2 }));
  useBlockingMethods(ring({ capacity: 4, algorithm: 'spsc-fastforward' }));
  useBlockingMethods(ring({ capacity: 4, algorithm: spscLamport }));
  await useAsyncMethods();
  await squareInWorker();
} else {
  const { jobs, results, offset } = open(workerData);
  for (const job of jobs) results.push(job * job + offset);
  results.close();
}

/** @param {import('crosscore').Ring} queue */
function useBlockingMethods(queue) {
  assert.equal(queue.capacity, 4);
  assert.equal(queue.tryPop(), undefined);
  assert.equal(queue.pop(1), undefined);
  assert.equal(queue.tryPush(-1), true);
  assert.equal(queue.push(2), true);
  assert.equal(queue.pushMany(Int32Array.of(3, 4, 5), 1), 2);
  assert.equal(queue.size, 4);
  assert.equal(queue.tryPush(5), false);
  assert.equal(queue.push(5, 1), false);
  assert.equal(queue.tryPop(), -1);
  assert.equal(queue.pop(), 2);
  const into = new Int32Array(1);
  assert.equal(queue.popMany(into), 1);
  assert.equal(into[0], 3);

  assert.equal(queue.closed, false);
  queue.close();
  assert.equal(queue.closed, true);
  assert.throws(() => queue.push(6), Closed);
  assert.deepEqual([...queue], [4]);
  assert.equal(queue.pop(), undefined);
  assert.equal(queue.popMany(into, 1), 0);
}

async function useAsyncMethods() {
  /** @type {import('crosscore').RingOptions} */
  const options = {};
  const queue = ring(options);
  assert.deepEqual([queue.capacity, queue.producers, queue.consumers], [1024, 1, 1]);
  assert.equal(queue.algorithm, 'spsc-cached');
  assert.equal(JSON.parse(JSON.stringify(queue)).kind, 'ring');

  /** @type {import('crosscore').AwaitOptions} */
  const briefly = { signal: AbortSignal.abort() };
  await assert.rejects(queue.popAsync(briefly), { name: 'AbortError' });
  const first = queue.popAsync();
  await queue.pushAsync(1);
  assert.equal(await first, 1);
  await queue.pushManyAsync(Int32Array.of(2, 3, 4, 5, 6));
  const into = new Int32Array(2);
  assert.equal(await queue.popManyAsync(into), 2);
  assert.deepEqual([...into], [2, 3]);
  queue.close();
  const batches = [];
  for await (const batch of queue.batches(2)) batches.push([...batch]);
  assert.deepEqual(batches, [[4, 5], [6]]);
}

async function squareInWorker() {
  const [jobs, results] = [ring({ capacity: 8 }), ring({ capacity: JOBS })];
  new Worker(new URL(import.meta.url), { workerData: { jobs, results, offset: 7 } });
  const numbers = Array.from({ length: JOBS }, (_, i) => i);
  for (const number of numbers) await jobs.pushAsync(number);
  jobs.close();
  jobs.leave();
  const squares = [];
  for await (const square of results) squares.push(square);
  assert.deepEqual(
    squares,
    numbers.map((number) => number * number + 7),
  );
}
