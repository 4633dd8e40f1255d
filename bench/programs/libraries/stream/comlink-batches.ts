import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { expose, proxy, wrap } from 'comlink';
import nodeEndpoint from 'comlink/dist/esm/node-adapter.mjs';
import type { Take } from '../trial.ts';
import { BATCH, batchesOf, CAPACITY } from './batches.ts';

export default async function stream(count: number, take: Take): Promise<void> {
  const worker = new Worker(new URL(import.meta.url));
  const onBatch = proxy((batch: Int32Array) => take.batch(batch, batch.length));
  await wrap<typeof produce>(nodeEndpoint(worker))(count, onBatch);
  await worker.terminate();
}

async function produce(count: number, onBatch: (batch: Int32Array) => unknown): Promise<void> {
  const inFlight: unknown[] = [];
  for (const batch of batchesOf(count)) if (inFlight.push(onBatch(batch)) === CAPACITY / BATCH) await inFlight.shift();
  await Promise.all(inFlight);
}

if (!isMainThread) expose(produce, nodeEndpoint(parentPort!));
