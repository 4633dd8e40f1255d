import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';
import { type Batch, type Batches, newBatch, numbered } from './batches.ts';

export default async function stream(input: Batches, take: (batch: Batch) => void): Promise<void> {
  const { capacity } = input;
  const items = input.type === 'Int32Array' ? ring({ capacity }) : ring({ capacity, type: Uint8Array });
  new Worker(new URL(import.meta.url), { workerData: { items, input } });
  const batch = newBatch(input);
  for (let i = 0; i < input.count; i++) {
    for (let filled = 0; filled < batch.length; )
      filled += items.popMany((filled ? batch.subarray(filled) : batch) as never);
    take(batch);
  }
}

if (!isMainThread) {
  const { items, input } = open(workerData);
  const batch = newBatch(input);
  for (let i = 0; i < input.count; i++) items.pushMany(numbered(batch, i));
  items.close();
}
