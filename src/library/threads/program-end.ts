/**
 * Lets the threads of pools and teams finish their background work when this thread has run out of work. Node.js would terminate them.
 *
 * It blocks in an `exit` listener, because a `beforeExit` listener of the program may still use them. A program that
 * calls `process.exit()` or crashes waits for nothing, as with an ordinary worker.
 */
import { codedWarning } from '../memory/errors.ts';

/** Asks threads to end, and returns a function that blocks until they have. That function throws if writes were lost. */
type Finisher = () => () => void;

const finishers = new Set<Finisher>();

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
  for (const wait of [...finishers].map((finisher) => finisher())) {
    try {
      wait();
    } catch (error) {
      console.error(error);
      process.exitCode ||= 1;
    }
  }
}
