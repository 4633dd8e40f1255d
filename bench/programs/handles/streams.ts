/** Pairs of threads that move items through a ring: by its handle, by its functions, or by the package ringbuf.js. */
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { RingBuffer } from 'ringbuf.js';
import { relax, STAY_AWAY } from '../../../src/atomics/backoff.ts';
import { open, type Ring, ring } from '../../../src/library/index.ts';
import { pinThisThread } from '../../../src/machine/affinity.ts';
import { popMany, pushMany, tryPop, tryPush } from '../../../src/ringbuf/spsc-cached.ts';

const CAPACITY = 1024;
export const BATCH = 256;
/** Per run: single items, or batches. */
const COUNTS = { single: 2 ** 21, batch: 2 ** 15 };

/** What each thread has: the rings, and an array for a batch or an item. */
interface Tools {
  readonly items: Ring;
  readonly library: RingBuffer;
  readonly array: Int32Array;
}

/** Pushes or pops once, if it can. What is pushed, or begins a batch, is its number. */
type Attempt = (number: number) => boolean;

/** By name: the producer's attempt, then the consumer's. */
const ATTEMPTS = {
  'ring()': {
    single: ({ items }) => [(i) => items.tryPush(i), (i) => isNext(items.tryPop(), i)],
    batch: ({ items, array }) => [
      (i) => isWhole(items.pushMany(begin(array, i), 0)),
      (i) => isWhole(items.popMany(array, 0)) && isNext(array[0], i),
    ],
  },
  'its functions': {
    single: ({ items: { words }, array }) => [
      (i) => tryPush(words, 0, i),
      (i) => tryPop(words, 0, array, 0) && isNext(array[0], i),
    ],
    batch: ({ items: { words }, array }) => [
      (i) => isWhole(pushMany(words, 0, begin(array, i), 0, BATCH)),
      (i) => isWhole(popMany(words, 0, array, 0, BATCH)) && isNext(array[0], i),
    ],
  },
  'ringbuf.js': {
    single: ({ library, array }) => [
      (i) => library.push(begin(array, i), 1) === 1,
      (i) => library.pop(array, 1) === 1 && isNext(array[0], i),
    ],
    batch: ({ library, array }) => [
      (i) => isWhole(library.push(begin(array, i))),
      (i) => isWhole(library.pop(array)) && isNext(array[0], i),
    ],
  },
} satisfies Record<string, Record<keyof typeof COUNTS, (tools: Tools) => readonly [Attempt, Attempt]>>;

export type Way = keyof typeof ATTEMPTS;
export type Size = keyof typeof COUNTS;
export const WAYS = Object.keys(ATTEMPTS) as Way[];

function begin(batch: Int32Array, number: number): Int32Array {
  batch[0] = number;
  return batch;
}

/** The capacity is a multiple of BATCH, so all of a batch fits or nothing. */
function isWhole(moved: number): boolean {
  if (moved === 0 || moved === BATCH) return moved > 0;
  throw new Error(`Expected ${BATCH} items or none, found ${moved}: fix the ring.`);
}

function isNext(item: number | undefined, expected: number): boolean {
  if (item !== undefined && item !== expected)
    throw new Error(`Expected item ${expected}, found ${item}: fix the ring.`);
  return item !== undefined;
}

/** Two threads, on CPUs 0 and 1 if they can be pinned, that do the same again and again: V8 optimizes their loop for it. */
export class Stream {
  readonly #items: number;
  readonly #threads: readonly Worker[];

  constructor(way: Way, size: Size) {
    this.#items = COUNTS[size] * (size === 'batch' ? BATCH : 1);
    const shared = {
      way,
      size,
      items: ring({ capacity: CAPACITY }),
      storage: RingBuffer.getStorageForCapacity(CAPACITY, Int32Array),
    };
    this.#threads = [0, 1].map((end) => new Worker(new URL(import.meta.url), { workerData: { ...shared, end } }));
  }

  /** Items per second. */
  async run(): Promise<number> {
    const since = performance.now();
    await Promise.all(
      this.#threads.map((thread) => {
        thread.postMessage('go');
        return once(thread, 'message');
      }),
    );
    return (1000 * this.#items) / (performance.now() - since);
  }

  async end(): Promise<void> {
    await Promise.all(this.#threads.map((thread) => thread.terminate()));
  }
}

/** A single loop: V8 leaves optimized code at the end of an inner one (docs/tried-and-rejected.md). */
function repeat(attempt: Attempt, count: number): void {
  const nap = new Int32Array(new SharedArrayBuffer(4));
  for (let i = 0, paused = 0; i < count; ) {
    if (attempt(i)) {
      i++;
      paused = 0;
    } else paused = relax(nap, 0, paused, STAY_AWAY);
  }
}

if (!isMainThread) {
  const { way, size, end, items, storage } = workerData as {
    way: Way;
    size: Size;
    end: 0 | 1;
    items: Ring;
    storage: SharedArrayBuffer;
  };
  pinThisThread(end);
  const library = new RingBuffer(storage, Int32Array);
  const attempt = ATTEMPTS[way][size]({ items: open(items), library, array: new Int32Array(BATCH) })[end];
  parentPort?.on('message', () => {
    repeat(attempt, COUNTS[size]);
    parentPort?.postMessage('done');
  });
}
