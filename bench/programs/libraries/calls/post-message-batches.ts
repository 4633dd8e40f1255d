import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import double from '../request/double.ts';
import { callAll, IN_FLIGHT } from './in-flight.ts';

const BATCH = 64;

export default async function ask(count: number, take: (result: number) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url));
  const resolvers = new Array<(result: number) => void>(IN_FLIGHT);
  const batch: number[] = [];
  let [sent, received] = [0, 0];
  const flush = (): void => void (batch.length > 0 && worker.postMessage(batch.splice(0)));
  const call = (number: number): Promise<number> =>
    new Promise((resolve) => {
      resolvers[sent++ % IN_FLIGHT] = resolve;
      if (batch.push(number) === BATCH) flush();
      else if (batch.length === 1) process.nextTick(flush); // after the calls that this turn's promises make
    });
  worker.on('message', (results: number[]) => {
    for (const result of results) resolvers[received++ % IN_FLIGHT](result);
  });
  await callAll(count, call, take);
  await worker.terminate();
}

if (!isMainThread) parentPort!.on('message', (numbers: number[]) => parentPort!.postMessage(numbers.map(double)));
