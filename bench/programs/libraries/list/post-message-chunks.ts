import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { chunksOf, distribute, joined, type Lists, load } from './lists.ts';

export default async function map({ module, list, count }: Lists, take: (results: number[]) => void): Promise<void> {
  const start = (): Worker => new Worker(new URL(import.meta.url), { workerData: module });
  const workers = Array.from({ length: availableParallelism() }, start);
  const callers = workers.flatMap((worker) => {
    const waiting: ((results: number[]) => void)[] = [];
    worker.on('message', (results) => waiting.shift()!(results));
    const call = (chunk: number[]): Promise<number[]> => {
      worker.postMessage(chunk);
      return new Promise((resolve) => waiting.push(resolve));
    };
    return [call, call]; // a worker finds its next chunk already posted
  });
  for (let i = 0; i < count; i++) take(joined(await distribute(chunksOf(list), callers)));
  await Promise.all(workers.map((worker) => worker.terminate()));
}

if (!isMainThread) {
  const compute = await load(workerData);
  parentPort!.on('message', (chunk: number[]) => parentPort!.postMessage(chunk.map(compute)));
}
