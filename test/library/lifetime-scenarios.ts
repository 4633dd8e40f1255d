/** Scenarios for lifetimes.deep.test.ts: see in-process.ts. */
import assert from 'node:assert/strict';
import { once as event } from 'node:events';
import { constants, PerformanceObserver } from 'node:perf_hooks';
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { MessageChannel } from 'node:worker_threads';
import {
  barrier,
  type Channel,
  channel,
  condition,
  counter,
  latch,
  mutex,
  open,
  pool,
  type Ring,
  ring,
  semaphore,
} from '../../src/library/index.ts';
import { inWorker, start } from './in-worker.ts';

const ALONE = /No other thread is left/;
/** Longer than any grace period of the library. */
const LONG_MS = 6000;

/** The event loop never empties. */
async function inServer(...waits: Promise<unknown>[]): Promise<void> {
  const server = setInterval(() => {}, 1000);
  await Promise.all(waits);
  clearInterval(server);
}

export async function pauseBetweenWorkersInServer(ending: 'finish' | 'throw' | 'terminate'): Promise<void> {
  const shared = {
    empty: ring(),
    full: ring({ capacity: 2 }),
    silent: channel(),
    done: latch(2),
    ready: semaphore(0),
    changed: condition(mutex()),
    step: barrier(2, { replacementTimeoutMs: Number.POSITIVE_INFINITY }),
    rounds: new Int32Array(new SharedArrayBuffer(4)),
  };
  const work = (ending: string) => {
    const worker = start({ ...shared, ending }, (shared, { open }) => {
      const { empty, full, silent, done, ready, changed, step, rounds, ending } = open(shared);
      empty.push(1);
      full.pop();
      silent.send(1);
      done.countDown();
      ready.release();
      changed.mutex.run(() => rounds[0]++);
      changed.notifyAll();
      step.wait();
      if (ending === 'throw') throw new Error('a bug');
      if (ending === 'terminate') setInterval(() => {}, 1000);
    });
    if (ending === 'terminate') worker.on('message', () => worker.terminate());
    return new Promise((resolve) => worker.on('error', () => {}).on('exit', resolve));
  };
  const twice = (wait: () => Promise<unknown>) => wait().then(wait);
  const { empty, full, silent, done, ready, changed, step, rounds } = shared;
  await inServer(
    twice(() => empty.popAsync()),
    full.pushManyAsync(new Int32Array(4)),
    twice(() => silent.receiveAsync()),
    done.waitAsync(),
    twice(() => ready.acquireAsync()),
    changed.mutex.runAsync(() => changed.waitAsync(() => rounds[0] === 2)),
    twice(() => step.waitAsync()),
    work(ending)
      .then(() => sleep(LONG_MS))
      .then(() => work('finish')),
  );
}

export async function crashedPartyIsReported(): Promise<void> {
  const step = barrier(2, { replacementTimeoutMs: 0 });
  const crashes = inWorker(step, (step, { open }) => {
    open(step).wait();
    throw new Error('a bug');
  });
  await Promise.all([step.waitAsync(), assert.rejects(crashes, /a bug/)]);
  await inServer(assert.rejects(step.waitAsync(), /no other has taken its place/));
}

export async function loaderIsNoParty(fails = false): Promise<void> {
  const step = barrier(2, { replacementTimeoutMs: 0 });
  const party = start(step, (step, { open }) => {
    const mine = open(step);
    process.getBuiltinModule('worker_threads').parentPort!.once('message', () => mine.wait());
  });
  await event(party, 'message');
  const loader = start({ step, fails }, (data, { open }) => {
    if (open(data).fails) throw new Error('a bug');
    setInterval(() => {}, 1000);
  });
  loader.on('error', () => {}).on('message', () => loader.terminate());
  await new Promise((resolve) => loader.on('exit', resolve));
  await Promise.all([step.waitAsync(), sleep(500).then(() => party.postMessage('go'))]);
}

/** The producers fail before they open their channels. */
export async function unrelatedWorkersHideNothing(): Promise<void> {
  const [given, posted, log] = [channel(), channel(), channel()];
  const workers = pool({ threads: 1 });
  await workers.map([1], 'data:text/javascript,export default (x) => x');
  start(log, (log, { open }) => void Array.fromAsync(open(log))).unref();
  const fail = () => {
    throw new Error('a bug');
  };
  start(given, fail).on('error', () => {});
  start(undefined, fail)
    .on('error', () => {})
    .postMessage(posted);
  await Promise.all([given, posted].map((results) => assert.rejects(results.receiveAsync(), ALONE)));
  await workers.close();
}

export async function lateOpenerThroughPort(): Promise<void> {
  const texts = channel();
  const { port1, port2 } = new MessageChannel();
  start(
    { port2, LONG_MS },
    ({ port2, LONG_MS }, { open }) => {
      port2.on('message', (texts) => setTimeout(() => open<Channel>(texts).send('late'), LONG_MS));
    },
    [port2],
  ).unref();
  port1.postMessage(texts);
  assert.equal(await texts.receiveAsync(), 'late');
}

export async function streamsWithSignalsWait(): Promise<void> {
  const signal = AbortSignal.timeout(LONG_MS);
  const [empty, full] = [channel(), channel({ capacity: 64 })];
  const written = full.createWriteStream({ signal });
  for (let i = 0; i < 20; i++) written.write('line');
  const failures = [empty.createReadStream({ signal }).toArray(), event(written, 'finish')];
  await Promise.all(failures.map((failure) => assert.rejects(failure, { name: 'AbortError' })));
}

export async function hopelessWaitsInIdleProgram(): Promise<void> {
  const waits = [ring().popAsync(), latch(1).waitAsync({ signal: null as never }), semaphore(0).acquireAsync()];
  await Promise.all(waits.map((wait) => assert.rejects(wait, ALONE)));
}

export async function mainThreadEndsItsOwnWaits(): Promise<void> {
  const shared = {
    popped: ring(),
    pushed: ring({ producers: 2 }),
    read: channel(),
    done: latch(2),
    permits: semaphore(1),
  };
  const { popped, pushed, read, done, permits } = shared;
  const [unshared, changed, lock] = [channel(), condition(mutex()), mutex()];
  await inWorker(shared, (shared, { open }) => {
    const { popped, pushed, read, done, permits } = open(shared);
    popped.tryPop();
    read.tryReceive();
    pushed.push(1);
    done.countDown();
    permits.run(() => {});
  });
  pushed.push(2);
  pushed.popMany(new Int32Array(2));
  const later = sleep(LONG_MS);
  let isChanged = false;
  await Promise.all([
    ...[popped, pushed].flatMap((jobs) => [jobs.popAsync(), later.then(() => jobs.push(1))]),
    ...[read, unshared].flatMap((texts) => [texts.receiveAsync(), later.then(() => texts.send(1))]),
    ...[permits, permits, lock, lock].map((each) => each.runAsync(() => later)),
    done.waitAsync(),
    changed.mutex.runAsync(() => changed.waitAsync(() => isChanged)),
    later.then(() => {
      done.countDown();
      isChanged = true;
      changed.notifyAll();
    }),
  ]);
}

export async function beforeExitListenerEndsWait(): Promise<void> {
  const flushed = latch(1);
  process.once('beforeExit', () => setTimeout(() => flushed.countDown(), LONG_MS));
  await flushed.waitAsync();
}

export async function slowUnreferencedWorker(): Promise<void> {
  let isEarly = true;
  process.on('beforeExit', () => assert(!isEarly, 'beforeExit was emitted during the wait'));
  const texts = channel();
  await inWorker(texts, (texts, { open }) => open(texts).send('first'));
  start({ texts, LONG_MS }, ({ texts, LONG_MS }, { open }) => {
    setTimeout(() => open(texts).send('second'), LONG_MS);
    setInterval(() => {}, 1000); // must not keep the process alive afterwards
  }).unref();
  assert.deepEqual([await texts.receiveAsync(), await texts.receiveAsync()], ['first', 'second']);
  isEarly = false;
}

export async function crashedPartyIsReplaced(): Promise<void> {
  const step = barrier(2);
  const crashes = inWorker(step, (step, { open }) => {
    open(step);
    throw new Error('a bug');
  });
  await assert.rejects(crashes, /a bug/);
  const replacement = start({ step, LONG_MS }, ({ step, LONG_MS }, { open }) => {
    const mine = open(step);
    setTimeout(() => mine.wait(), LONG_MS);
  });
  await event(replacement, 'message');
  await step.waitAsync();
}

export async function workerFinishesWithPermit(): Promise<void> {
  const permits = semaphore(1);
  await inWorker(permits, async (permits, { open }) => {
    using _ = await open(permits).acquireAsync();
    process.exit();
  });
  await assert.rejects(permits.acquireAsync(), ALONE);
}

export async function listenersOfWorkerAreRemoved(): Promise<void> {
  const permits = semaphore(1);
  const worker = start(permits, (permits, { open }) => {
    open(permits).guard();
    setInterval(() => {}, 1000);
  });
  await event(worker, 'message');
  await worker.removeAllListeners().terminate();
  await permits.acquireAsync();
  await assert.rejects(latch(1).waitAsync(), ALONE);
}

const MIB = 2 ** 20;

/** Piscina's task: fills a queue of 1 MiB. */
export default function fill({
  data,
  leaves,
  collects,
}: {
  data: Ring | Channel;
  leaves: boolean;
  collects: boolean;
}): void {
  const queue = open(data);
  if ('send' in queue) while (queue.trySend(new Uint8Array(100_000)));
  else queue.pushMany(new Int32Array(queue.capacity));
  if (leaves) queue.leave();
  if (collects) gc!(); // finds only what the package lets go of
}

/** A thread of Piscina does not return to its event loop between tasks. */
export async function piscinaTasks(leaves: boolean): Promise<void> {
  const { Piscina } = await import('piscina');
  const workers = new Piscina({ filename: import.meta.url, minThreads: 1, maxThreads: 1 });
  const makers = [
    channel,
    () => ring({ capacity: MIB / 4 }),
    () => ring({ capacity: MIB / 4, algorithm: 'spsc-batched' }),
  ];
  const rssAfter = async (rounds: number): Promise<number> => {
    for (let round = 0; round < rounds; round++) {
      for (const make of makers) await workers.run({ data: make(), leaves, collects: round === rounds - 1 });
    }
    gc!();
    await sleep(100); // buffers are freed in the background
    return process.memoryUsage.rss() / MIB;
  };
  const before = await rssAfter(5);
  const grownMib = (await rssAfter(40)) - before;
  assert(grownMib < 30, `120 queues of 1 MiB have left ${grownMib} MiB`);
  await workers.destroy();
}

/** Nothing calls `gc`, and the small heap alone would cause no collection. */
export function largeRingsAreCollected(): void {
  const before = process.memoryUsage.rss();
  let peak = before;
  for (let i = 0; i < 80; i++) {
    ring({ capacity: 4 * MIB }).words.fill(1);
    peak = Math.max(peak, process.memoryUsage.rss());
  }
  assert(peak - before < 400 * MIB, `80 dropped rings of 16 MiB have taken ${(peak - before) / MIB} MiB at once`);
}

export async function idleChannelsCauseNoCollections(): Promise<void> {
  // As in a server. V8 collects a tiny heap often by itself, and cheaply.
  const sessions = Array.from({ length: 1_000_000 }, (_, id) => ({ id }));
  let collections = 0;
  new PerformanceObserver((list) => {
    for (const entry of list.getEntries())
      if (Reflect.get(entry, 'detail').kind === constants.NODE_PERFORMANCE_GC_MAJOR) collections++;
  }).observe({ entryTypes: ['gc'] });
  for (let request = 0; request < 2000; request++, await turn()) channel().send('done');
  assert(collections < 15, `2,000 channels have caused ${collections} full collections of ${sessions.length} objects`);
}

export function weakRefsOfTheProgramHold(): void {
  const cached = (() => new WeakRef({}))();
  for (let i = 0; i < 200; i++) [mutex(), channel()];
  gc!();
  assert(cached.deref(), 'the target of a WeakRef was collected within its job');
}

export async function defaultsServeEveryCpu(): Promise<void> {
  const os = process.getBuiltinModule('os');
  os.availableParallelism = () => 192;
  process.getBuiltinModule('module').syncBuiltinESMExports();
  const needed = 2 * pool().threads + 1;
  assert(needed > 192 && mutex().threads >= needed && counter().threads >= needed);
}

export function callsWithoutYielding(): void {
  const [batched, jobs, texts] = [ring({ algorithm: 'spsc-batched' }), ring(), channel()];
  const [lock, permits] = [mutex(), semaphore(1)];
  const heapAfter = (rounds: number): number => {
    for (let round = 0; round < rounds; round++) {
      using _lock = lock.guard();
      using _permit = permits.guard();
      batched.push(1);
      jobs.push(batched.pop()!);
      texts.send(jobs.pop());
      texts.receive();
      texts.receive(0);
    }
    gc!();
    return process.memoryUsage().heapUsed / MIB;
  };
  const before = heapAfter(1000);
  const grownMib = heapAfter(100_000) - before;
  assert(grownMib < 2, `100,000 rounds have left ${grownMib} MiB`);
}
