import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { batchesOf, type Messages, PAYLOADS } from './payloads.ts';

export default async function stream(input: Messages, take: (message: unknown) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: input });
  worker.on('message', (text: string) => PAYLOADS[input.payload].decode(text).forEach(take));
  await once(worker, 'exit');
}

if (!isMainThread) {
  for (const batch of batchesOf(workerData)) parentPort!.postMessage(PAYLOADS[workerData.payload].encode(batch));
}
