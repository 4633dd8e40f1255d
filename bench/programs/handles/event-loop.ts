/** How long an event loop waits for its turn while its thread takes items from a worker. */
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { open, type Ring, ring } from '../../../src/library/index.ts';
import { openThreadClock } from '../../../src/machine/threads/thread-cpu-time.ts';

/** Meanwhile V8 compiles the program in threads of its own, for which a small machine has no CPU left. */
const FIRST_ITEMS = 4_000_000;
const ITEMS = 8_000_000;

/** Milliseconds: those that passed, and those in which this thread had a CPU. */
export interface Turn {
  readonly wallMs: number;
  readonly cpuMs: number;
}

/** A worker pushes as fast as it can, and the main thread takes the items with `for await`. */
export async function whileItemsArrive(): Promise<Turn & { readonly perSecond: number }> {
  const items = ring();
  const producer = new Worker(new URL(import.meta.url), { workerData: items });
  await once(producer, 'message');
  producer.postMessage('go');
  await take(items, 0, FIRST_ITEMS);
  const since = performance.now();
  const turn = await longestTurn(() => take(items, FIRST_ITEMS, FIRST_ITEMS + ITEMS));
  return { ...turn, perSecond: (1000 * ITEMS) / (performance.now() - since) };
}

async function take(items: Ring, from: number, to: number): Promise<void> {
  let next = from;
  for await (const item of items) {
    if (item !== next++) throw new Error(`Expected item ${next - 1}, found ${item}: fix the ring.`);
    if (next === to) break;
  }
}

/** The longest time between two turns of the event loop, and the most CPU time that this thread used in one. */
async function longestTurn(run: () => Promise<void>): Promise<Turn> {
  let [wallMs, cpuMs] = [0, 0];
  let isOver = false;
  let before = clocks();
  const measure = (): void => {
    const now = clocks();
    wallMs = Math.max(wallMs, now.wallMs - before.wallMs);
    cpuMs = Math.max(cpuMs, now.cpuMs - before.cpuMs);
    before = now;
    if (!isOver) setImmediate(measure);
  };
  setImmediate(measure);
  await run();
  isOver = true;
  return { wallMs, cpuMs };
}

const cpuNs = openThreadClock();

function clocks(): Turn {
  return { wallMs: performance.now(), cpuMs: (cpuNs() ?? 0) / 1e6 };
}

if (!isMainThread) {
  const items = open(workerData as Ring);
  parentPort?.once('message', () => {
    for (let i = 0; i < FIRST_ITEMS + ITEMS; i++) items.push(i);
  });
  parentPort?.postMessage('ready');
}
