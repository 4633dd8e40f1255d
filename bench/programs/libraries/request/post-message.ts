import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url));
  for (let i = 0; i < count; i++) {
    worker.postMessage(i);
    const [answer] = await once(worker, 'message');
    take(answer);
  }
  await worker.terminate();
}

if (!isMainThread) parentPort!.on('message', (number) => parentPort!.postMessage(2 * number));
