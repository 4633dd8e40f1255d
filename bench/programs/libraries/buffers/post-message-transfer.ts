import { on, once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { BUFFER_BYTES, IN_FLIGHT, write } from './contents.ts';

export default async function stream(count: number, take: (bytes: Uint8Array) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: count });
  worker.on('message', (bytes: Uint8Array<ArrayBuffer>) => {
    take(bytes);
    worker.postMessage(bytes, [bytes.buffer]);
  });
  for (let i = 0; i < IN_FLIGHT; i++) worker.postMessage(new Uint8Array(BUFFER_BYTES));
  await once(worker, 'exit');
}

if (!isMainThread) {
  let sent = 0;
  for await (const [bytes] of on(parentPort!, 'message')) {
    parentPort!.postMessage(write(bytes, sent), [bytes.buffer]);
    if (++sent === workerData) break;
  }
}
