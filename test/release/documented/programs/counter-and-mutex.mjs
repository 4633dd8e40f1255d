/** Two threads add to a counter, and to a plain word under a contended mutex. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { counter, mutex, open } from 'crosscore';

const ADDITIONS = 10_000;

/** @param {{ count: import('crosscore').Counter, lock: import('crosscore').Mutex, word: Int32Array }} shared */
function addAll({ count, lock, word }) {
  for (let added = 0; added < ADDITIONS; added++) {
    count.add(1);
    lock.run(() => word[0]++); // plain: ordered by the mutex
  }
}

if (isMainThread) {
  const shared = { count: counter(), lock: mutex(), word: new Int32Array(new SharedArrayBuffer(4)) };
  const exited = once(new Worker(new URL(import.meta.url), { workerData: shared }), 'exit');
  addAll(shared);
  await exited;
  assert.equal(shared.count.value, 2 * ADDITIONS);
  assert.equal(shared.word[0], 2 * ADDITIONS); // plain: the worker has ended
} else {
  addAll({ count: open(workerData.count), lock: open(workerData.lock), word: workerData.word });
}
