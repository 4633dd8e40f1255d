import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, open } from '../../../../src/library/index.ts';
import { BURST, type Bursts, createReceiver, ITEMS } from './bursts.ts';

export default async function send({ payload, count }: Bursts, take: (correct: number) => void): Promise<void> {
  const { make } = ITEMS[payload];
  const items = channel();
  const worker = new Worker(new URL(import.meta.url), { workerData: { items, payload } });
  for (let burst = 0; burst < count; burst++) {
    const report = once(worker, 'message');
    for (let i = 0; i < BURST; i++) await items.sendAsync(make(i));
    take((await report)[0]);
  }
  items.close();
}

if (!isMainThread) {
  const { items, payload } = open(workerData);
  const receive = createReceiver(payload);
  for (const item of items) receive(item);
}
