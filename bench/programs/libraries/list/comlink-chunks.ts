import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { expose, wrap } from 'comlink';
import nodeEndpoint from 'comlink/dist/esm/node-adapter.mjs';
import { chunksOf, distribute, joined, type Lists, load } from './lists.ts';

export default async function map({ module, list, count }: Lists, take: (results: number[]) => void): Promise<void> {
  const start = (): Worker => new Worker(new URL(import.meta.url), { workerData: module });
  const workers = Array.from({ length: availableParallelism() }, start);
  const callers = workers.map((worker) => wrap<(chunk: number[]) => number[]>(nodeEndpoint(worker)));
  // Each worker is listed twice, so that it finds its next chunk already posted.
  for (let i = 0; i < count; i++) take(joined(await distribute(chunksOf(list), [...callers, ...callers])));
  await Promise.all(workers.map((worker) => worker.terminate()));
}

if (!isMainThread) {
  const compute = await load(workerData);
  expose((chunk: number[]) => chunk.map(compute), nodeEndpoint(parentPort!));
}
