import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, open } from '../../../../src/library/index.ts';
import { batchesOf, type Messages } from './payloads.ts';

export default async function stream(input: Messages, take: (message: unknown) => void): Promise<void> {
  const messages = channel();
  new Worker(new URL(import.meta.url), { workerData: { messages, input } });
  for await (const batch of messages.batches()) for (const message of batch) take(message);
}

if (!isMainThread) {
  const { messages, input } = open(workerData);
  for (const batch of batchesOf(input)) messages.sendMany(batch);
  messages.close();
}
