/** The async calls of a main thread, most of which need not wait. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { type Channel, channel, mutex, open, type Ring, ring, rwlock, semaphore } from 'crosscore';
import { type Programs, timeWarm } from './_timing.ts';

const BATCH = 200;
const LINE = 'a line of a log';

/** Times a call that each of several concurrent loops awaits. */
function timeCalls<Handle>(handle: Handle, call: (handle: Handle) => Promise<unknown>, loops = 1): Promise<number> {
  const loop = async (): Promise<void> => {
    for (let count = 0; count < BATCH; count++) await call(handle);
  };
  return timeWarm(loops * BATCH, () => Promise.all(Array.from({ length: loops }, loop)));
}

/** Starts a worker that takes the queue's items and checks them. */
async function withConsumer<Queue extends Ring | Channel>(queue: Queue, expected: unknown): Promise<Queue> {
  await once(new Worker(new URL(import.meta.url), { workerData: { queue, expected } }), 'message');
  return queue;
}

const section = (): number => 7;

export const programs: Programs = {
  'push-async': async () => timeCalls(await withConsumer(ring(), 7), (numbers) => numbers.pushAsync(7)),
  'queued-push-async': async () => timeCalls(await withConsumer(ring(), 7), (numbers) => numbers.pushAsync(7), 8),
  'send-async': async () => timeCalls(await withConsumer(channel(), LINE), (lines) => lines.sendAsync(LINE)),
  'pop-async': () =>
    timeCalls(ring(), async (numbers) => {
      numbers.push(7);
      assert((await numbers.popAsync()) === 7);
    }),
  'receive-async': () =>
    timeCalls(channel(), async (lines) => {
      lines.send(LINE);
      assert((await lines.receiveAsync()) === LINE);
    }),
  'lock-async': () => timeCalls(mutex(), async (lock) => (await lock.lockAsync()).release()),
  'acquire-async': () => timeCalls(semaphore(1), async (permits) => (await permits.acquireAsync()).release()),
  'run-async': () => timeCalls(mutex(), async (lock) => assert((await lock.runAsync(section)) === 7)),
  'queued-run-async': () => timeCalls(mutex(), async (lock) => assert((await lock.runAsync(section)) === 7), 8),
  'read-async': () => timeCalls(rwlock(), async (lock) => assert((await lock.readAsync(section)) === 7)),
  'write-async': () => timeCalls(rwlock(), async (lock) => assert((await lock.writeAsync(section)) === 7)),
};

if (!isMainThread) {
  const queue = open(workerData.queue);
  parentPort!.postMessage('ready');
  for (const item of queue) assert(item === workerData.expected);
}
