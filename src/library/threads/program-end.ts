/**
 * Lets the threads of pools and teams finish their background work when this thread has run out of work. Node.js would terminate them.
 *
 * It blocks in an `exit` listener, because a `beforeExit` listener of the program may still use them. A program that
 * calls `process.exit()` or crashes waits for nothing, as with an ordinary worker.
 */
import { codedWarning } from '../memory/errors.ts';
import { perThread } from './host.ts';

/** Asks threads to end, and returns a function that blocks until they have. That function throws if writes were lost. */
type Finisher = () => () => void;

const finishers = new Set<Finisher>();

/** A thread's exit code fails no program, so a thread of a pool or team sets `onLoss` to tell its owner. */
export const programEnd = /* @__PURE__ */ perThread('program-end', () => ({ onLoss(): void {} }));

/** Returns the function that undoes it. */
export function atProgramEnd(finisher: Finisher): () => void {
  if (finishers.size === 0) process.prependOnceListener('beforeExit', listenForExit);
  finishers.add(finisher);
  return () => {
    if (!finishers.delete(finisher) || finishers.size > 0) return;
    process.off('beforeExit', listenForExit);
    process.off('exit', finishAll);
  };
}

/** Reports a loss that has already happened. Returns the function that undoes it. */
export function failAtProgramEnd(error: Error): () => void {
  return atProgramEnd(() => () => {
    throw error;
  });
}

/** `process.emitWarning` waits for the next tick, which never comes in an `exit` listener or before `process.exit()`. */
export function warnAtOnce(code: string, message: string): void {
  process.emit('warning', codedWarning(code, message));
}

function listenForExit(): void {
  process.once('exit', finishAll);
}

function finishAll(): void {
  // These listeners can no longer run, so they would only keep Ctrl-C from ending the wait.
  for (const signal of ['SIGINT', 'SIGTERM']) process.removeAllListeners(signal);
  for (const wait of [...finishers].map((finisher) => finisher())) {
    try {
      wait();
    } catch (error) {
      console.error(error);
      process.exitCode ||= 1;
      programEnd.onLoss();
    }
  }
}
