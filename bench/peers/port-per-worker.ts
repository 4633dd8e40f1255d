/**
 * A message port per worker: thread 0 dispatches, and works too. Whenever it takes a unit, it first posts more units to
 * the threads that have fewer than AHEAD waiting: `ring-per-worker` with `postMessage` instead of a ring.
 *
 * Threads read their port with receiveMessageOnPort, which costs less than an event per message.
 *
 * Words, two lines per thread:
 *   RECEIVED   units of this job that the thread has received, or ENDED. On the same line NAP, always 0, to sleep on
 *   POSTED     units of this job that were posted to it; private to thread 0
 * Thread 0 has no port. Its lines hold NEXT, UNITS and THREADS, private to it, and JOB, constant during a job.
 *
 * Thread contract: `start` and `take` with `self` 0 from one thread; each other `self` belongs to one thread. Progress:
 * blocking (the port's queue is locked, and a thread without a unit waits until thread 0 takes its next one).
 * Reuse: a message contains the number of its job, so units that no thread took are dropped.
 */
import { MessageChannel, type MessagePort, receiveMessageOnPort } from 'node:worker_threads';
import { relax, STAY_CLOSE } from '../../src/atomics/backoff.ts';
import { LINE_WORDS } from '../../src/atomics/layout.ts';
import type { DispatchSpec, i32, Peer, Words } from '../../src/contract.ts';

const NEXT: i32 = 0;
const UNITS: i32 = 1;
const THREADS: i32 = 2;
const JOB: i32 = 3;

/** Relative to a thread's first word. */
const RECEIVED: i32 = 0;
const NAP: i32 = 1;
const POSTED: i32 = LINE_WORDS;
const OWN_WORDS: i32 = 2 * LINE_WORDS;

const ENDED: i32 = -1;

/** Enough for a thread that finishes a unit while thread 0 is busy with its own. */
const AHEAD: i32 = 2;

/** A message is JOB × UNIT_NUMBERS + unit, exact for 4 million jobs. The last unit number means that there are no more. */
const UNIT_NUMBERS = 2 ** 31;
const NO_MORE = UNIT_NUMBERS - 1;

/** The ports of the instance that this thread attached last, by the number of the thread that reads them. */
interface Ports {
  readonly words: Words | null;
  readonly written: MessagePort[];
  readonly read: MessagePort[];
}

let ports: Ports = { words: null, written: [], read: [] };

const peer: Peer = {
  wraps: 'message-port',
  differs:
    'posts one message per unit and sends each worker two units in advance, whereas `ring-per-worker` publishes many units at once: ' +
    'their ratio includes the gain of batching',
  connect({ threads = 1 }) {
    const channels = Array.from({ length: threads }, () => new MessageChannel());
    const written = channels.map(({ port1 }) => port1);
    return channels.map(({ port2 }, self) => {
      const transfer = self === 0 ? [...written, port2] : [port2];
      return { connection: { self, written: self === 0 ? written : [], port: port2 }, transfer };
    });
  },
  attach(words, connection) {
    const { self, written, port } = connection as { self: number; written: MessagePort[]; port: MessagePort };
    // A thread with several numbers attaches as often.
    if (ports.words !== words) ports = { words, written: [], read: [] };
    ports.written.push(...written);
    ports.read[self] = port;
  },
};

export function init(words: Words, threads: i32): void {
  words[THREADS] = threads; // plain: not shared yet
  for (let thread = 1; thread < threads; thread++) words[thread * OWN_WORDS + RECEIVED] = ENDED;
}

export function start(words: Words, units: i32): void {
  // plain: no thread takes during `start`, as all words here
  for (let thread = 1; thread < words[THREADS]; thread++) {
    words[thread * OWN_WORDS + RECEIVED] = 0;
    words[thread * OWN_WORDS + POSTED] = 0;
  }
  words[NEXT] = 0;
  words[UNITS] = units;
  words[JOB]++;
  if (units === 0) postAll(words, NO_MORE);
}

export function take(words: Words, self: i32, into: Words, at: i32): i32 {
  const unit = self === 0 ? dispatch(words) : receive(words, self);
  if (unit === NO_MORE) return 0;
  into[at] = unit; // plain: the caller's own words
  return 1;
}

function dispatch(words: Words): number {
  const unit = words[NEXT]; // plain: private to thread 0, as UNITS, THREADS and POSTED
  if (unit === words[UNITS]) return NO_MORE;
  words[NEXT]++;
  for (let thread = 1; thread < words[THREADS]; thread++) {
    const own = thread * OWN_WORDS;
    const received = Atomics.load(words, own + RECEIVED); // [relaxed] a count; units go through the port
    for (; words[NEXT] < words[UNITS] && words[own + POSTED] - received < AHEAD; words[own + POSTED]++)
      post(words, thread, words[NEXT]++);
  }
  if (words[NEXT] === words[UNITS]) postAll(words, NO_MORE);
  return unit;
}

function post(words: Words, thread: number, unit: number): void {
  ports.written[thread].postMessage(words[JOB] * UNIT_NUMBERS + unit); // plain: constant during a job
}

function postAll(words: Words, unit: number): void {
  for (let thread = 1; thread < words[THREADS]; thread++) post(words, thread, unit); // plain: constant after init
}

function receive(words: Words, self: i32): number {
  const own = self * OWN_WORDS;
  if (words[own + RECEIVED] === ENDED) return NO_MORE; // plain: only this thread writes it during a job
  const first = words[JOB] * UNIT_NUMBERS; // plain: constant during a job
  // Ends when thread 0 takes its next unit, or its last one.
  for (let paused = 0; ; ) {
    const found: { message: number } | undefined = receiveMessageOnPort(ports.read[self]);
    if (found === undefined) paused = relax(words, own + NAP, paused, STAY_CLOSE);
    else if (found.message >= first) {
      const unit = found.message - first;
      Atomics.store(words, own + RECEIVED, unit === NO_MORE ? ENDED : words[own + RECEIVED] + 1); // [relaxed] a count
      return unit;
    }
  }
}

export default {
  kind: 'dispatch',
  name: 'port-per-worker',
  title: 'A message port per worker',
  family: 'peer',
  assigns: 'by-dispatcher',
  takes: 'unit',
  progress: 'blocking',
  useWhen: 'memory cannot be shared, and units take much longer than a message',
  restrictions: ['JavaScript only', 'thread 0 must take units like the others, and a long unit there delays all'],
  sources: [
    {
      who: 'Node.js contributors',
      year: 2026,
      what: 'worker_threads: MessageChannel, receiveMessageOnPort',
      url: 'https://nodejs.org/api/worker_threads.html',
    },
  ],
  layout: { NEXT, UNITS, THREADS, JOB },
  freeRunning: [],
  backends: ['js'],
  peer,
  sizeWords: (threads) => threads * OWN_WORDS,
  init,
  start,
  take,
} satisfies DispatchSpec;
