// Counts the distinct words of 48 texts on two workers. `npm run profile` shows why it is slow; `--text` is the remedy.
import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

const text = Array.from({ length: 100_000 }, (_, i) => `word${i % 1000}`).join(' ');

function tokenize(source) {
  return source.split(' ').map((word, position) => ({ word, position }));
}

async function countOnWorker(texts) {
  const worker = new Worker(new URL(import.meta.url));
  for (let i = 0; i < texts; i++) {
    const input = process.argv.includes('--text') ? text : tokenize(text);
    worker.postMessage(input);
    await once(worker, 'message');
  }
  await worker.terminate();
}

if (isMainThread) {
  await Promise.all([countOnWorker(24), countOnWorker(24)]);
} else {
  parentPort.on('message', (input) => {
    const tokens = typeof input === 'string' ? tokenize(input) : input;
    parentPort.postMessage(new Set(tokens.map(({ word }) => word)).size);
  });
}
