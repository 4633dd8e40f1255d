import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';
import type { Take } from '../trial.ts';
import { batchesOf, CAPACITY } from './batches.ts';

export default async function stream(count: number, take: Take): Promise<void> {
  const numbers = ring({ type: Int32Array, capacity: CAPACITY });
  new Worker(new URL(import.meta.url), { workerData: { numbers, count } });
  for (let run = numbers.peek(); run; run = numbers.peek()) {
    take.batch(run, run.length);
    numbers.release();
  }
}

if (!isMainThread) {
  const { numbers, count } = open(workerData);
  for (const batch of batchesOf(count, 256)) numbers.pushMany(batch);
  numbers.close();
}
