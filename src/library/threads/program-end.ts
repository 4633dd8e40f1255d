/**
 * Lets the threads of pools and teams finish when this thread has run out of work. Node.js would terminate them.
 *
 * 1. The threads finish their background work and park. This event loop keeps running, because that work may need it.
 *    If the program has no `beforeExit` listener, those that have parked end meanwhile: the others may be waiting for that.
 * 2. The program's `beforeExit` listeners run, as they would after a Worker's end. If they use a thread, step 1 follows again.
 * 3. Threads that may start more work as they end do so, and then step 2 follows again.
 * 4. The other threads run their `exit` listeners, while this thread blocks. That precedes the program's `exit` listeners,
 *    so that they see a failure, unless those can still use the threads.
 *
 * A program that calls `process.exit()` or crashes before step 2 waits for nothing, as with an ordinary worker.
 */
import { clearInterval, setImmediate, setInterval } from 'node:timers';
import { MessageChannel } from 'node:worker_threads';
import { codedWarning } from '../memory/errors.ts';
import { afterExitListeners, isExiting } from './exit.ts';
import { acrossVersions } from './host.ts';
import { hookProcessEvent } from './process-events.ts';

/** A thread of a pool, or all threads of a team. */
export interface OwnedThreads {
  /** Step 1. Returns a promise that settles when the call is worth repeating, or undefined once the step is done. */
  settle(): Promise<unknown> | undefined;
  /** Whether they have parked, and may end before the others have. */
  mayEndEarly(): boolean;
  /** Whether they take step 3. */
  needsLoop(): boolean;
  end(): Promise<unknown>;
  /** Whether an `exit` listener of the program can give them work. */
  isUsableAtExit(): boolean;
  /** Step 4. Returns a function that blocks until they have ended. That function throws if writes were lost. */
  finish(): () => void;
}

/** How often step 1 looks for threads that may end early. Threads that all park at once are cheaper to end in step 4. */
const EARLY_END_MS = 100;

const owned = new Set<OwnedThreads>();
/** The errors that say why writes were lost, until they are reported. */
const losses = new Set<unknown>();
/** Whether the program's listeners have run since the last wait. */
let haveListenersRun = false;
/** Whether step 2 has been reached since the first of the `owned` threads started. */
let hasRunOut = false;

/** A thread's exit code fails no program, so a thread of a pool or team sets `onLoss` to tell its owner. */
export const programEnd = /* @__PURE__ */ acrossVersions('program-end', () => ({ onLoss(): void {} }));

/** The `beforeExit` listeners of this library, which give no work to a thread. */
export const libraryListeners = /* @__PURE__ */ acrossVersions('before-exit', () => new Set<unknown>());

/** Returns the function that undoes it. */
export function atProgramEnd(threads: OwnedThreads): () => void {
  libraryListeners.add(onBeforeExit);
  hookProcessEvent('beforeExit', beginWait);
  if (owned.size === 0) process.prependListener('beforeExit', onBeforeExit);
  owned.add(threads);
  return () => {
    if (!owned.delete(threads) || owned.size > 0) return;
    hasRunOut = false;
    process.off('beforeExit', onBeforeExit);
    process.off('exit', finishAll);
  };
}

/** Reports a loss that has already happened, however the program ends. Returns the function that undoes it. */
export function failAtProgramEnd(error: unknown): () => void {
  losses.add(error);
  hookProcessEvent('exit', reportLosses);
  process.off('exit', reportLosses).prependListener('exit', reportLosses);
  return () => {
    if (losses.delete(error) && losses.size === 0) process.off('exit', reportLosses);
  };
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
  haveListenersRun = hasRunOut = true;
  if (needingLoop().length > 0) setImmediate(() => {}); // for another `beforeExit`, after the listeners' work
  hookProcessEvent('exit', finishUnusable);
  process.off('exit', finishAll).once('exit', finishAll);
  afterExitListeners(finishAll); // A listener that calls process.exit() skips the later ones.
}

function needingLoop(): OwnedThreads[] {
  return [...owned].filter((threads) => threads.needsLoop());
}

function finishUnusable(): void {
  if (isExiting() && hasRunOut) finish([...owned].filter((threads) => !threads.isUsableAtExit()));
}

function finishAll(): void {
  if (hasRunOut) finish([...owned]);
}

function finish(all: readonly OwnedThreads[]): void {
  if (all.length === 0) return;
  // These listeners can no longer run, so they would only keep Ctrl-C from ending the wait.
  for (const signal of ['SIGINT', 'SIGTERM']) process.removeAllListeners(signal);
  for (const threads of all) owned.delete(threads);
  for (const wait of all.map((threads) => threads.finish())) {
    try {
      wait();
    } catch (error) {
      losses.add(error);
    }
  }
  reportLosses();
}

function reportLosses(): void {
  if (losses.size === 0 || !isExiting()) return;
  for (const error of losses) console.error(error);
  losses.clear();
  if (!Number(process.exitCode)) process.exitCode = 1;
  programEnd.onLoss();
}
