/** Scenarios for `inProcess`, which need a main thread whose event loop can run empty. */
import assert from 'node:assert/strict';
import { subscribe } from 'node:diagnostics_channel';
import { setTimeout as sleep } from 'node:timers/promises';
import { Worker } from 'node:worker_threads';
import { latch, pool, team } from '../../../src/library/index.ts';

const FUNCTIONS = new URL('data:text/javascript,export default () => 1');

/** An awaited call waits for an unreferenced worker that has its object, and is rejected once no thread can end it. */
export async function awaitAlone(): Promise<void> {
  // The watchdog counts its ticks, so shorter ones shorten its grace period.
  const { waitAsync } = Atomics;
  const hurried = (words: Int32Array, at: number, value: number, timeoutMs?: number) =>
    waitAsync(words, at, value, timeoutMs && 1);
  Object.assign(Atomics, { waitAsync: hurried });
  const done = latch(1);
  let hasExited = false;
  const worker = new Worker('setTimeout(() => {}, 100)', { eval: true, workerData: done });
  worker.on('exit', () => (hasExited = true)).unref();
  await assert.rejects(done.waitAsync(), { code: 'ERR_CROSSCORE_DEADLOCK' });
  assert.ok(hasExited);
}

/** The threads of a collected pool and team end, and an idle team does not keep the process alive. */
export async function dropThreads(): Promise<void> {
  const running = new Set<Worker>();
  subscribe('worker_threads', (message) => {
    const { worker } = message as { worker: Worker };
    running.add(worker.on('exit', () => running.delete(worker)));
  });
  const [kept] = await Promise.all([
    team(FUNCTIONS, { threads: 1 }),
    team(FUNCTIONS, { threads: 1 }).then(() => {}),
    pool({ threads: 1 }).run(0, FUNCTIONS),
  ]);
  Object.assign(globalThis, { kept });
  while (running.size > 1) {
    globalThis.gc!();
    await sleep(20);
  }
}
