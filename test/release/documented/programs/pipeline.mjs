/** Two threads compute in steps and wait for each other after every step, once at each barrier. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { createShared } from 'crosscore/arena';
import * as central from 'crosscore/atomics/barriers/central';
import * as combiningTree from 'crosscore/atomics/barriers/combining-tree';
import * as dissemination from 'crosscore/atomics/barriers/dissemination';
import * as mcsTree from 'crosscore/atomics/barriers/mcs-tree';
import * as parking from 'crosscore/atomics/barriers/parking';
import * as tournament from 'crosscore/atomics/barriers/tournament';

const BARRIERS = [central, combiningTree, dissemination, mcsTree, parking, tournament];
const THREADS = 2;
const STEPS = 30;

if (isMainThread) {
  const barriers = BARRIERS.map((barrier) => createShared(barrier.default, THREADS));
  const cells = new Int32Array(new SharedArrayBuffer(4 * THREADS));
  const threads = Array.from(
    { length: THREADS },
    (_, self) => new Worker(new URL(import.meta.url), { workerData: { self, barriers, cells } }),
  );
  await Promise.all(threads.map((thread) => once(thread, 'exit')));
  assert.deepEqual([...cells], [BARRIERS.length * STEPS, BARRIERS.length * STEPS]);
} else {
  const { self, barriers, cells } = workerData;
  for (const [i, barrier] of BARRIERS.entries()) {
    for (let step = 0; step < STEPS; step++) {
      const neighbour = cells[1 - self];
      barrier.arriveAndWait(barriers[i], self);
      cells[self] = neighbour + 1; // both were equal before the step, and are after it
      barrier.arriveAndWait(barriers[i], self);
    }
  }
}
