import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';
import { type Blocks, write } from './contents.ts';

export default async function stream(
  { length, inFlight, count }: Blocks,
  take: (block: Float32Array) => void,
): Promise<void> {
  const blocks = ring({ type: Float32Array, blockLength: length, capacity: inFlight });
  new Worker(new URL(import.meta.url), { workerData: { blocks, count } });
  for (let block = blocks.peek(); block; block = blocks.peek()) {
    take(block);
    blocks.release();
  }
}

if (!isMainThread) {
  const { blocks, count } = open(workerData);
  for (let i = 0; i < count; i++) {
    write(blocks.reserve(), i);
    blocks.commit();
  }
  blocks.close();
}
