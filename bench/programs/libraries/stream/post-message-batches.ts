import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import type { Take } from '../trial.ts';
import { batchesOf } from './batches.ts';

export default async function stream(count: number, take: Take): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: count });
  worker.on('message', (batch: Int32Array) => take.batch(batch, batch.length));
  await once(worker, 'exit');
}

if (!isMainThread) for (const batch of batchesOf(workerData)) parentPort!.postMessage(batch);
