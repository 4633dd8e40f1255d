/** What a dead worker held is released, or those who wait get an error. Scenarios for lifetimes.deep.test.ts: see in-process.ts. */
import assert from 'node:assert/strict';
import { once as event } from 'node:events';
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { MessageChannel, type MessagePort, parentPort, type Worker } from 'node:worker_threads';
import { barrier, channel, counter, mutex, once, open, ring, rwlock, semaphore } from '../../src/library/index.ts';
import { startExport } from './in-worker.ts';

const ENDINGS = ['terminate', 'throw', 'exit(0)', 'exit(3)'] as const;
type Ending = (typeof ENDINGS)[number];

function createAll() {
  return {
    permits: semaphore(1),
    read: rwlock(),
    written: rwlock(),
    lock: mutex(),
    recoverable: mutex({ algorithm: 'recoverable', threads: 2 }),
    filled: once(),
    step: barrier(2),
    jobs: ring({ algorithm: 'spsc-batched' }),
    results: ring(),
    texts: channel<string>(),
    count: counter({ threads: 1 }),
  };
}
type All = ReturnType<typeof createAll>;

function die(ending: Ending): void {
  setImmediate(() => {
    if (ending === 'throw') throw new Error('a bug');
    process.exit(ending === 'exit(0)' ? 0 : 3);
  });
}

/** In a worker: takes something of every object, and ends as the next message says. */
export async function holdAll(data: All): Promise<void> {
  const all = open(data);
  const forever = () => new Promise<void>(() => {});
  all.permits.guard();
  await all.read.readGuardAsync();
  all.read.readGuard();
  all.written.writeGuard();
  all.lock.lock();
  all.recoverable.lock();
  all.filled.runAsync(forever);
  all.step.waitAsync();
  all.results.tryPop();
  all.texts.send('first');
  all.count.add(1);
  all.jobs.push(1);
  parentPort!.on('message', die);
}

const spawn = (name: string, data: unknown): Worker => startExport(import.meta.url, name, data);

async function startHolder(all: All): Promise<Worker> {
  const worker = spawn('holdAll', all);
  await event(worker, 'message');
  return worker.on('error', () => {});
}

function end(worker: Worker, ending: Ending): Promise<unknown> {
  const exited = new Promise((resolve) => worker.on('exit', resolve));
  if (ending === 'terminate') worker.terminate();
  else worker.postMessage(ending);
  return exited;
}

/** Blocks until the holder has died; with a timeout of 0, it must be dead already. */
function verify(data: All, timeoutMs?: number): void {
  const all = open(data);
  all.permits.run(() => {}, timeoutMs);
  all.read.write(() => {}, timeoutMs);
  assert.throws(() => all.written.read(() => {}, timeoutMs), /held the write lock/);
  assert.throws(() => all.lock.lock(), /left while it held a mutex/);
  assert.throws(() => all.recoverable.lock(timeoutMs), /repair\(\)/);
  all.recoverable.repair(() => {});
  all.recoverable.run(() => {}, 0);
  assert.equal(
    all.filled.run(() => {}, timeoutMs),
    true,
  );
}

/** Seats are certain to be free only after the `exit` event: a thread that ends releases one object after the other. */
function verifySeats(all: All): void {
  assert.equal(all.step.wait(0), false, 'the arrival of the dead thread still counts');
  all.jobs.push(2);
  all.jobs.close();
  all.texts.send('second');
  all.texts.close();
  all.count.add(1);
  assert.deepEqual(
    [[...all.jobs], [...all.texts], all.results.tryPop(), all.count.value, all.permits.available],
    [[1, 2], ['first', 'second'], undefined, 2, 1],
  );
}

async function verifyAsync(all: All): Promise<void> {
  const nothing = () => {};
  await Promise.all([
    all.permits.runAsync(nothing),
    all.read.writeAsync(nothing),
    assert.rejects(all.written.readAsync(nothing), /held the write lock/),
    assert.rejects(all.written.writeAsync(nothing), /held the write lock/),
    assert.rejects(all.lock.lockAsync(), /left while it held a mutex/),
    assert.rejects(all.recoverable.lockAsync(), /repair\(\)/),
    all.filled.runAsync(nothing).then(assert.ok),
  ]);
}

/** In a worker: starts the holder, and ends as the next message says. */
export async function parentOfHolder(all: All): Promise<void> {
  await startHolder(all);
  parentPort!.on('message', die);
}

/** In a worker: makes the objects, holds them, and sends them to a sibling. */
export async function makeAndHold(port: MessagePort): Promise<void> {
  const all = createAll();
  await holdAll(all);
  port.postMessage(all);
}

/** In a worker: blocks in `verify`. Its parent learns when the objects have arrived. */
export async function verifyFrom(port: MessagePort): Promise<void> {
  const [all] = await event(port, 'message');
  port.close();
  parentPort!.postMessage('waiting');
  verify(all);
  await event(parentPort!, 'message');
  verifySeats(open(all));
}

/** Who finds out that the holder has died. */
export const OBSERVERS: Record<string, (ending: Ending) => Promise<unknown>> = {
  async 'pending async calls'(ending) {
    const all = createAll();
    const holder = await startHolder(all);
    const verified = verifyAsync(all);
    await sleep(5);
    await Promise.all([end(holder, ending), verified]);
    verifySeats(all);
  },
  async "the program's exit listener"(ending) {
    const all = createAll();
    const holder = await startHolder(all);
    await end(
      holder.on('exit', () => {
        verify(all, 0);
        verifySeats(all);
      }),
      ending,
    );
  },
  async 'a blocked sibling, after the parent has dropped the objects'(ending) {
    const { port1, port2 } = new MessageChannel();
    const waiter = spawn('verifyFrom', port2);
    const holder = await (async (all) => {
      const worker = await startHolder(all);
      port1.postMessage(all);
      return worker;
    })(createAll());
    await event(waiter, 'message');
    for (let i = 0; i < 2; i++, await turn()) gc!();
    await Promise.all([end(holder, ending).then(() => waiter.postMessage('exited')), event(waiter, 'exit')]);
  },
  async 'a blocked sibling, if the parent never had the objects'(ending) {
    const { port1, port2 } = new MessageChannel();
    const holder = spawn('makeAndHold', port1).on('error', () => {});
    const waiter = spawn('verifyFrom', port2);
    await event(waiter, 'message');
    await Promise.all([end(holder, ending).then(() => waiter.postMessage('exited')), event(waiter, 'exit')]);
  },
  async 'the grandparent, when the parent dies'(ending) {
    const all = createAll();
    const parent = spawn('parentOfHolder', all);
    await event(parent, 'message');
    await Promise.all([
      end(
        parent.on('error', () => {}),
        ending,
      ),
      verifyAsync(all),
    ]);
    verifySeats(all);
  },
};

/** As in a server, the event loop never empties. */
export async function observeDeaths(observer: string): Promise<void> {
  const server = setInterval(() => {}, 1000);
  for (const ending of ENDINGS)
    await OBSERVERS[observer](ending).catch((cause) => {
      throw new Error(`after ${ending}`, { cause });
    });
  clearInterval(server);
}
