import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { BUFFER_BYTES, write } from './contents.ts';

export default async function stream(count: number, take: (bytes: Uint8Array) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: count });
  worker.on('message', take);
  await once(worker, 'exit');
}

if (!isMainThread) {
  const bytes = new Uint8Array(BUFFER_BYTES);
  for (let i = 0; i < workerData; i++) parentPort!.postMessage(write(bytes, i));
}
