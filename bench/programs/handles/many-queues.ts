/** A consumer of many rings, which sleeps between items. */
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker, workerData } from 'node:worker_threads';
import { open, type Ring, ring, select } from '../../../src/library/index.ts';

export const QUEUES = 128;
const [WARM_UP_ITEMS, ITEMS] = [300, 500];

type Consumer = (queues: readonly Ring[], onItem: () => void) => Promise<unknown>;

export const bySelect: Consumer = async (queues, onItem) => {
  while (await select(queues)) onItem();
};

export const byLoops: Consumer = (queues, onItem) =>
  Promise.all(
    queues.map(async (queue) => {
      for await (const _ of queue) onItem();
    }),
  );

/** Of the consumer's thread. */
export async function cpuUsPerItem(consume: Consumer): Promise<number> {
  const queues = Array.from({ length: QUEUES }, () => ring());
  const exit = once(new Worker(new URL(import.meta.url), { workerData: { queues } }), 'exit');
  let received = 0;
  let usage: NodeJS.CpuUsage | undefined;
  await consume(queues, () => {
    received++;
    if (received === WARM_UP_ITEMS || received === WARM_UP_ITEMS + ITEMS) usage = process.threadCpuUsage(usage);
  });
  await exit;
  return (usage!.user + usage!.system) / ITEMS;
}

if (workerData?.queues) {
  const queues: Ring[] = workerData.queues.map((queue: Ring) => open(queue));
  for (let item = 0; item < WARM_UP_ITEMS + ITEMS; item++) {
    await sleep(1);
    queues[item % QUEUES].push(item);
  }
  for (const queue of queues) queue.close();
}
