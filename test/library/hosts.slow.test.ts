/** Fake timers, jest's realms, and several copies or versions of the package in one process. */
import { once as event } from 'node:events';
import { createRequire } from 'node:module';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { createContext, runInContext, runInNewContext, runInThisContext } from 'node:vm';
import { buildSync } from 'esbuild';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import * as crosscore from '../../src/library/index.ts';
import spscBatched from '../../src/ringbuf/spsc-batched.ts';
import { inWorker, start } from './in-worker.ts';

type Crosscore = typeof crosscore;

const { Closed, channel, mutex, open, ring } = crosscore;

const INDEX = new URL('../../src/library/index.ts', import.meta.url);
const [bundle] = buildSync({
  entryPoints: [fileURLToPath(INDEX)],
  bundle: true,
  format: 'cjs',
  platform: 'node',
  write: false,
  logLevel: 'error',
}).outputFiles;

/** Another copy of the package. */
function load(run: (code: string) => (...args: unknown[]) => void = runInThisContext): Crosscore {
  const module = { exports: {} };
  run(`(module, require) => {${bundle.text}\n}`)(module, createRequire(INDEX));
  return module.exports as Crosscore;
}

/** As jest runs a test file: with globals of its own, the host's built-in modules, and a copy of `process` that gets no events. */
function loadAsJest(): Crosscore {
  const copy = Object.create(Object.getPrototypeOf(process));
  for (const key of Object.keys(process)) if (!key.startsWith('_')) copy[key] = Reflect.get(process, key);
  const context = createContext({ process: copy, AbortController, Buffer, URL, TextDecoder, TextEncoder, performance });
  return load((code) => runInContext(code, context));
}

function createAll({ barrier, channel, condition, counter, latch, mutex, once, ring, rwlock, semaphore }: Crosscore) {
  const lock = mutex();
  const [jobs, texts, data, permits] = [ring(), channel(), rwlock(), semaphore(1)] as const;
  return {
    jobs,
    texts,
    lock,
    data,
    permits,
    changed: condition(lock),
    done: latch(1),
    step: barrier(2),
    filled: once(),
    count: counter(),
  };
}

describe.for(['before', 'after'])('with fake timers installed %s the import', (when) => {
  function faked(): Crosscore {
    const toFake = [
      'setTimeout',
      'setInterval',
      'setImmediate',
      'Date',
      'hrtime',
      'performance',
      'queueMicrotask',
    ] as const;
    vi.useFakeTimers({ toFake: [...toFake] });
    onTestFinished(() => void vi.useRealTimers());
    return when === 'before' ? load() : crosscore;
  }

  test('timeouts pass in real time', () => {
    const { jobs, texts, done, step, changed, lock, permits } = createAll(faked());
    permits.acquire();
    expect([jobs.pop(2), texts.receive(2)]).toEqual([undefined, undefined]);
    const waits = [done.wait(2), step.wait(2), permits.acquire(2), lock.run(() => changed.wait(() => false, 2))];
    expect(waits).toEqual([false, false, false, false]);
  });

  test('async calls need no timer, leave none, and ignore the fake clock', async () => {
    const { jobs, lock, done } = createAll(faked());
    const popped = jobs.popAsync();
    const opened = done.waitAsync();
    for (let i = 0; i < 5000; i++) await lock.runAsync(() => {}); // long enough to yield to the event loop
    expect(vi.getTimerCount()).toBe(0);
    vi.advanceTimersByTime(3_600_000);
    done.countDown();
    await inWorker(jobs, (jobs, { open }) => open(jobs).push(7));
    expect([await popped, await opened]).toEqual([7, undefined]);
  });

  test('withheld items are published', async () => {
    const jobs = faked().ring({ algorithm: spscBatched });
    jobs.push(7);
    expect(await inWorker(jobs, (jobs, { open }) => open(jobs).pop())).toBe(7);
  });
});

describe.for([
  ['a copy in this realm', () => load()],
  ["a copy in a realm like jest's", loadAsJest],
] as const)('%s', ([, loadCopy]) => {
  const copy = loadCopy();

  test('opens and uses what a worker has made', async () => {
    const made = await inWorker(undefined, (_, { channel, ring }) => {
      const shared = { jobs: ring(), texts: channel() };
      shared.jobs.pushMany(Int32Array.of(1, 2));
      shared.texts.send(Uint8Array.of(3));
      return shared;
    });
    const { jobs, texts } = copy.open(made);
    const into = new Int32Array(4);
    expect(await jobs.popManyAsync(into, { signal: new AbortController().signal })).toBe(2);
    texts.send(Uint8Array.of(4));
    texts.send({ a: [5] });
    texts.close();
    expect((await Array.fromAsync(texts)).map((message) => JSON.stringify(message))).toEqual([
      '{"0":3}',
      '{"0":4}',
      '{"a":[5]}',
    ]);
  });

  test('gets back what a terminated worker held', async () => {
    const shared = { jobs: copy.ring(), permits: copy.semaphore(1) };
    const worker = start(shared, (shared, { open }) => {
      open(shared).permits.guard();
      open(shared).jobs.push(1);
      setInterval(() => {}, 1000);
    });
    await event(worker, 'message');
    const acquired = shared.permits.runAsync(() => shared.jobs.push(2));
    await worker.terminate();
    expect(await acquired).toBe(true);
  });

  test("waits at a condition with the other copy's mutex", async () => {
    const lock = mutex();
    // Under jest each copy has its own `process`, and so its own handles.
    const changed = copy.condition(copy.open(lock));
    let isReady = false;
    const waited = changed.mutex.runAsync(() => changed.waitAsync(() => isReady));
    await sleep(1);
    await lock.runAsync(() => {
      isReady = true;
    });
    open(changed).notifyAll();
    await waited;
    expect([lock.isHeld, changed.mutex.isHeld]).toEqual([false, false]);
  });

  test('throws errors that are instances of both classes Closed', () => {
    for (const jobs of [ring(), copy.ring()]) {
      jobs.close();
      for (const Class of [Closed, copy.Closed]) expect(() => jobs.push(1)).toThrow(Class);
    }
    expect(new Error('other')).not.toBeInstanceOf(copy.Closed);
  });
});

test('two copies in one realm share one handle of each object', () => {
  const copy = load();
  for (const handle of Object.values(createAll(copy))) expect(open(structuredClone(handle))).toBe(handle);
  expect(() => channel().send(copy.ring())).toThrow('found ring');
});

test('objects from different realms stay distinct in a thread that opens them all', async () => {
  // Like two test files that share a worker. Both realms are new, so each ring is the first object of its realm.
  const [first, second] = [loadAsJest().ring(), loadAsJest().ring()];
  await inWorker({ first, second }, (rings, { open }) => {
    const { first, second } = open(rings);
    first.push(1);
    second.push(2);
  });
  expect([first.tryPop(), second.tryPop()]).toEqual([1, 2]);
});

test('arguments may come from another realm', async () => {
  const foreign = (code: string) => runInNewContext(`(${code})`, { signal: AbortSignal.abort() });
  const [jobs, texts] = [ring(foreign('{ capacity: 4 }')), channel()];
  jobs.pushMany(foreign('Int32Array.of(1, 2)'));
  expect(jobs.popMany(foreign('new Int32Array(4)'))).toBe(2);
  await expect(jobs.popAsync(foreign('{ signal }'))).rejects.toMatchObject({ name: 'AbortError' });
  for (const code of ['Uint8Array.of(1)', '{ a: [1] }']) texts.send(foreign(code));
  expect([texts.receive(), texts.receive()]).toStrictEqual([Uint8Array.of(1), { a: [1] }]);
  expect(() => mutex().run(foreign('async () => {}'))).toThrow('runAsync()');
});

test('an object with another layout version, or with none, is rejected', () => {
  for (const handle of Object.values(createAll(crosscore)))
    for (const layout of [handle.layout + 1, undefined]) {
      const data = { ...structuredClone(handle), layout };
      for (const arrived of [data, { data }]) expect(() => open(arrived)).toThrow('another memory layout');
    }
});
