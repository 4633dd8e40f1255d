import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';
import type { Take } from '../trial.ts';

export default async function stream(count: number, take: Take): Promise<void> {
  const numbers = ring();
  new Worker(new URL(import.meta.url), { workerData: { numbers, count } });
  for await (const batch of numbers.batches()) take.batch(batch, batch.length);
}

if (!isMainThread) {
  const { numbers, count } = open(workerData);
  for (let i = 0; i < count; i++) numbers.push(i);
  numbers.close();
}
