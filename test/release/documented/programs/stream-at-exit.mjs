import { equal } from 'node:assert/strict';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { channel, open } from 'crosscore';

// A write stream sends the chunks that it still holds when its thread exits.
const LINES = 100;

if (isMainThread) {
  const lines = channel();
  new Worker(new URL(import.meta.url), { workerData: lines });
  for (let i = 0; i < LINES; i++) equal(await lines.receiveAsync(), `line ${i}`);
} else {
  const stream = open(workerData).createWriteStream({ objectMode: true });
  stream.cork();
  for (let i = 0; i < LINES; i++) stream.write(`line ${i}`);
  process.exit(0);
}
