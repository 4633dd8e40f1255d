/** The functions that pool.test.ts calls. */
import { setImmediate as turn } from 'node:timers/promises';
import { resourceLimits, threadId, workerData } from 'node:worker_threads';

const log: unknown[] = [];

export const thread = (): number => threadId;
export const exit = (): never => process.exit(1);
export const takeLog = (): unknown[] => log.splice(0);

export function note(value: unknown): void {
  log.push(value);
}

export function fail(_argument: unknown): never {
  throw new Error('failed');
}

export function failAgain(calls: Int32Array): void {
  if (Atomics.add(calls, 0, 1) > 0) fail(calls); // [relaxed] pairs with this addition in an earlier thread
}

export async function noteLater(value: unknown): Promise<void> {
  await turn();
  log.push(value);
}

export function settings(): unknown[] {
  return [workerData, process.env.COLOUR, process.execArgv, resourceLimits.stackSizeMb];
}

/** The first word is 1 once the call has begun. The call returns once the second is 1. */
export function hold(words: Int32Array): void {
  Atomics.store(words, 0, 1); // [relaxed] pairs with the test's wait
  Atomics.notify(words, 0);
  Atomics.wait(words, 1, 0); // pairs with the test's store and notify
}

export function setLater(word: Int32Array): void {
  setTimeout(() => Atomics.store(word, 0, 1), 20); // [relaxed] pairs with the test's load after this thread's end
}
