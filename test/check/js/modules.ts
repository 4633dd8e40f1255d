/** Users' modules for tests, as source text. */

import { readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../../src/io/paths.mjs';
import { linkFolder } from '../../on-this-system.ts';
import { temporaryFolder } from '../../temporary-folder.ts';

/** A file outside the project that can import the project's packages. Call it inside a test. */
export function moduleFile(source: string, name = 'mine.js', others: Record<string, string> = {}): string {
  const folder = temporaryFolder({ [name]: source, ...others });
  linkFolder(realpathSync(join(PROJECT, 'node_modules')), join(folder, 'node_modules'));
  return join(folder, name);
}

/** With one piece of text replaced, which must be there. */
export function planted(source: string, correct: string, wrong: string): string {
  if (!source.includes(correct)) throw new Error(`The source lacks ${correct}`);
  return source.replace(correct, wrong);
}

export const LOCK = readFileSync(join(PROJECT, 'docs/examples/my-lock.js'), 'utf8');
export const RINGBUF = readFileSync(join(PROJECT, 'docs/examples/ringbuf.js'), 'utf8');

/** An adapter with these methods, over `w`. */
export function adapter(kind: string, methods: string, type = 'Int32Array', more = ''): string {
  return `export default {
  kind: '${kind}', ${more}
  create: ({ capacity }) => new ${type}(new SharedArrayBuffer(64 + 8 * capacity)),
  open: (w, { thread, threads, capacity, permits }) => ({
${methods}
  }),
};`;
}

export const SEMAPHORE = adapter(
  'semaphore',
  `async acquire() {
    for (;;) {
      const held = Atomics.load(w, 0);
      if (held === permits) await Atomics.waitAsync(w, 0, held).value;
      else if (Atomics.compareExchange(w, 0, held, held + 1) === held) return;
    }
  },
  release() { Atomics.sub(w, 0, 1); Atomics.notify(w, 0, 1); }`,
);

export const BARRIER = adapter(
  'barrier',
  `wait() {
    const episode = Atomics.load(w, 1);
    if (Atomics.add(w, 0, 1) < threads - 1) {
      while (Atomics.load(w, 1) === episode) Atomics.wait(w, 1, episode);
      return;
    }
    Atomics.store(w, 0, 0); Atomics.add(w, 1, 1);
    Atomics.notify(w, 1);
  }`,
);

export const QUEUE = adapter(
  'queue',
  `push(item) {
    const tail = Atomics.load(w, 1);
    while (Atomics.load(w, 0) === tail - capacity) Atomics.wait(w, 0, tail - capacity);
    w[2 + (tail % capacity)] = item; Atomics.store(w, 1, tail + 1);
    Atomics.notify(w, 1);
  },
  pop() {
    const head = Atomics.load(w, 0);
    while (Atomics.load(w, 1) === head) Atomics.wait(w, 1, head);
    const item = w[2 + (head % capacity)];
    Atomics.store(w, 0, head + 1);
    Atomics.notify(w, 0);
    return item;
  }`,
);

/** Like SEMAPHORE, and takes several permits at once. */
export const WEIGHTED = adapter(
  'semaphore',
  `acquire() { this.acquireMany(1); },
  release() { this.releaseMany(1); },
  acquireMany(n) {
    for (;;) {
      const held = Atomics.load(w, 0);
      if (held + n > permits) Atomics.wait(w, 0, held);
      else if (Atomics.compareExchange(w, 0, held, held + n) === held) return;
    }
  },
  releaseMany(n) { Atomics.sub(w, 0, n); Atomics.notify(w, 0); }`,
);

export const RWLOCK = adapter(
  'rwlock',
  `readLock() {
    for (;;) {
      const readers = Atomics.load(w, 0);
      if (readers < 0) Atomics.wait(w, 0, readers);
      else if (Atomics.compareExchange(w, 0, readers, readers + 1) === readers) return;
    }
  },
  readUnlock() { if (Atomics.sub(w, 0, 1) === 1) Atomics.notify(w, 0); },
  tryWriteLock: () => Atomics.compareExchange(w, 0, 0, -1) === 0,
  writeLock() { for (let seen; (seen = Atomics.compareExchange(w, 0, 0, -1)); ) Atomics.wait(w, 0, seen); },
  writeUnlock() { Atomics.store(w, 0, 0); Atomics.notify(w, 0, Infinity); }`,
);

const MUTEX = `lock() { while (Atomics.exchange(w, 0, 1)) Atomics.wait(w, 0, 1); },
  unlock() { Atomics.store(w, 0, 0); Atomics.notify(w, 0, 1); }`;

export const CONDITION = adapter(
  'condition',
  `${MUTEX},
  wait() { const seen = Atomics.load(w, 1); this.unlock(); Atomics.wait(w, 1, seen); this.lock(); },
  notifyOne() { Atomics.add(w, 1, 1); Atomics.notify(w, 1, 1); },
  notifyAll() { Atomics.add(w, 1, 1); Atomics.notify(w, 1); }`,
);

export const LOCKED_RING = adapter(
  'queue',
  `${MUTEX},
  tryPush(item) { this.lock(); try { return w[2] - w[1] < capacity && (w[3 + (w[2]++ % capacity)] = item); } finally { this.unlock(); } },
  tryPop() { this.lock(); try { if (w[1] < w[2]) return w[3 + (w[1]++ % capacity)]; } finally { this.unlock(); } }`,
);
