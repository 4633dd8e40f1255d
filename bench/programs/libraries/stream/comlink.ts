import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { expose, proxy, wrap } from 'comlink';
import nodeEndpoint from 'comlink/dist/esm/node-adapter.mjs';

export default async function stream(count: number, take: (number: number) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url));
  await wrap<typeof produce>(nodeEndpoint(worker))(count, proxy(take));
  await worker.terminate();
}

async function produce(count: number, onNumber: (number: number) => unknown): Promise<void> {
  for (let i = 0; i < count; i++) await onNumber(i);
}

if (!isMainThread) expose(produce, nodeEndpoint(parentPort!));
