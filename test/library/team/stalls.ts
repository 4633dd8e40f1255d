/** The scenarios of team-stalls.deep.test.ts, and their loops. Each takes about 10 s in a process of its own. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import {
  type Barrier,
  barrier,
  type Channel,
  channel,
  type Latch,
  latch,
  open,
  type Ring,
  ring,
  team,
} from '../../../src/library/index.ts';
import { start } from '../in-worker.ts';

const SELF = import.meta.url;
const EACH = { to: 2, schedule: 'static' } as const;
const STALLED = { code: 'ERR_CROSSCORE_TIMEOUT', message: /collect\(\)/ };
const ITEMS = 1000;
const LONG_MS = 11_000;

/** The threads from `first` on send more than the queue holds. */
export function overfill(from: number, _: number, data: { queue: Channel | Ring }, first: number): void {
  const { queue } = open(data);
  for (let item = 0; from >= first && item < ITEMS; item++) 'send' in queue ? queue.send(item) : queue.push(item);
}

export function meetLate(from: number, _: number, data: { step: Barrier }, late: number): void {
  if (from === late) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LONG_MS);
  if (from > 0 || late === 0) open(data).step.wait();
}

export const index = (from: number): number => from;

const newChannel = () => channel({ producers: 2, capacity: 256 });

export async function fullQueue({ kind = 'channel', first = 0 }): Promise<void> {
  const queue = kind === 'ring' ? ring({ producers: 2, capacity: 8 }) : newChannel();
  await using threads = await team(SELF, { threads: 2, data: { queue } });
  assert.throws(() => threads.for('overfill', EACH, first), STALLED);
  assert.equal(threads.sum('index', 4), 6);
}

/** The receiver opens the queue only once standard input has ended. */
export async function lateReceiver(): Promise<void> {
  const queue = newChannel();
  const receiver = start({ queue }, (data, { open }) => {
    process.getBuiltinModule('node:fs').readFileSync(0);
    return [...open(data).queue].length;
  });
  await using threads = await team(SELF, { threads: 2, data: { queue } });
  threads.for('overfill', EACH, 1);
  queue.close();
  assert.deepEqual(await once(receiver, 'message'), [ITEMS]);
}

/** The caller's own send times out, which ends the loop although another thread is running. */
export async function besideAnotherWorker(): Promise<void> {
  const idle = new Worker('setInterval(() => {}, 1000)', { eval: true });
  await using threads = await team(SELF, { threads: 2, data: { queue: newChannel() } });
  assert.throws(() => threads.for('overfill', EACH, 0), { code: 'ERR_CROSSCORE_TIMEOUT' });
  await idle.terminate();
}

export async function abortedLoop(): Promise<void> {
  await using threads = await team(SELF, { threads: 2, data: { queue: newChannel() } });
  const signal = AbortSignal.timeout(500);
  await assert.rejects(threads.forAsync('overfill', { ...EACH, signal }, 0), { name: 'TimeoutError' });
}

export async function slowReceiver(): Promise<void> {
  const queue = newChannel();
  const receiver = start({ queue, pauseMs: LONG_MS }, async (data, { open }) => {
    const { queue, pauseMs } = open(data);
    await new Promise((resolve) => setTimeout(resolve, pauseMs));
    return [...queue].length;
  });
  await using threads = await team(SELF, { threads: 2, data: { queue } });
  threads.for('overfill', EACH, 1);
  queue.close();
  assert.deepEqual(await once(receiver, 'message'), [ITEMS]);
}

export async function slowAsyncCaller(): Promise<void> {
  const queue = newChannel();
  await using threads = await team(SELF, { threads: 2, data: { queue } });
  const loop = threads.forAsync('overfill', EACH, 0).finally(() => queue.close());
  await new Promise((resolve) => setTimeout(resolve, LONG_MS));
  assert.equal((await Array.fromAsync(queue)).length, 2 * ITEMS);
  await loop;
}

/** The others wait at a barrier for a thread that computes. */
export async function slowThread(late: number): Promise<void> {
  await using threads = await team(SELF, { threads: 3, data: { step: barrier(late === 0 ? 3 : 2) } });
  threads.for('meetLate', { to: 3, schedule: 'static' }, late);
}

export function meetOrThrow(from: number, _: number, data: { step: Barrier | Latch }, thrower: number): void {
  const { step } = open(data);
  if (from === thrower) throw new Error('the cause');
  step.wait();
}

export async function throwerIsAwaited(kind: 'barrier' | 'latch', thrower: number): Promise<void> {
  const step = kind === 'barrier' ? barrier(2) : latch(1);
  await using threads = await team(SELF, { threads: 2, data: { step } });
  assert.throws(() => threads.for('meetOrThrow', EACH, thrower), /the cause/);
  assert.equal(threads.sum('index', { to: 2, schedule: 'static' }), 1);
}
