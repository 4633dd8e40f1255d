/** Two threads that wait for each other. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { barrier, channel, mutex, open, ring, rwlock, semaphore } from 'crosscore';
import { type Programs, timeWarm } from './_timing.ts';

const BATCH = 200;

function createObjects() {
  return {
    requests: ring(),
    replies: ring(),
    messages: channel(),
    step: barrier(2),
    lock: mutex(),
    table: rwlock(),
    permits: semaphore(1),
  };
}

type Step = (objects: ReturnType<typeof createObjects>) => unknown;

function work(microseconds = 1): void {
  const end = performance.now() + microseconds / 1000;
  while (performance.now() < end);
}

/** Both threads work for as long outside the critical section as inside. */
function contending(section: Step): { main: Step; worker: Step } {
  const step: Step = (objects) => {
    section(objects);
    work();
  };
  return { main: step, worker: step };
}

/** What each thread repeats. The main thread's step is timed. */
const STEPS: Readonly<Record<string, { main: Step; worker: Step }>> = {
  'ring-round-trip': {
    main({ requests, replies }) {
      requests.push(7);
      assert.equal(replies.pop(), 7);
    },
    worker({ requests, replies }) {
      const item = requests.pop()!;
      work(3);
      replies.push(item);
    },
  },
  'ring-stream': {
    main: ({ replies }) => assert(replies.pop() === 7),
    worker: ({ replies }) => replies.push(7),
  },
  'channel-stream': {
    main: ({ messages }) => assert(messages.receive() === 'a line of a log'),
    worker: ({ messages }) => messages.send('a line of a log'),
  },
  'uneven-barrier': {
    main: ({ step }) => step.wait(),
    worker({ step }) {
      work(6);
      step.wait();
    },
  },
  'contended-mutex': contending(({ lock }) => lock.run(work)),
  'contended-rwlock': contending(({ table }) => table.write(work)),
  'contended-semaphore': contending(({ permits }) => permits.run(work)),
};

function runBatch(step: Step, objects: Parameters<Step>[0]): void {
  for (let count = 0; count < BATCH; count++) step(objects);
}

async function timeSteps(name: string): Promise<number> {
  const objects = createObjects();
  await once(new Worker(new URL(import.meta.url), { workerData: { name, objects } }), 'message');
  return timeWarm(BATCH, () => runBatch(STEPS[name].main, objects));
}

export const programs: Programs = Object.fromEntries(Object.keys(STEPS).map((name) => [name, () => timeSteps(name)]));

if (!isMainThread) {
  const objects = open(workerData.objects);
  parentPort!.postMessage('ready');
  for (;;) runBatch(STEPS[workerData.name].worker, objects);
}
