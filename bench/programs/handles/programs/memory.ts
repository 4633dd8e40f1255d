/** Programs with many objects or threads. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setImmediate as turn } from 'node:timers/promises';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { type Channel, channel, counter, mutex, open } from 'crosscore';
import { applicationHeap, type Programs, timeOnce, timeWarm } from './_timing.ts';

/** More than 256 GiB of addresses hold, at one WebAssembly memory each. */
const WORKERS = 34;

function echo(messages: Channel): void {
  messages.send(7);
  assert(messages.receive() === 7);
}

function useChannels(count: number): Promise<number> {
  const channels = Array.from({ length: count }, () => channel());
  return timeWarm(1000, () => {
    for (let at = 0; at < 1000; at++) echo(channels[at % count]);
  });
}

/** Creates objects as a server does, and keeps every `keepEvery`-th. */
async function churn(count: number, keepEvery: number, create: () => object): Promise<number> {
  const live = applicationHeap();
  return timeOnce(count, async () => {
    for (let id = 0; id < count; id++) {
      const object = create();
      if (id % keepEvery === 0) live.push(object);
      if (id % 10 === 0) await turn();
    }
  });
}

export const programs: Programs = {
  'two-channels': () => useChannels(2),
  'many-channels': () => useChannels(500),

  'channel-per-request': () =>
    churn(600, 600, () => {
      const replies = channel();
      echo(replies);
      return replies;
    }),

  'few-channels-survive'() {
    const chunk = new Uint8Array(50_000).fill(1);
    return churn(400, 10, () => {
      const connection = channel();
      for (let part = 0; part < 21; part++) assert(connection.send(chunk) && connection.receiveInto(chunk));
      return connection;
    });
  },

  'few-mutexes-survive': () =>
    churn(15_000, 1000, () => {
      const lock = mutex();
      lock.run(() => {});
      return lock;
    }),

  /** Each worker creates a counter, and the last one's is timed. */
  async 'many-workers'() {
    const start = (): Promise<ReturnType<typeof counter>[]> => once(new Worker(new URL(import.meta.url)), 'message');
    await Promise.all(Array.from({ length: WORKERS - 1 }, start));
    const [last] = await start();
    const hits = open(last);
    return timeWarm(1000, () => {
      for (let count = 0; count < 1000; count++) hits.add(1);
      assert.equal(hits.value % 1000, 0);
    });
  },
};

if (!isMainThread) {
  parentPort!.postMessage(counter());
  parentPort!.ref();
}
