/** Messages may share a wake-up, and `open` opens the objects in an array. */
import assert from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, open } from 'crosscore';

const IDS = Array.from({ length: 1000 }, (_, id) => id);

if (isMainThread) {
  /** @type {import('crosscore').Channel<{ id: number }>[]} */
  const logs = [channel({ maxDelayMs: 1 })];
  new Worker(new URL(import.meta.url), { workerData: { logs } });
  const ids = [];
  for await (const { id } of logs[0]) ids.push(id);
  assert.deepEqual(ids, IDS);
} else {
  const [log] = open(workerData).logs;
  for (const id of IDS) await log.sendAsync({ id });
  log.close();
}
