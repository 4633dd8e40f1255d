/**
 * A task for Piscina, the thread pool that this laboratory uses. Without the parameter `threads`, the pool has one.
 *
 * The pool starts with its first task. Its threads inherit the CPUs of the thread that starts it: pinned to one, all
 * would share that one.
 *
 * The settings are Piscina's fastest for tasks that compute: threads wait in Atomics.wait, find the next tasks already
 * posted, and the queue is a linked list of arrays.
 *
 * Thread contract: any number of requests at a time. Progress: blocking (the pool's queue and ports).
 */
import { FixedQueue, Piscina } from 'piscina';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { CallSpec, i32, Peer, Words } from '../../src/contract.ts';

/** The pool is the caller's own: only its size is passed. */
const peer: Peer = {
  wraps: 'thread-pool',
  isolation: 'visit',
  differs:
    'runs each request or unit as a task of its own, with tuned options; ' +
    '[chunks](results.md#beside-other-libraries) would share the cost of a task',
  connect: ({ threads = 1 }, ends) => ends.map(() => ({ connection: threads })),
  attach(_words, connection) {
    threads = connection as number;
  },
};

/** Tasks that are posted to a thread before it has finished the first. */
const POSTED_AHEAD = 16;

let threads = 1;
let pool: Piscina | undefined;

function startedPool(words: Words): Piscina {
  pool ??= new Piscina({
    filename: new URL('callee/add-one.mjs', import.meta.url).href,
    workerData: words,
    minThreads: threads,
    maxThreads: threads,
    concurrentTasksPerWorker: POSTED_AHEAD,
    taskQueue: new FixedQueue(),
    atomics: 'sync',
    idleTimeout: Number.POSITIVE_INFINITY,
    execArgv: [],
    recordTiming: false,
  });
  return pool;
}

/** Piscina gives each task to its least busy thread, so every thread gets one. */
export async function calibrate(words: Words, ns: i32): Promise<i32> {
  const tasks = Array.from({ length: threads }, () => startedPool(words).run(ns, { name: 'stepsForUnit' }));
  return Math.max(...(await Promise.all(tasks)));
}

export function request(words: Words, self: i32, value: i32): Promise<i32> {
  return startedPool(words).run(value);
}

export async function settled(words: Words, self: i32): Promise<void> {} // the reply is the last thing that happens

export default {
  kind: 'call',
  name: 'piscina-task',
  title: 'A task for the thread pool Piscina',
  family: 'peer',
  callee: 'other-thread',
  progress: 'blocking',
  useWhen: 'a task takes much longer than the call: 100 µs or more',
  restrictions: ['JavaScript only', 'the calling thread must return to its event loop'],
  sources: [{ who: 'Piscina contributors', year: 2020, what: 'piscina', url: 'https://github.com/piscinajs/piscina' }],
  layout: {},
  freeRunning: [],
  backends: ['js'],
  peer,
  sizeWords: () => LINE_WORDS,
  calibrate,
  request,
  settled,
} satisfies CallSpec;
