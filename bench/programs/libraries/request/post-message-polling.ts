import { setImmediate } from 'node:timers/promises';
import { isMainThread, MessageChannel, receiveMessageOnPort, Worker, workerData } from 'node:worker_threads';

export default async function ask(count: number, take: (answer: number) => void): Promise<void> {
  const { port1, port2 } = new MessageChannel();
  const worker = new Worker(new URL(import.meta.url), { workerData: port2, transferList: [port2] });
  for (let i = 0; i < count; i++) {
    port1.postMessage(i);
    let answer = receiveMessageOnPort(port1);
    for (; !answer; answer = receiveMessageOnPort(port1)) await setImmediate();
    take(answer.message);
  }
  await worker.terminate();
}

while (!isMainThread) {
  const question = receiveMessageOnPort(workerData); // takes a whole CPU
  if (question) workerData.postMessage(2 * question.message);
}
