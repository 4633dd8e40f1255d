/** `postMessage` with a map of pending promises. An array is cheaper to copy than an object, whose keys travel too. */
import type { ProgramSettings, RequestWay } from '../../../src/contract.ts';
import { UNBOUNDED, WAY_FIELDS } from './_common.ts';

function mainSource({ workers, workerFile }: ProgramSettings): string {
  return `import { Worker } from 'node:worker_threads';
const threads = Array.from({ length: ${workers} }, () => ({ pending: new Map() }));
let nextId = 0;
function start(thread) {
  const { pending } = thread;
  const worker = new Worker(new URL(${workerFile}, import.meta.url));
  let failure = new Error('The worker has exited.');
  worker.on('message', ([id, outcome, value]) => {
    pending.get(id)[outcome](value);
    pending.delete(id);
    if (pending.size === 0) worker.unref();
  });
  worker.on('error', (error) => (failure = error));
  worker.on('exit', () => {
    thread.worker = undefined; // the next request starts another
    for (const { reject } of pending.values()) reject(failure);
    pending.clear();
  });
  worker.unref();
  return worker;
}
export const request = (message) => new Promise((resolve, reject) => {
  const thread = threads.reduce((a, b) => (b.pending.size < a.pending.size ? b : a));
  thread.worker ??= start(thread);
  thread.worker.postMessage([nextId, message]);
  if (thread.pending.size === 0) thread.worker.ref();
  thread.pending.set(nextId++, { resolve, reject });
});`;
}

function workerSource({ replyFile }: ProgramSettings): string {
  return `import { parentPort } from 'node:worker_threads';
import { reply } from ${replyFile};
parentPort.on('message', async ([id, message]) => {
  try {
    parentPort.postMessage([id, 'resolve', await reply(message)]);
  } catch (error) {
    // A DOMException, such as a DataCloneError, cannot be copied in every Node.js.
    const copy = error instanceof DOMException ? new Error(error.message) : error;
    parentPort.postMessage([id, 'reject', copy]);
  }
});`;
}

export default {
  ...WAY_FIELDS,
  name: 'post-message',
  title: 'postMessage with a map of pending promises',
  useWhen: 'the program should need no package',
  mainSource,
  workerSource,
  limits: () => [UNBOUNDED],
} satisfies RequestWay;
