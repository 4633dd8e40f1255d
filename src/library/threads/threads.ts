/**
 * Which threads have ended. Only its parent learns that a worker was terminated, so parents record it in a table that all
 * threads inherit. Any thread that has an object can then release what the dead thread held.
 */
import { subscribe } from 'node:diagnostics_channel';
import { getEnvironmentData, setEnvironmentData, threadId, type Worker } from 'node:worker_threads';
import type { Words } from '../../contract.ts';
import { LAYOUT_VERSION } from '../control.ts';
import { intercept } from './intercept.ts';

/** `finished`: with exit code 0. `crashed`: with an uncaught error, another exit code, or by `terminate()`. */
export type Exit = 'finished' | 'crashed';

/** The table: the number of exits so far, the highest thread id, then a record for each thread. */
const [EXITS, MAX_ID, RECORDS] = [0, 1, 2];
/**
 * A record: `4 * id` plus the index in STATES, the parent's id, and 1 once the thread is known to communicate. A later thread
 * with the same place overwrites it.
 */
const [PARENT, COMMUNICATES, RECORD_WORDS] = [1, 2, 3];
const STATES = [undefined, 'running', 'finished', 'crashed'] as const;
const MAX_RECORDS = 4096;

const table = inherited('threads', RECORDS + RECORD_WORDS * MAX_RECORDS);
/** For each record, the id of its last thread whose parent got an `error` event. */
const failures = inherited('failures', MAX_RECORDS);

/** The workers of this thread that are running. */
const running = new Set<Worker>();
const listeners: (() => void)[] = [];
let onStart: ((worker: Worker) => void) | undefined;

/** Returns shared words that this thread has from its parent, or else creates, and that its later workers inherit. */
export function inherited(name: string, length: number): Words {
  const key = `crosscore.${LAYOUT_VERSION}.${name}`;
  const words = (getEnvironmentData(key) as Words | undefined) ?? new Int32Array(new SharedArrayBuffer(4 * length));
  setEnvironmentData(key, words);
  return words;
}

// Published by the constructor of Worker. It also works under jest, whose `process` is a copy that gets no 'worker' events.
subscribe('worker_threads', (message) => {
  const { worker } = message as { worker: Worker };
  const id = worker.threadId;
  recordStart(id);
  running.add(worker);
  callListeners();
  // Not a listener: this must precede all of the program's, and survive its removeAllListeners().
  intercept(worker, 'emit', (emit, [event, value]) => {
    if (event === 'message' && !isOfWatchMode(value)) markCommunicating(id);
    else if (event === 'error') recordFailure(id);
    else if (event === 'exit') {
      recordExit(id, value === 0 ? 'finished' : 'crashed');
      running.delete(worker);
      callListeners();
    }
    return emit();
  });
  onStart?.(worker);
});

/** Under `node --watch`, a worker posts the names of the modules that it loads. */
function isOfWatchMode(message: unknown): boolean {
  return typeof message === 'object' && message !== null && ('watch:import' in message || 'watch:require' in message);
}

/** Calls `observer` for each running worker of this thread, and at the end of each later `new Worker`. Only the first call counts. */
export function observeWorkers(observer: (worker: Worker) => void): void {
  if (onStart) return;
  onStart = observer;
  for (const worker of running) observer(worker);
}

function callListeners(): void {
  for (const listener of listeners) listener();
}

/** Calls `listener` whenever a worker of this thread has started or ended. */
export function onWorkersChange(listener: () => void): void {
  listeners.push(listener);
}

/** Whether a worker that this thread has started is still running. */
export function hasWorkers(): boolean {
  return running.size > 0;
}

/** Changes whenever a thread has ended. */
export function exitCount(): number {
  return Atomics.load(table, EXITS); // [acquire] pairs with recordExit's add
}

/** Threads that start later have higher ids. */
export function maxThreadId(): number {
  return Atomics.load(table, MAX_ID); // [relaxed] pairs with recordStart's exchange
}

/** How a thread has ended. Undefined: it is running, or its end was not recorded. */
export function exitOf(thread: number): Exit | undefined {
  const state = stateOf(thread);
  return state === 'running' ? undefined : state;
}

/** Also true of a thread whose record was overwritten. */
export function isRunning(thread: number): boolean {
  return exitOf(thread) === undefined;
}

/** Whether this thread has started `thread`, which has ended. */
export function wasOwnWorker(thread: number): boolean {
  return parentOf(thread) === threadId;
}

/** The thread that has started `thread`, which is known to have started or ended. */
export function parentOf(thread: number): number {
  return Atomics.load(table, recordOf(thread) + PARENT); // [relaxed] ordered by that knowledge; pairs with recordStart's store
}

/** The thread can reach others: it has posted a message to its parent, has several objects, or belongs to a pool. */
export function markCommunicating(thread: number = threadId): void {
  Atomics.store(table, recordOf(thread) + COMMUNICATES, 1); // [relaxed] published by setState; pairs with hasCommunicated's load
}

/** Of a thread that has ended. Its parent has received all its messages by then. */
export function hasCommunicated(thread: number): boolean {
  return Atomics.load(table, recordOf(thread) + COMMUNICATES) !== 0; // [relaxed] ordered by exitOf; pairs with markCommunicating's store
}

/** Whether a thread that has crashed did so with an error, such as a full heap, and not by `terminate()`. */
export function hasFailed(thread: number): boolean {
  return Atomics.load(failures, thread % MAX_RECORDS) === thread; // [relaxed] ordered by exitOf; pairs with recordFailure's store
}

function recordFailure(thread: number): void {
  Atomics.store(failures, thread % MAX_RECORDS, thread); // [relaxed] published by setState; pairs with hasFailed's load
}

function stateOf(thread: number): (typeof STATES)[number] {
  const word = Atomics.load(table, recordOf(thread)); // [acquire] pairs with setState's store
  return word >> 2 === thread ? STATES[word & 3] : undefined;
}

function setState(thread: number, state: (typeof STATES)[number]): void {
  // [release] publishes the parent's id, or all that a dead thread has written; pairs with stateOf's load
  Atomics.store(table, recordOf(thread), 4 * thread + STATES.indexOf(state));
}

function recordOf(thread: number): number {
  return RECORDS + RECORD_WORDS * (thread % MAX_RECORDS);
}

function recordStart(thread: number): void {
  setState(thread, undefined); // so that the record's last thread is not taken for a child of this one
  Atomics.store(table, recordOf(thread) + PARENT, threadId); // [relaxed] pairs with isChild's load
  Atomics.store(table, recordOf(thread) + COMMUNICATES, 0); // [relaxed] pairs with hasCommunicated's load
  setState(thread, 'running');
  // [relaxed] a maximum; pairs with maxThreadId's load. A failed exchange returns the other thread's value.
  for (let max = 0; max < thread; ) max = Atomics.compareExchange(table, MAX_ID, max, thread);
}

/** Node.js terminates the workers of a thread that ends, and emits no event for them. */
function recordExit(thread: number, exit: Exit): void {
  setState(thread, exit);
  const max = maxThreadId();
  for (let id = Math.max(thread, max - MAX_RECORDS) + 1; id <= max; id++)
    if (isChild(id, thread)) recordExit(id, 'crashed');
  Atomics.add(table, EXITS, 1); // [release] pairs with exitCount's load
}

function isChild(thread: number, parent: number): boolean {
  const isRecorded = (): boolean => stateOf(thread) === 'running';
  // [relaxed] the record was not overwritten if the thread is running before and after; pairs with recordStart's store
  return isRecorded() && Atomics.load(table, recordOf(thread) + PARENT) === parent && isRecorded();
}
