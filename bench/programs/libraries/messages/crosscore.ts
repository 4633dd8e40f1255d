import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, open } from '../../../../src/library/index.ts';
import { type Messages, makerOf } from './payloads.ts';

export default async function stream(input: Messages, take: (message: unknown) => void): Promise<void> {
  const messages = channel();
  new Worker(new URL(import.meta.url), { workerData: { messages, ...input } });
  for await (const message of messages) take(message);
}

if (!isMainThread) {
  const { messages, payload, count } = open(workerData);
  for (let i = 0, make = makerOf(payload); i < count; i++) messages.send(make(i));
  messages.close();
}
