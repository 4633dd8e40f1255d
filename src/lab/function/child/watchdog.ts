/** Ends this process if the user's code hangs or the lab has gone, and tells the lab what was running. */
import { writeSync } from 'node:fs';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { type Reason, reason } from '../../../io/reason.ts';
import { LAST_WORDS_FD } from '../protocol.ts';
import { thrownReason } from './thrown-reason.ts';

const [STEP, ITEM, TIMEOUT_S, PARENT] = [0, 1, 2, 3];
/** Values of ITEM that are no index. */
export const [LOADING, UNKNOWN_ITEM] = [-1, -2];
const TICK_MS = 250;

const state: Int32Array = isMainThread ? new Int32Array(new SharedArrayBuffer(16)) : workerData;

if (!isMainThread) watch();

/** A thread, because a synchronous loop blocks every timer of the main thread. */
export function startWatchdog(): void {
  // Read here: the lab may be gone before the thread has started.
  state[PARENT] = process.ppid; // plain: not shared yet
  new Worker(new URL(import.meta.url), { workerData: state, execArgv: [] }).unref();
  process.on('exit', (code) => end(`${activity()} called process.exit(${code}).`));
  process.on('uncaughtException', (error) => end(reason`The module left an uncaught error: ${thrownReason(error)}`));
}

/** @param seconds - for each step from now on; 0: none. */
export function setTimeoutS(seconds: number): void {
  Atomics.store(state, TIMEOUT_S, seconds); // [relaxed] pairs with the load in watch; publishes nothing
  beginStep(UNKNOWN_ITEM);
}

/** Restarts the timeout. */
export function beginStep(item: number): void {
  Atomics.store(state, ITEM, item); // [relaxed] pairs with the load in activity; publishes nothing
  Atomics.add(state, STEP, 1); // [relaxed] pairs with the load in watch; publishes nothing
}

function watch(): void {
  const parent = state[PARENT]; // plain: constant since this thread started
  let [seen, ticks] = [0, 0]; // ticks, not the clock, which runs on while the machine sleeps
  setInterval(() => {
    if (!isAlive(parent)) end();
    const step = Atomics.load(state, STEP); // [relaxed] pairs with the add in beginStep
    const seconds = Atomics.load(state, TIMEOUT_S); // [relaxed] pairs with the store in setTimeoutS
    ticks = step === seen && seconds > 0 ? ticks + 1 : 0;
    seen = step;
    if (ticks * TICK_MS > 1000 * seconds)
      end(`${activity()} did not finish within ${seconds} s. If it needs longer, raise --timeout.`);
  }, TICK_MS);
}

function activity(): string {
  const item = Atomics.load(state, ITEM); // [relaxed] pairs with the store in beginStep
  if (item === LOADING) return 'Loading the module';
  return item === UNKNOWN_ITEM ? 'The function' : `The call for item ${item}`;
}

function isAlive(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

/** By a signal, as an exit would wait for threads that hang in native code. */
export function end(why?: Reason | string): void {
  try {
    if (why) writeSync(LAST_WORDS_FD, `${JSON.stringify(reason`${why}`)}\n`);
  } finally {
    process.kill(process.pid, 'SIGKILL');
  }
}
