// A server starts one worker per job, and reads all results in one loop. One job fails, and then the server is idle for long.
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, latch, open } from 'crosscore';

if (isMainThread) {
  const shared = { results: channel(), done: latch(2) };
  const run = (job) =>
    new Promise((resolve) =>
      new Worker(new URL(import.meta.url), { workerData: { ...shared, job } })
        .on('error', () => {})
        .on('exit', resolve),
    );
  const serve = async () => {
    await run('first');
    await run('fails');
    await setTimeout(5500);
    await run('last');
    shared.results.close();
  };
  const [results] = await Promise.all([Array.fromAsync(shared.results), shared.done.waitAsync(), serve()]);
  assert.deepEqual(results, ['first', 'last']);
} else {
  const { results, done, job } = open(workerData);
  if (job === 'fails') throw new Error('The job fails.');
  results.send(job);
  done.countDown();
}
