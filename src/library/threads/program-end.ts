/**
 * Lets the threads of pools and teams finish when this thread has run out of work. Node.js would terminate them.
 *
 * 1. The threads finish their background work and park. This event loop keeps running, because that work may need it.
 * 2. The program's `beforeExit` listeners run, as they would after a Worker's end. If they use a thread, step 1 follows again.
 * 3. Threads that may start more work as they end do so, and then step 2 follows again.
 * 4. The other threads run their `exit` listeners, while this thread blocks in its own.
 *
 * A program that calls `process.exit()` or crashes before step 2 waits for nothing, as with an ordinary worker.
 */
import { setImmediate } from 'node:timers';
import { MessageChannel } from 'node:worker_threads';
import { codedWarning } from '../memory/errors.ts';
import { perThread } from './host.ts';
import { intercept } from './intercept.ts';

/** A thread of a pool, or all threads of a team. */
export interface OwnedThreads {
  /** Step 1. Returns a promise that settles when the call is worth repeating, or undefined once the step is done. */
  settle(): Promise<unknown> | undefined;
  /** Whether they take step 3, which is `end`. */
  needsLoop(): boolean;
  end(): Promise<unknown>;
  /** Step 4. Returns a function that blocks until they have ended. That function throws if writes were lost. */
  finish(): () => void;
}

const owned = new Set<OwnedThreads>();
let hasWrappedEmit = false;
/** Whether the program's listeners have run since the last wait. */
let haveListenersRun = false;

/** A thread's exit code fails no program, so a thread of a pool or team sets `onLoss` to tell its owner. */
export const programEnd = /* @__PURE__ */ perThread('program-end', () => ({ onLoss(): void {} }));

/** Returns the function that undoes it. */
export function atProgramEnd(threads: OwnedThreads): () => void {
  if (owned.size === 0) process.prependListener('beforeExit', onBeforeExit);
  owned.add(threads);
  // Only a wrapper can hide an event. If another package removes it, the program's listeners run more often.
  if (!hasWrappedEmit)
    intercept(process, 'emit', (emit, [event]) => (event === 'beforeExit' && beginWait() ? false : emit()));
  hasWrappedEmit = true;
  return () => {
    if (!owned.delete(threads) || owned.size > 0) return;
    process.off('beforeExit', onBeforeExit);
    process.off('exit', finishAll);
  };
}

/** Reports a loss that has already happened. Returns the function that undoes it. */
export function failAtProgramEnd(error: unknown): () => void {
  return atProgramEnd({
    settle: () => undefined,
    needsLoop: () => false,
    end: async () => {},
    finish: () => () => {
      throw error;
    },
  });
}

/** `process.emitWarning` waits for the next tick, which never comes in an `exit` listener or before `process.exit()`. */
export function warnAtOnce(code: string, message: string): void {
  process.emit('warning', codedWarning(code, message));
}

/** Begins step 1 or 3, and returns whether one was due. */
function beginWait(): boolean {
  let waits = [...owned].flatMap((threads) => threads.settle() ?? []);
  if (waits.length === 0 && haveListenersRun) waits = needingLoop().map((threads) => threads.end());
  if (waits.length === 0) return false;
  haveListenersRun = false;
  const { port1: keepAlive } = new MessageChannel();
  keepAlive.ref();
  void Promise.all(waits).finally(() => keepAlive.close());
  return true;
}

function onBeforeExit(): void {
  if (beginWait()) return;
  haveListenersRun = true;
  if (needingLoop().length > 0) setImmediate(() => {}); // for another `beforeExit`, after the listeners' work
  process.off('exit', finishAll).once('exit', finishAll);
}

function needingLoop(): OwnedThreads[] {
  return [...owned].filter((threads) => threads.needsLoop());
}

function finishAll(): void {
  // These listeners can no longer run, so they would only keep Ctrl-C from ending the wait.
  for (const signal of ['SIGINT', 'SIGTERM']) process.removeAllListeners(signal);
  for (const wait of [...owned].map((threads) => threads.finish())) {
    try {
      wait();
    } catch (error) {
      console.error(error);
      process.exitCode ||= 1;
      programEnd.onLoss();
    }
  }
}
