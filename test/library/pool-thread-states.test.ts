/** Takes a pool's thread along each edge of the table in pool-states.ts, and checks in each state who gets the next task. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { pool } from '../../src/library/index.ts';
import type { ThreadState } from '../../src/library/pool/pool-states.ts';
import { PoolThread } from '../../src/library/pool/pool-thread.ts';

const INDEX = new URL('../../src/library/index.ts', import.meta.url);
const [BEGUN, GATE, SET_UPS] = [0, 1, 2];
const TASKS = `data:text/javascript,${encodeURIComponent(`import { threadId } from 'node:worker_threads';
  import { transfer } from '${INDEX}';
  export const id = () => threadId;
  export function hold(words) {
    Atomics.store(words, ${BEGUN}, 1);
    Atomics.wait(words, ${GATE}, 0);
  }
  export function linger(words) {
    const timer = setInterval(() => Atomics.load(words, ${GATE}) && clearInterval(timer), 5);
  }
  export const lingerAtEnd = (words) => void process.once('beforeExit', () => linger(words));
  export function setUp({ words, fails }) {
    if (Atomics.add(words, ${SET_UPS}, 1) !== 1) return;
    hold(words);
    if (fails) throw new Error('no set-up');
  }
  export const exitLater = (words) => void setInterval(() => Atomics.load(words, ${GATE}) && process.exit(3), 5);
  export const exit = () => process.exit();
  export function stream() {
    const rows = new ReadableStream();
    return transfer(rows, [rows]);
  }`)}`;
const [IDLE_MS, REPLACE_MS] = [100, 3000];

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers().restoreAllMocks());

async function until(isDone: () => unknown): Promise<void> {
  while (!isDone()) await sleep(2);
}

/** A pool of one thread. `watched` is the thread whose state the test follows. */
async function createRig() {
  const workers: Worker[] = [];
  const onStart = (message: unknown) => void workers.push((message as { worker: Worker }).worker);
  subscribe('worker_threads', onStart);
  const sends = vi.spyOn(PoolThread.prototype, 'send').mock;
  const owner = pool({ threads: 1, idleTimeoutMs: IDLE_MS, replaceAfterMs: REPLACE_MS });
  onTestFinished(async () => {
    unsubscribe('worker_threads', onStart);
    await owner.close({ force: true }).catch(() => {});
  });
  const tasks = owner.module(TASKS);
  await tasks.run('id');
  const rig = {
    owner,
    tasks,
    workers,
    lastThread: () => sends.contexts.at(-1) as PoolThread,
    watched: sends.contexts[0] as PoolThread,
    words: new Int32Array(new SharedArrayBuffer(12)),
    abort: new AbortController(),
    stream: undefined as ReadableStream | undefined,
    ignore: (call: Promise<unknown>) => void call.catch(() => {}),
    begun: () => until(() => Atomics.load(rig.words, BEGUN)), // pairs with the store in hold()
    release() {
      Atomics.store(rig.words, GATE, 1); // pairs with the wait in hold() and the load in linger()
      Atomics.notify(rig.words, GATE);
    },
  };
  return rig;
}
type Rig = Awaited<ReturnType<typeof createRig>>;

async function restart(rig: Rig, fails: boolean): Promise<void> {
  await rig.tasks.broadcast('setUp', { words: rig.words, fails }, { replay: true });
  await expect(rig.tasks.run('exit')).rejects.toThrow();
  rig.ignore(rig.tasks.run('id', 0, { signal: rig.abort.signal }));
  await rig.begun();
  rig.watched = rig.lastThread();
}

const EVENTS = {
  async task(rig: Rig) {
    rig.ignore(rig.tasks.run('hold', rig.words, { signal: rig.abort.signal }));
    await rig.begun();
  },
  release: (rig: Rig) => rig.release(),
  abort: (rig: Rig) => rig.abort.abort(),
  interval: (rig: Rig) => rig.tasks.run('linger', rig.words),
  'slow beforeExit': (rig: Rig) => rig.tasks.run('lingerAtEnd', rig.words),
  idleTimeoutMs: () => vi.advanceTimersByTime(IDLE_MS),
  replaceAfterMs: () => vi.advanceTimersByTime(REPLACE_MS),
  call: (rig: Rig) => rig.ignore(rig.tasks.run('id')),
  broadcast: (rig: Rig) => rig.ignore(rig.tasks.broadcast('id', 0, { replay: false })),
  async stream(rig: Rig) {
    rig.stream = (await rig.tasks.run('stream')) as ReadableStream;
  },
  cancel: (rig: Rig) => rig.stream?.cancel(),
  restart: (rig: Rig) => restart(rig, false),
  'restart that fails': (rig: Rig) => restart(rig, true),
  close: (rig: Rig) => rig.ignore(rig.owner.close()),
  force: (rig: Rig) => rig.ignore(rig.owner.close({ force: true })),
};
type Path = readonly (readonly [event: keyof typeof EVENTS, next: ThreadState])[];

const BUSY: Path = [['task', 'busy']];
const ABANDONED: Path = [...BUSY, ['abort', 'abandoned']];
const STUCK: Path = [...ABANDONED, ['replaceAfterMs', 'stuck']];
const REPLACED: Path = [...STUCK, ['call', 'replaced']];
const STREAMING: Path = [['stream', 'streaming']];
const REPLAYING: Path = [['restart', 'replaying']];
const TIMED_OUT: Path = [
  ['interval', 'idle'],
  ['idleTimeoutMs', 'timed-out'],
];
const ENDING: Path = [
  ['slow beforeExit', 'idle'],
  ['idleTimeoutMs', 'ending'],
];
const LEAVING: Path = [...ENDING, ['replaceAfterMs', 'leaving']];

async function follow(path: Path): Promise<Rig> {
  const rig = await createRig();
  for (const [event, next] of path) {
    await EVENTS[event](rig);
    await until(() => rig.watched.state === next);
    await sleep(2);
    expect(rig.watched.state, `after ${event}`).toBe(next);
  }
  return rig;
}

const EDGES: readonly Path[] = [
  [...REPLAYING, ['release', 'idle']],
  [
    ['restart that fails', 'replaying'],
    ['release', 'ending'],
  ],
  [['close', 'ending']],
  [...STREAMING, ['idleTimeoutMs', 'streaming'], ...BUSY, ['release', 'streaming'], ['cancel', 'idle']],
  [...STREAMING, ['close', 'streaming'], ['cancel', 'ending']],
  [...TIMED_OUT, ['replaceAfterMs', 'timed-out'], ['release', 'ending']],
  [...TIMED_OUT, ...BUSY, ['release', 'idle']],
  [...TIMED_OUT, ['close', 'ending']],
  [...BUSY, ['idleTimeoutMs', 'busy'], ['replaceAfterMs', 'busy'], ['force', 'ending']],
  [...ABANDONED, ['release', 'idle']],
  [...STUCK, ['release', 'idle']],
  [...STUCK, ['broadcast', 'replaced'], ['release', 'leaving']],
  [...REPLACED, ['force', 'leaving']],
];

test.for(EDGES.map((path) => ({ path, name: path.map((step) => step.join(': ')).join(', ') })))(
  '$name',
  async ({ path }) => void (await follow(path)),
);

/** How a thread reaches each state, and who then runs a call: the thread itself, a new one, or nobody so far. */
const NEXT_TASK: Record<ThreadState, readonly [Path, 'itself' | 'new thread' | 'nobody']> = {
  replaying: [REPLAYING, 'nobody'],
  idle: [[], 'itself'],
  streaming: [STREAMING, 'itself'],
  'timed-out': [TIMED_OUT, 'itself'],
  busy: [BUSY, 'itself'],
  abandoned: [ABANDONED, 'nobody'],
  stuck: [STUCK, 'new thread'],
  ending: [ENDING, 'nobody'],
  replaced: [REPLACED, 'new thread'],
  leaving: [LEAVING, 'new thread'],
};

test.for(Object.entries(NEXT_TASK))('who takes a call while the only thread is %s', async ([, [path, taker]]) => {
  const rig = await follow(path);
  const { load } = rig.watched;
  const call = rig.tasks.run('id');
  const other = rig.lastThread() === rig.watched ? 'nobody' : 'new thread';
  expect(rig.watched.load > load ? 'itself' : other).toBe(taker);
  rig.release();
  await call;
});

test('a module with an interval keeps its one thread, however often that times out', async () => {
  const { tasks, workers } = await follow(TIMED_OUT);
  for (let round = 0; round < 20; round++) {
    const ids = round % 2 ? [await tasks.run('id')] : await tasks.broadcast('id', 0, { replay: false });
    expect(ids).toEqual([workers[0].threadId]);
    vi.advanceTimersByTime(IDLE_MS);
    await sleep(round % 3);
  }
  expect(workers).toHaveLength(1);
});

test('a thread that calls process.exit() after its idle timeout causes the usual warning', async () => {
  const rig = await createRig();
  const warn = vi.spyOn(process, 'emitWarning').mockImplementation(() => {});
  await rig.tasks.run('exitLater', rig.words);
  vi.advanceTimersByTime(IDLE_MS);
  expect(rig.watched.state).toBe('timed-out');
  rig.release();
  await once(rig.workers[0], 'exit');
  expect(warn).toHaveBeenCalledWith(expect.stringContaining('exit code 3'));
});

test('calls that race with the end of a thread all run, and never on two threads at a time', async () => {
  const { tasks, workers } = await createRig();
  for (let round = 0; round < 12; round++) {
    vi.advanceTimersByTime(IDLE_MS);
    if (round % 4 > 0) await sleep(round % 4);
    await Promise.all([tasks.broadcast('id', 0, { replay: false }), tasks.run('id')]);
    expect(workers.filter(({ threadId }) => threadId > 0)).toHaveLength(1);
  }
});

test('a broadcast waits for the successor of an ending thread, and close() does not cut that thread off', async () => {
  const rig = await follow(ENDING);
  const broadcast = rig.tasks.broadcast('id', 0, { replay: false, signal: rig.abort.signal });
  rig.abort.abort();
  await expect(broadcast).rejects.toThrow();
  const ids = rig.tasks.broadcast('id', 0, { replay: false });
  const [closed, exited] = [rig.owner.close(), once(rig.workers[0], 'exit')];
  expect(rig.workers).toHaveLength(1);
  vi.advanceTimersByTime(REPLACE_MS);
  const successor = rig.workers[1].threadId;
  expect(await ids).toEqual([successor]);
  vi.advanceTimersByTime(60_000);
  rig.release();
  expect([await exited, await closed]).toEqual([[0], undefined]);
});

test('each thread that never ends doubles the delay before the next one is replaced', async () => {
  const rig = await follow(LEAVING);
  await EVENTS['slow beforeExit'](rig);
  const second = rig.lastThread();
  vi.advanceTimersByTime(IDLE_MS);
  await until(() => second.state === 'ending');
  vi.advanceTimersByTime(2 * REPLACE_MS - 1);
  expect(second.state).toBe('ending');
  vi.advanceTimersByTime(1);
  expect(second.state).toBe('leaving');
});
