import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { BURST, type Bursts, createReceiver, ITEMS } from './bursts.ts';

export default async function send({ payload, count }: Bursts, take: (correct: number) => void): Promise<void> {
  const { make } = ITEMS[payload];
  const worker = new Worker(new URL(import.meta.url), { workerData: payload });
  for (let burst = 0; burst < count; burst++) {
    const report = once(worker, 'message');
    for (let i = 0; i < BURST; i++) worker.postMessage(make(i));
    take((await report)[0]);
  }
  await worker.terminate();
}

if (!isMainThread) parentPort!.on('message', createReceiver(workerData));
