import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

export default async function stream(count: number, take: (number: number) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: count });
  worker.on('message', take);
  await once(worker, 'exit');
}

if (!isMainThread) {
  for (let i = 0; i < workerData; i++) parentPort!.postMessage(i); // all wait in memory if the other side is slow
}
