import { setImmediate } from 'node:timers/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { RingBuffer } from 'ringbuf.js';
import type { Take } from '../trial.ts';

export default async function stream(count: number, take: Take): Promise<void> {
  const storage = RingBuffer.getStorageForCapacity(1024, Int32Array);
  const numbers = new RingBuffer(storage, Int32Array);
  new Worker(new URL(import.meta.url), { workerData: { storage, count } });
  const popped = new Int32Array(1024);
  for (let received = 0; received < count; ) {
    const length = numbers.pop(popped);
    take.batch(popped, length);
    received += length;
    if (length === 0) await setImmediate();
  }
}

if (!isMainThread) {
  const { storage, count } = workerData;
  const numbers = new RingBuffer(storage, Int32Array);
  const number = new Int32Array(2); // a whole array is copied with `set`, which is slow for one element
  for (let i = 0; i < count; i++) {
    number[0] = i;
    while (numbers.push(number, 1) === 0);
  }
}
