/** The functions that the tests of `run` and `broadcast` call. */
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { threadId } from 'node:worker_threads';
import { transfer } from '../../../src/library/pool/transfer.ts';

export { default as held } from './held.mjs';

const log: unknown[] = [];
let kept: Uint8Array | undefined;

export default function echo(value: unknown): unknown {
  return value;
}

export const notAFunction = 1;
export const thread = (): number => threadId;
export const half = (number: number): number => number / 2;
export const repeat = (length: number): string => 'x'.repeat(length);
export const exit = (code: number): never => process.exit(code);
export const uncloneable = () => () => {};

/** Returns all that this thread has been given. */
export function note(value: unknown): unknown[] {
  log.push(value);
  return log;
}

export function noteOnce({ runs, value }: { runs: Int32Array; value: string }): void {
  if (Atomics.add(runs, 0, 1) > 0) throw new Error('only once');
  log.push(value);
}

export function fail(message: string): never {
  throw Object.assign(new RangeError(message, { cause: new TypeError('why') }), { code: 'EBAD' });
}

export async function waitAndRead(): Promise<boolean> {
  await sleep(1);
  return (await readFile(import.meta.filename, 'utf8')).includes('waitAndRead');
}

/** Sets the word from a timer, after the call has returned. */
export function setLater(word: Int32Array): void {
  setTimeout(() => {
    Atomics.store(word, 0, 1);
    Atomics.notify(word, 0);
  }, 1);
}

export function increment(bytes: Uint8Array): Uint8Array {
  kept = bytes.map((byte) => byte + 1);
  return transfer(kept, [kept.buffer as ArrayBuffer]);
}

export const keptLength = (): number | undefined => kept?.length;

/** Returns at once. The thread then ends without starting another call, as soon as the gate opens. */
export function exitAfterReply(gate: Int32Array): void {
  queueMicrotask(() => {
    Atomics.wait(gate, 0, 0); // pairs with the test's store and notify
    process.exit();
  });
}
