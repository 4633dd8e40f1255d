import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';
import { BUFFER_BYTES, IN_FLIGHT, write } from './contents.ts';

export default async function stream(count: number, take: (bytes: Uint8Array) => void): Promise<void> {
  const buffers = ring({ type: Uint8Array, blockLength: BUFFER_BYTES, capacity: IN_FLIGHT });
  new Worker(new URL(import.meta.url), { workerData: { buffers, count } });
  for (let bytes = buffers.peek(); bytes; bytes = buffers.peek()) {
    take(bytes);
    buffers.release();
  }
}

if (!isMainThread) {
  const { buffers, count } = open(workerData);
  for (let i = 0; i < count; i++) {
    write(buffers.reserve(), i);
    buffers.commit();
  }
  buffers.close();
}
