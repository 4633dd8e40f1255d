import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { expose, wrap } from 'comlink';
import nodeEndpoint from 'comlink/dist/esm/node-adapter.mjs';

const double = (number: number): number => 2 * number;

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url));
  const remote = wrap<typeof double>(nodeEndpoint(worker));
  for (let i = 0; i < count; i++) take(await remote(i));
  await worker.terminate();
}

if (!isMainThread) expose(double, nodeEndpoint(parentPort!));
