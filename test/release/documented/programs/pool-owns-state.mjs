/** A pool of one thread owns a ledger. Callers that give up or fail do not give it a second owner. */
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import { pool } from 'crosscore';

let balance = 0;

/** @type {(entry: { amount: number, begun?: Int32Array }) => Promise<number>} */
export default async ({ amount, begun }) => {
  if (begun) {
    Atomics.store(begun, 0, 1);
    await setTimeout(150);
  }
  if (balance + amount < 0) throw new RangeError('overdrawn');
  balance += amount;
  return balance;
};

if (isMainThread) {
  const ledger = pool({ threads: 1 });
  for (let caller = 0; caller < 3; caller++) {
    const [gone, begun] = [new AbortController(), new Int32Array(new SharedArrayBuffer(4))];
    const booking = ledger.map([{ amount: 10, begun }], import.meta.url, { signal: gone.signal }).catch(() => {});
    while (Atomics.load(begun, 0) === 0) await setTimeout(1);
    gone.abort();
    await booking;
  }
  await assert.rejects(ledger.map([{ amount: -100 }], import.meta.url), /item 0 failed: overdrawn/);
  assert.deepEqual(await ledger.map([{ amount: 1 }], import.meta.url), [31]);
  await ledger.close();
}
