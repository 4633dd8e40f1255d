import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { RingBuffer } from 'ringbuf.js';
import { backOff } from '../back-off.ts';
import { type Batch, type Batches, newBatch, numbered } from './batches.ts';

export default async function stream(input: Batches, take: (batch: Batch) => void): Promise<void> {
  const storage = RingBuffer.getStorageForCapacity(input.capacity - 1, globalThis[input.type]); // it adds a slot
  const items = new RingBuffer(storage, globalThis[input.type]);
  new Worker(new URL(import.meta.url), { workerData: { storage, input } });
  const batch = newBatch(input);
  for (let i = 0; i < input.count; i++) {
    while (items.pop(batch) === 0) backOff();
    take(batch);
  }
}

if (!isMainThread) {
  const input: Batches = workerData.input;
  const items = new RingBuffer(workerData.storage, globalThis[input.type]);
  const batch = newBatch(input);
  for (let i = 0; i < input.count; i++) {
    while (items.availableWrite() < batch.length) backOff();
    items.push(numbered(batch, i));
  }
}
