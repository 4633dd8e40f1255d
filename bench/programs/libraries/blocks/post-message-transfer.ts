import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { type Blocks, write } from './contents.ts';

export default async function stream(
  { length, inFlight, count }: Blocks,
  take: (block: Float32Array) => void,
): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: count });
  worker.on('message', (block: Float32Array<ArrayBuffer>) => {
    take(block);
    worker.postMessage(block, [block.buffer]);
  });
  for (let i = 0; i < inFlight; i++) worker.postMessage(new Float32Array(length));
  await once(worker, 'exit');
}

if (!isMainThread) {
  let sent = 0;
  parentPort!.on('message', (block: Float32Array<ArrayBuffer>) => {
    if (sent < workerData) parentPort!.postMessage(write(block, sent++), [block.buffer]);
    else parentPort!.unref();
  });
}
