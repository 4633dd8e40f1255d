/**
 * Lets the threads of pools and teams finish when this thread has run out of work. Node.js would terminate them.
 *
 * 1. The threads finish their background work and park. This event loop keeps running, because that work may need it.
 *    If the program has no `beforeExit` listener, those that have parked end meanwhile: the others may be waiting for that.
 * 2. The program's `beforeExit` listeners run, as they would after a Worker's end. If they use a thread, step 1 follows again.
 * 3. Threads that may start more work as they end do so, and then step 2 follows again.
 * 4. The other threads run their `exit` listeners, while this thread blocks in its own.
 *
 * A program that calls `process.exit()` or crashes before step 2 waits for nothing, as with an ordinary worker.
 */
import { clearInterval, setImmediate, setInterval } from 'node:timers';
import { MessageChannel } from 'node:worker_threads';
import { codedWarning } from '../memory/errors.ts';
import { perThread } from './host.ts';
import { intercept } from './intercept.ts';

/** A thread of a pool, or all threads of a team. */
export interface OwnedThreads {
  /** Step 1. Returns a promise that settles when the call is worth repeating, or undefined once the step is done. */
  settle(): Promise<unknown> | undefined;
  /** Whether they have parked, and may end before the others have. */
  mayEndEarly(): boolean;
  /** Whether they take step 3. */
  needsLoop(): boolean;
  end(): Promise<unknown>;
  /** Step 4. Returns a function that blocks until they have ended. That function throws if writes were lost. */
  finish(): () => void;
}

/** How often step 1 looks for threads that may end early. Threads that all park at once are cheaper to end in step 4. */
const EARLY_END_MS = 100;

const owned = new Set<OwnedThreads>();
let wrappedEmit: unknown;
/** Whether the program's listeners have run since the last wait. */
let haveListenersRun = false;

/** A thread's exit code fails no program, so a thread of a pool or team sets `onLoss` to tell its owner. */
export const programEnd = /* @__PURE__ */ perThread('program-end', () => ({ onLoss(): void {} }));

/** The `beforeExit` listeners of this library, which give no work to a thread. */
export const libraryListeners = /* @__PURE__ */ perThread('before-exit', () => new Set<unknown>());

/** Returns the function that undoes it. */
export function atProgramEnd(threads: OwnedThreads): () => void {
  if (wrappedEmit === undefined) {
    libraryListeners.add(onBeforeExit);
    wrapEmit();
    // signal-exit, which execa uses, removes the wrapper whenever it adds or removes its signal listeners.
    for (const event of ['newListener', 'removeListener'])
      process.on(event, () => void Promise.resolve().then(wrapEmit));
  }
  if (owned.size === 0) process.prependListener('beforeExit', onBeforeExit);
  owned.add(threads);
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
    mayEndEarly: () => false,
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

/** Only a wrapper can hide an event from the program's listeners. */
function wrapEmit(): void {
  if (process.emit === wrappedEmit) return;
  intercept(process, 'emit', (emit, [event]) => (event === 'beforeExit' && beginWait() ? false : emit()));
  wrappedEmit = process.emit;
}

/** Begins step 1 or 3, and returns whether one was due. */
function beginWait(): boolean {
  let waits = [...owned].flatMap((threads) => threads.settle() ?? []);
  if (waits.length === 0 && haveListenersRun) waits = needingLoop().map((threads) => threads.end());
  if (waits.length === 0) return false;
  haveListenersRun = false;
  const { port1: keepAlive } = new MessageChannel();
  keepAlive.ref(); // A fake timer would not keep the process alive.
  const timer = setInterval(endEarly, EARLY_END_MS);
  void Promise.all(waits).finally(() => {
    keepAlive.close();
    clearInterval(timer);
  });
  return true;
}

function endEarly(): void {
  if (!process.listeners('beforeExit').every((listener) => libraryListeners.has(listener))) return;
  for (const threads of owned) if (threads.mayEndEarly()) void threads.end();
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
