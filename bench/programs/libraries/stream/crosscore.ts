import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { open, ring } from '../../../../src/library/index.ts';

export default async function stream(count: number, take: (number: number) => void): Promise<void> {
  const numbers = ring();
  new Worker(new URL(import.meta.url), { workerData: { numbers, count } });
  for await (const number of numbers) take(number);
}

if (!isMainThread) {
  const { numbers, count } = open(workerData);
  for (let i = 0; i < count; i++) numbers.push(i);
  numbers.close();
}
