import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, open } from '../../../../src/library/index.ts';
import { BUFFER_BYTES, write } from './contents.ts';

export default async function stream(count: number, take: (bytes: Uint8Array) => void): Promise<void> {
  const buffers = channel<Uint8Array>();
  new Worker(new URL(import.meta.url), { workerData: { buffers, count } });
  for await (const bytes of buffers) take(bytes);
}

if (!isMainThread) {
  const { buffers, count } = open(workerData);
  const bytes = new Uint8Array(BUFFER_BYTES);
  for (let i = 0; i < count; i++) buffers.send(write(bytes, i));
  buffers.close();
}
