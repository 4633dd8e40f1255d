import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { BATCH, batchesOf, type Messages, type Point } from './payloads.ts';

export default async function stream(input: Messages, take: (point: Point) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: input });
  worker.on('message', (floats: Float64Array) => {
    for (let at = 0; at < floats.length; at += 4)
      take({ id: floats[at], x: floats[at + 1], y: floats[at + 2], z: floats[at + 3] });
  });
  await once(worker, 'exit');
}

if (!isMainThread) {
  const floats = new Float64Array(4 * BATCH);
  for (const batch of batchesOf(workerData)) {
    let at = 0;
    for (const { id, x, y, z } of batch as Point[]) {
      floats[at++] = id;
      floats[at++] = x;
      floats[at++] = y;
      floats[at++] = z;
    }
    parentPort!.postMessage(floats);
  }
}
