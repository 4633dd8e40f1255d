/** A server that logs its requests through a ring: it is idle between them, or has several in progress. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { open, ring, type TypedRing } from 'crosscore';
import { median } from '../../../../src/stats/median.ts';
import { type Programs, timeOnce, timeWarm } from './_timing.ts';

type Log = TypedRing<{ id: number; status: number }>;

const REQUESTS = 300;
const IDLE_MS = 2;
const LOOPS = 8;
const BATCH = 200;

/** Starts a worker that checks the order of the entries. Returns the function that pushes the next one. */
async function startLog(): Promise<() => Promise<void>> {
  const log: Log = ring({ type: { id: 'u32', status: 'u16' }, capacity: 2 ** 16 });
  await once(new Worker(new URL(import.meta.url), { workerData: log }), 'message');
  let id = 0;
  return () => log.pushAsync({ id: id++, status: 200 });
}

export const programs: Programs = {
  /** Returns the median time from a call until its promise settles, which includes waking the consumer. */
  async 'push-per-request'() {
    const logRequest = await startLog();
    const timesNs: number[] = [];
    while (timesNs.length < REQUESTS) {
      await sleep(IDLE_MS);
      timesNs.push(await timeOnce(1, logRequest));
    }
    return median(timesNs);
  },

  async 'concurrent-requests'() {
    const logRequest = await startLog();
    const loop = async (): Promise<void> => {
      for (let count = 0; count < BATCH; count++) await logRequest();
    };
    return timeWarm(LOOPS * BATCH, () => Promise.all(Array.from({ length: LOOPS }, loop)));
  },
};

if (!isMainThread) {
  const log = open<Log>(workerData);
  parentPort!.postMessage('ready');
  let expectedId = 0;
  for (const { id } of log) assert(id === expectedId++);
}
