/** `planted.mjs NAME [cured]`: two threads with one known loss, the same work without it, or a control. */
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { mutex, open, team } from '../../../src/library/index.ts';

/** A unit takes about a millisecond. */
function compute(units) {
  let state = 1;
  for (let step = 0; step < units * 700_000; step++) state = (Math.imul(state, 48_271) + step) | 0;
  return state;
}

function parse(units) {
  let state = 1;
  for (let step = 0; step < units * 700_000; step++) state = (Math.imul(state, 16_807) + step) | 0;
  return state;
}

function grow(depth) {
  return depth === 0 ? null : [grow(depth - 1), grow(depth - 1)];
}

export function rows(from, to) {
  return compute((to - from) / 100);
}

const sharedWords = () => new Int32Array(new SharedArrayBuffer(512));
const start = (data) => new Worker(new URL(import.meta.url), { argv: process.argv.slice(2), workerData: data });
const twice = (action) => Promise.all([action(0), action(1)]);

async function request(worker, message) {
  worker.postMessage(message);
  await once(worker, 'message');
}

async function serve(rounds, messageOf) {
  const worker = start();
  for (let round = 0; round < rounds; round++) await request(worker, messageOf());
  await worker.terminate();
}

const [name, variant] = process.argv.slice(2);
const isCured = variant === 'cured';

const PROGRAMS = {
  start: {
    main: () =>
      twice(async () => {
        for (let workers = isCured ? 1 : 15; workers > 0; workers--) await once(start(), 'exit');
      }),
    worker: () => compute(isCured ? 3000 : 4),
  },
  clone: {
    main() {
      const points = Array.from({ length: 30_000 }, (_, x) => ({ x, label: `point ${x}` }));
      return twice(() => serve(isCured ? 600 : 40, () => (isCured ? sharedWords() : points)));
    },
    worker: () =>
      parentPort.on('message', (points) => {
        compute(4);
        parentPort.postMessage(points);
      }),
  },
  serial: {
    main() {
      if (!isCured) parse(3000);
      return twice(start);
    },
    worker: () => (isCured ? parse(2500) : compute(300)),
  },
  imbalance: {
    main: () => twice(start),
    worker: (index) => compute(isCured ? 2500 : [200, 3500][index]),
  },
  blocked: {
    main() {
      const shared = mutex();
      return twice(() => start(isCured ? mutex() : shared));
    },
    worker(data) {
      const lock = open(data);
      for (let round = 0; round < (isCured ? 1200 : 800); round++) lock.run(() => compute(2));
    },
  },
  spin: {
    main() {
      const shared = sharedWords();
      return twice(() => start(isCured ? sharedWords() : shared));
    },
    worker(words) {
      for (let round = 0; round < (isCured ? 1200 : 800); round++) {
        while (Atomics.exchange(words, 0, 1) === 1); // [acquire] pairs with the store below
        compute(2);
        Atomics.store(words, 0, 0); // [release] pairs with the exchange above
        compute(0.1);
      }
    },
  },
  gc: {
    main: () => twice(start),
    worker() {
      for (let round = 0; round < 25; round++) globalThis.tree = isCured ? compute(100) : grow(20);
    },
  },
  waiting: {
    main: () => twice(start),
    worker: () => (isCured ? compute(2500) : setTimeout(compute, 2000, 200)),
  },
  'control-team': {
    async main() {
      const threads = await team(import.meta.url, { threads: 2 });
      // Long enough that starting the threads from source is no loss, also on a slow machine.
      for (let round = 0; round < 1800; round++) threads.sum('rows', 800);
      await threads.close();
    },
    worker() {},
  },
  // Workers that sleep beside two busy ones delay nothing.
  'control-sleepers': {
    async main() {
      const sleepers = [start(sharedWords()), start(sharedWords())];
      await twice(() => once(start(), 'exit'));
      for (const sleeper of sleepers) await sleeper.terminate();
    },
    worker: (words) => (words ? Atomics.wait(words, 0, 0) : compute(3000)), // no thread notifies
  },
  // A lock that is never contended does not spin.
  'control-own-locks': {
    main: () => twice(() => start(sharedWords())),
    worker(words) {
      for (let round = 0; round < 1e8; round++) {
        while (Atomics.compareExchange(words, 0, 0, 1) !== 0); // [acquire] pairs with the store below
        Atomics.store(words, 0, 0); // [release] pairs with the exchange above
      }
    },
  },
};

if (isMainThread) void PROGRAMS[name].main();
else PROGRAMS[name].worker(workerData);
