import { once } from 'node:events';
import { availableParallelism } from 'node:os';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { distribute, type Lists, load } from './lists.ts';

export default async function map({ module, list, count }: Lists, take: (results: number[]) => void): Promise<void> {
  const start = (): Worker => new Worker(new URL(import.meta.url), { workerData: module });
  const workers = Array.from({ length: availableParallelism() }, start);
  const callers = workers.map((worker) => async (item: number): Promise<number> => {
    worker.postMessage(item);
    return (await once(worker, 'message'))[0];
  });
  for (let i = 0; i < count; i++) take(await distribute(list, callers));
  await Promise.all(workers.map((worker) => worker.terminate()));
}

if (!isMainThread) {
  const compute = await load(workerData);
  parentPort!.on('message', (item: number) => parentPort!.postMessage(compute(item)));
}
