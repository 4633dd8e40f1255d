import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';
import { batchesOf, type Messages, POINT } from './payloads.ts';

export default async function stream(input: Messages, take: (message: unknown) => void): Promise<void> {
  const points = ring({ type: POINT, capacity: 2 ** 15 });
  new Worker(new URL(import.meta.url), { workerData: { points, input } });
  for (let point = points.pop(); point; point = points.pop()) take(point);
}

if (!isMainThread) {
  const { points, input } = open(workerData);
  for (const batch of batchesOf(input)) points.pushMany(batch);
  points.close();
}
