/** The calls that wait, as a plain program makes them, and their lower bounds. The threads are not pinned. */
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { pause } from '../../../src/atomics/pause.ts';
import { open, type Ring, ring } from '../../../src/library/index.ts';

const ITEMS = 2 ** 21;
/** Long enough to keep the two ends out of lockstep. */
const BACKOFF_PAUSES = 32;

function backOff(): void {
  for (let i = 0; i < BACKOFF_PAUSES; i++) pause();
}

function requireItem(item: number | undefined, expected: number): void {
  if (item !== expected) throw new Error(`Expected item ${expected}, found ${item}: fix the ring.`);
}

async function iterate(items: AsyncIterable<number>): Promise<void> {
  let count = 0;
  for await (const item of items) {
    requireItem(item, count);
    if (++count === ITEMS) break;
  }
}

const ROLES = {
  push(items: Ring): void {
    for (let i = 0; i < ITEMS; i++) items.push(i);
  },
  pop(items: Ring): void {
    for (let i = 0; i < ITEMS; i++) requireItem(items.pop(), i);
  },
  tryPush(items: Ring): void {
    for (let i = 0; i < ITEMS; ) {
      if (items.tryPush(i)) i++;
      else backOff();
    }
  },
  tryPop(items: Ring): void {
    for (let i = 0; i < ITEMS; ) {
      const item = items.tryPop();
      if (item === undefined) backOff();
      else requireItem(item, i++);
    }
  },
  iterate,
  count(): Promise<void> {
    let value = 0;
    const next = (): Promise<IteratorResult<number>> => Promise.resolve({ done: false, value: value++ });
    return iterate({ [Symbol.asyncIterator]: () => ({ next }) });
  },
};

type Role = keyof typeof ROLES;

interface Comparison {
  readonly call: string;
  readonly roles: readonly Role[];
  readonly bound: string;
  readonly boundRoles: readonly Role[];
}

export const COMPARISONS: readonly Comparison[] = [
  { call: 'push, pop', roles: ['push', 'pop'], bound: 'try… with a backoff', boundRoles: ['tryPush', 'tryPop'] },
  { call: 'for await', roles: ['push', 'iterate'], bound: 'the loop without a ring', boundRoles: ['count'] },
];

/** Nanoseconds per item, in new threads, after a pass in which V8 optimizes them. */
export async function timeRoles(roles: readonly Role[]): Promise<number> {
  const items = ring();
  const threads = roles.map((role) => new Worker(new URL(import.meta.url), { workerData: { role, items } }));
  const pass = (): Promise<unknown> => {
    for (const thread of threads) thread.postMessage('go');
    return Promise.all(threads.map((thread) => once(thread, 'message')));
  };
  await pass();
  const since = performance.now();
  await pass();
  const elapsedMs = performance.now() - since;
  await Promise.all(threads.map((thread) => thread.terminate()));
  return (elapsedMs * 1e6) / ITEMS;
}

if (!isMainThread) {
  const { role, items } = open(workerData as { role: Role; items: Ring });
  parentPort?.on('message', async () => {
    await ROLES[role](items);
    parentPort?.postMessage('done');
  });
}
