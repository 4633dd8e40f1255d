import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';
import type { Take } from '../trial.ts';
import { batchesOf, CAPACITY } from './batches.ts';

export default async function stream(count: number, take: Take): Promise<void> {
  const numbers = ring({ capacity: CAPACITY });
  new Worker(new URL(import.meta.url), { workerData: { numbers, count } });
  const popped = new Int32Array(CAPACITY);
  for (let length = await numbers.popManyAsync(popped); length > 0; length = await numbers.popManyAsync(popped))
    take.batch(popped, length);
}

if (!isMainThread) {
  const { numbers, count } = open(workerData);
  for (const batch of batchesOf(count)) numbers.pushMany(batch);
  numbers.close();
}
