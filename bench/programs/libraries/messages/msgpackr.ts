import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { Packr } from 'msgpackr';
import { batchesOf, type Messages } from './payloads.ts';

const packr = new Packr({ useRecords: true, bundleStrings: true });

export default async function stream(input: Messages, take: (message: unknown) => void): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: input });
  worker.on('message', (bytes: Uint8Array) => packr.unpack(Buffer.from(bytes.buffer)).forEach(take));
  await once(worker, 'exit');
}

if (!isMainThread) {
  for (const batch of batchesOf(workerData)) {
    const bytes = new Uint8Array(packr.pack(batch)); // without the rest of msgpackr's buffer
    parentPort!.postMessage(bytes, [bytes.buffer]);
  }
}
