import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { BATCH, type Messages, makerOf } from './payloads.ts';

/** Without a limit, the queue of a slower receiver outgrows the caches. */
const MAX_IN_FLIGHT = 3 * BATCH;

export default async function stream(input: Messages, take: (message: unknown) => void): Promise<void> {
  const received = new Int32Array(new SharedArrayBuffer(4));
  const worker = new Worker(new URL(import.meta.url), { workerData: { received, ...input } });
  let count = 0;
  worker.on('message', (message) => {
    take(message);
    if (++count % BATCH !== 0) return;
    Atomics.store(received, 0, count); // [relaxed] a count; pairs with the sender's wait
    Atomics.notify(received, 0); // pairs with the sender's wait
  });
  await once(worker, 'exit');
}

if (!isMainThread) {
  const { received, payload, count } = workerData;
  for (let i = 0, make = makerOf(payload); i < count; i++) {
    while (i % BATCH === 0 && Atomics.wait(received, 0, i - MAX_IN_FLIGHT) === 'ok'); // pairs with the receiver's notify
    parentPort!.postMessage(make(i));
  }
}
