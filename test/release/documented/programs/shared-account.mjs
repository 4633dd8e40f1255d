/** One object, used by two threads that ask for its operations, once with each way to run them. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setImmediate } from 'node:timers/promises';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { createShared } from 'crosscore/arena';
import * as latch from 'crosscore/atomics/synchronizers/latch';
import { ADD, CAPACITY, DEQUEUE, ENQUEUE, NOTHING, POP, PUSH, WORK } from 'crosscore/delegation/_object';
import * as ffwd from 'crosscore/delegation/ffwd';
import * as flatCombining from 'crosscore/delegation/flat-combining';
import * as insideFutex from 'crosscore/delegation/inside-futex';
import * as insideMcs from 'crosscore/delegation/inside-mcs';
import * as insideTicket from 'crosscore/delegation/inside-ticket';
import * as insideTtasBackoff from 'crosscore/delegation/inside-ttas-backoff';

const WAYS = [ffwd, flatCombining, insideFutex, insideMcs, insideTicket, insideTtasBackoff];
const CLIENTS = 2;
const PAYMENTS = 50;

if (isMainThread) {
  const accounts = WAYS.map((way) => createShared(way.default, CLIENTS));
  const served = createShared(latch.default, CLIENTS);
  const threads = Array.from(
    { length: CLIENTS },
    (_, self) => new Worker(new URL(import.meta.url), { workerData: { self, accounts, served } }),
  );
  const finished = Promise.all(threads.map((thread) => once(thread, 'exit')));
  let operations = 0;
  for (; !latch.isOpen(served); await setImmediate()) operations += ffwd.serve(accounts[0]); // this thread is the server
  assert.ok(operations > CLIENTS * PAYMENTS);
  await finished;
  for (const [i, way] of WAYS.entries())
    if (way !== ffwd) assert.equal(way.execute(accounts[i], 0, ADD, 0), 3 * CLIENTS * PAYMENTS + 1);
} else {
  const { self, accounts, served } = workerData;
  for (const [i, way] of WAYS.entries()) {
    const ask = (operation, argument) => way.execute(accounts[i], self, operation, argument);
    for (let payment = 0; payment < PAYMENTS; payment++) assert.ok(ask(ADD, 3) >= 3 * payment);
    if (self === 0) useCollections(ask);
    if (way === ffwd) latch.countDown(served, self);
  }
}

function useCollections(ask) {
  assert.equal(ask(NOTHING, 5), 5);
  assert.ok(ask(WORK, 10) >= 3 * PAYMENTS);
  assert.equal(ask(DEQUEUE, 0), -1);
  for (let item = 0; item < CAPACITY; item++) assert.equal(ask(ENQUEUE, item), 1);
  assert.equal(ask(ENQUEUE, CAPACITY), 0);
  assert.equal(ask(DEQUEUE, 0), 0);
  assert.equal(ask(POP, 0), -1);
  assert.equal(ask(PUSH, 8), 1);
  assert.equal(ask(POP, 0), 8);
}
