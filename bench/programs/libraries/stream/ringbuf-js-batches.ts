import { setImmediate } from 'node:timers/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { RingBuffer } from 'ringbuf.js';
import type { Take } from '../trial.ts';
import { batchesOf, CAPACITY } from './batches.ts';

export default async function stream(count: number, take: Take): Promise<void> {
  const storage = RingBuffer.getStorageForCapacity(CAPACITY - 1, Int32Array); // it adds a slot: batches stay aligned
  const numbers = new RingBuffer(storage, Int32Array);
  new Worker(new URL(import.meta.url), { workerData: { storage, count } });
  const popped = new Int32Array(CAPACITY);
  for (let received = 0; received < count; ) {
    const length = numbers.pop(popped);
    take.batch(popped, length);
    received += length;
    if (length === 0) await setImmediate();
  }
}

if (!isMainThread) {
  const numbers = new RingBuffer(workerData.storage, Int32Array);
  for (const batch of batchesOf(workerData.count)) {
    while (numbers.availableWrite() < batch.length);
    numbers.push(batch);
  }
}
