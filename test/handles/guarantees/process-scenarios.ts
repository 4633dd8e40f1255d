/** Scenarios for `inProcess`, which need a main thread whose event loop can run empty. */
import assert from 'node:assert/strict';
import { subscribe } from 'node:diagnostics_channel';
import { setImmediate as turn } from 'node:timers/promises';
import type { Worker } from 'node:worker_threads';
import { latch, pool, team } from '../../../src/handles/index.ts';

const FUNCTIONS = new URL('data:text/javascript,export default () => 1');

/** An awaited call that no thread can end is rejected. */
export async function awaitAlone(): Promise<void> {
  // The watchdog counts its ticks, so shorter ones shorten its grace period.
  const { waitAsync } = Atomics;
  const hurried = (words: Int32Array, at: number, value: number, timeoutMs?: number) =>
    waitAsync(words, at, value, timeoutMs && 1);
  Object.assign(Atomics, { waitAsync: hurried });
  await assert.rejects(latch(1).waitAsync(), { code: 'ERR_CROSSCORE_DEADLOCK' });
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
    await turn();
  }
}
