/** `threads` limits the load on a service, also while the items of a failed map are still running. */
import assert from 'node:assert/strict';
import { setTimeout } from 'node:timers/promises';
import { isMainThread } from 'node:worker_threads';
import { pool } from 'crosscore';

/** @type {(request: { open: Int32Array, ms: number, fails?: boolean }) => Promise<number>} */
export default async ({ open, ms, fails }) => {
  while (fails && Atomics.load(open, 0) === 0) await setTimeout(1);
  if (fails) throw new Error('bad request');
  const connections = Atomics.add(open, 0, 1) + 1;
  await setTimeout(ms);
  Atomics.sub(open, 0, 1);
  return connections;
};

if (isMainThread) {
  const [clients, open] = [pool({ threads: 2 }), new Int32Array(new SharedArrayBuffer(4))];
  const failing = [
    { open, ms: 500 },
    { open, ms: 0, fails: true },
  ];
  await assert.rejects(clients.map(failing, import.meta.url), /bad request/);
  /** @type {number[]} */
  const connections = await clients.map(Array(30).fill({ open, ms: 10 }), import.meta.url, { chunk: 1 });
  assert.ok(Math.max(...connections) <= 2, `${connections}`);
  await clients.close();
}
