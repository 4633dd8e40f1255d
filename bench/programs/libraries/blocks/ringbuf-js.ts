import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { RingBuffer } from 'ringbuf.js';
import { backOff } from '../back-off.ts';
import { type Blocks, write } from './contents.ts';

export default async function stream(
  { length, inFlight, count }: Blocks,
  take: (block: Float32Array) => void,
): Promise<void> {
  const storage = RingBuffer.getStorageForCapacity(inFlight * length - 1, Float32Array); // it adds a slot
  const floats = new RingBuffer(storage, Float32Array);
  new Worker(new URL(import.meta.url), { workerData: { storage, length, count } });
  const block = new Float32Array(length);
  for (let i = 0; i < count; i++) {
    while (floats.pop(block) === 0) backOff();
    take(block);
  }
}

if (!isMainThread) {
  const { storage, length, count } = workerData;
  const floats = new RingBuffer(storage, Float32Array);
  const block = new Float32Array(length);
  for (let i = 0; i < count; i++) {
    write(block, i);
    while (floats.availableWrite() < length) backOff();
    floats.push(block);
  }
}
