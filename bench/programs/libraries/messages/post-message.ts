import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { type Messages, makerOf } from './payloads.ts';

export default async function stream(input: Messages, take: (message: unknown) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: input });
  worker.on('message', take);
  await once(worker, 'exit');
}

if (!isMainThread) {
  const { payload, count } = workerData;
  for (let i = 0, make = makerOf(payload); i < count; i++) parentPort!.postMessage(make(i));
}
