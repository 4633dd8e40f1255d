/** Two threads count together, once with each counter. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { createShared } from 'crosscore/arena';
import * as casBackoff from 'crosscore/atomics/counters/cas-backoff';
import * as casLoop from 'crosscore/atomics/counters/cas-loop';
import * as combining from 'crosscore/atomics/counters/combining';
import * as fetchAdd from 'crosscore/atomics/counters/fetch-add';
import * as locked from 'crosscore/atomics/counters/locked';
import * as perThread from 'crosscore/atomics/counters/per-thread';
import * as plain from 'crosscore/atomics/counters/plain';
import * as striped from 'crosscore/atomics/counters/striped';

const COUNTERS = [casBackoff, casLoop, combining, fetchAdd, locked, perThread, plain, striped];
const THREADS = 2;
const VISITORS = 500;

if (isMainThread) {
  const counts = COUNTERS.map((counter) => createShared(counter.default, THREADS));
  for (const [i, counter] of COUNTERS.entries()) {
    assert.equal(counter.read(counts[i]), 0);
    assert.equal(counter.add(counts[i], 0, 2 ** 31 - 1), 0);
    assert.equal(counter.add(counts[i], 1, 1), 0);
    assert.equal(counter.read(counts[i]), -(2 ** 31));
    counter.add(counts[i], 0, -(2 ** 31));
  }
  const threads = Array.from(
    { length: THREADS },
    (_, self) => new Worker(new URL(import.meta.url), { workerData: { self, counts } }),
  );
  await Promise.all(threads.map((thread) => once(thread, 'exit')));
  for (const [i, counter] of COUNTERS.entries()) {
    const count = counter.read(counts[i]);
    if (counter.default.updates === 'exact') assert.equal(count, THREADS * VISITORS);
    else assert.ok(count >= 1 && count <= THREADS * VISITORS, `${count}`);
  }
} else {
  const { self, counts } = workerData;
  for (const [i, counter] of COUNTERS.entries())
    for (let visitor = 0; visitor < VISITORS; visitor++) assert.ok(counter.add(counts[i], self, 1) >= 0);
}
