/** Tasks for a pool or a worker, most of which carry a shared object. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { parentPort, Worker, workerData } from 'node:worker_threads';
import { type Channel, channel, type Mutex, mutex, open, pool } from 'crosscore';
import { applicationHeap, type Programs, timeOnce, timeWarm } from './_timing.ts';

interface Task {
  readonly buffer?: Int32Array;
  readonly lock?: Mutex;
  readonly output?: Channel;
  readonly outputBytes?: number;
}

type Run = (task: Task) => Promise<void>;

const heap = applicationHeap();
const bytes = new Uint8Array(100_000);

export default function perform({ lock, output, outputBytes }: Task): number {
  if (lock) open(lock).run(() => {});
  if (output) open(output).send(bytes.subarray(0, outputBytes));
  return heap.length;
}

async function startPool(): Promise<Run> {
  const workers = pool({ threads: 1 });
  const run: Run = async (task) => {
    assert.equal(await workers.run(task, import.meta.url), heap.length);
    if (task.output) assert(task.output.receiveInto(bytes));
  };
  await run({});
  return run;
}

async function timeCalls(task: Task): Promise<number> {
  const run = await startPool();
  return timeWarm(1, () => run(task));
}

export const programs: Programs = {
  'call-with-fields': () => timeCalls({ outputBytes: 0 }),
  'call-with-buffer': () => timeCalls({ buffer: new Int32Array(new SharedArrayBuffer(4)) }),
  'call-with-mutex': () => timeCalls({ lock: mutex() }),
  'call-with-channel': () => timeCalls({ output: channel(), outputBytes: 8 }),

  async 'queued-calls-with-mutex'() {
    const run = await startPool();
    const task = { lock: mutex() };
    return timeWarm(50, () => Promise.all(Array.from({ length: 50 }, () => run(task))));
  },

  async 'channel-per-eight-calls'() {
    const run = await startPool();
    return timeOnce(150 * 8, async () => {
      for (let job = 0; job < 150; job++) {
        const task = { output: channel(), outputBytes: bytes.length };
        for (let call = 0; call < 8; call++) await run(task);
      }
    });
  },

  async 'message-with-mutex'() {
    const worker = new Worker(new URL(import.meta.url), { workerData: 'listen' });
    const task = { lock: mutex() };
    const run = async (): Promise<void> => {
      worker.postMessage(task);
      assert.deepEqual(await once(worker, 'message'), [heap.length]);
    };
    await run();
    return timeWarm(1, run);
  },
};

if (workerData === 'listen') parentPort!.on('message', (task) => parentPort!.postMessage(perform(task)));
