// A producer takes a permit for each job, and the main thread returns it when the job is done. The producer crashes.
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring, semaphore } from 'crosscore';

if (isMainThread) {
  const shared = { slots: semaphore(2), jobs: ring() };
  const producer = new Worker(new URL(import.meta.url), { workerData: shared });
  await new Promise((resolve) => producer.on('error', () => {}).on('exit', resolve));
  await setTimeout(10);
  for (const free of [0, 1]) {
    assert.equal(shared.slots.available, free);
    shared.jobs.pop();
    shared.slots.release();
  }
  assert.equal(shared.slots.available, 2);
} else {
  const { slots, jobs } = open(workerData);
  while (slots.tryAcquire()) jobs.push(1);
  throw new Error('The producer fails.');
}
