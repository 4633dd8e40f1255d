import { setImmediate } from 'node:timers/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { RingBuffer } from 'ringbuf.js';

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const storages = [0, 1].map(() => RingBuffer.getStorageForCapacity(1024, Int32Array));
  const [questions, answers] = storages.map((storage) => new RingBuffer(storage, Int32Array));
  const worker = new Worker(new URL(import.meta.url), { workerData: storages });
  const number = new Int32Array(2); // a whole array is copied with `set`, which is slow for one element
  for (let i = 0; i < count; i++) {
    number[0] = i;
    questions.push(number, 1);
    while (answers.pop(number, 1) === 0) await setImmediate();
    take(number[0]);
  }
  await worker.terminate();
}

if (!isMainThread) {
  const [questions, answers] = workerData.map((storage: SharedArrayBuffer) => new RingBuffer(storage, Int32Array));
  const number = new Int32Array(2);
  for (;;) {
    while (questions.pop(number, 1) === 0); // takes a whole CPU
    number[0] *= 2;
    answers.push(number, 1);
  }
}
