// A report holds a read lock while a pool reads under the same lock. An update arrives in between.
import assert from 'node:assert/strict';
import { isMainThread } from 'node:worker_threads';
import { open, pool, rwlock } from 'crosscore';

export default function priceOf(item) {
  const { lock, prices, at } = open(item);
  return lock.read(() => prices[at]);
}

if (isMainThread) {
  const [workers, lock] = [pool({ threads: 1 }), rwlock()];
  const prices = new Int32Array(new SharedArrayBuffer(80)).fill(5);
  const items = Array.from(prices, (_, at) => ({ lock, prices, at }));
  let update;
  const report = await lock.readAsync(() => {
    update = lock.writeAsync(() => prices.fill(6));
    return workers.map(items, import.meta.url);
  });
  await update;
  assert.deepEqual([report, prices[0]], [Array(20).fill(5), 6]);
  await workers.close();
}
