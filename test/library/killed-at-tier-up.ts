/** Scenarios of killed.deep.test.ts. They change flags of V8, so each has a process of its own. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { BROKEN } from '../../src/library/control.ts';
import { barrier, channel, mutex, rwlock, semaphore } from '../../src/library/index.ts';
import { start } from './in-worker.ts';

/** V8 handles a termination after the tier-up check at a function's return. These flags make that check slow and early. */
function slowDownTierUp(): void {
  for (const flag of ['--wasm-sync-tier-up', '--no-wasm-native-module-cache', '--wasm-tiering-budget=20000'])
    setFlagsFromString(flag);
}

/** Spins until the counter's pause with this number, which is most often a tier-up, or until those must be over. */
function awaitPause(calls: Int32Array, pause: number): void {
  for (let seen = 0, sinceMs = 0, pauses = 0; seen < 5000; ) {
    const count = Atomics.load(calls, 0);
    if (count !== seen) [seen, sinceMs] = [count, performance.now()];
    else if (seen > 20 && performance.now() - sinceMs > 0.1) {
      if (pauses++ === pause) return;
      sinceMs = Number.POSITIVE_INFINITY;
    }
  }
}

/** @param algorithm - that of a mutex, or `semaphore`. */
export async function killHolderAtTierUp(algorithm: string, kills: number): Promise<void> {
  slowDownTierUp();
  for (let kill = 0; kill < kills; kill++) {
    const lock = algorithm === 'semaphore' ? semaphore(1) : mutex({ algorithm });
    const calls = new Int32Array(new SharedArrayBuffer(4));
    const worker = start({ lock, calls }, (data, { open }) => {
      const { lock, calls } = open(data);
      setImmediate(() => {
        for (;;) lock.run(() => Atomics.add(calls, 0, 1));
      });
    });
    await once(worker, 'message');
    awaitPause(calls, kill % 2); // the acquisition's, or the release's
    await worker.terminate();
    if ('available' in lock) assert.equal(lock.available, 1, `kill ${kill}`);
    else {
      if (algorithm === 'recoverable') lock.repair(() => {});
      assert.ok(lock.control[BROKEN] !== 0 || lock.tryLock(), `kill ${kill}`);
    }
  }
}

export async function killInRwLockAtTierUp(method: 'read' | 'write', kills: number): Promise<void> {
  slowDownTierUp();
  for (let kill = 0; kill < kills; kill++) {
    const lock = rwlock();
    const calls = new Int32Array(new SharedArrayBuffer(4));
    const worker = start({ lock, calls, method }, (data, { open }) => {
      const { lock, calls, method } = open(data);
      setImmediate(() => {
        for (;;) lock[method](() => Atomics.add(calls, 0, 1));
      });
    });
    await once(worker, 'message');
    awaitPause(calls, kill % 2);
    await worker.terminate();
    const isReported = method === 'write' && lock.control[BROKEN] !== 0;
    if (!isReported) lock.write(() => {}, 0);
  }
}

/** A thread passes a barrier of one, or arrives at a barrier of two and withdraws. No arrival may outlast it. */
export async function killAtBarrierAtTierUp(threads: number, kills: number): Promise<void> {
  slowDownTierUp();
  for (let kill = 0; kill < kills; kill++) {
    const step = barrier(threads);
    const calls = new Int32Array(new SharedArrayBuffer(4));
    const worker = start({ step, calls }, (data, { open }) => {
      const { step, calls } = open(data);
      setImmediate(() => {
        for (;;) {
          step.wait(0);
          Atomics.add(calls, 0, 1);
        }
      });
    });
    await once(worker, 'message');
    awaitPause(calls, kill % 2);
    await worker.terminate();
    assert.equal(step.wait(0), threads === 1, `kill ${kill}`);
  }
}

export async function killAtTierUp(kills: number): Promise<void> {
  slowDownTierUp();
  for (let kill = 0; kill < kills; kill++) {
    const queue = channel({ producers: 2, capacity: 256 });
    const worker = start(queue, (data, { open }) => {
      const mine = open(data);
      setImmediate(() => {
        while (mine.trySend(1)) mine.tryReceive();
      });
    });
    await once(worker, 'message');
    await sleep(1 + (kill % 10));
    await worker.terminate();
    if (queue.closed) continue; // a torn release is reported
    while (queue.tryReceive() !== undefined);
    assert.deepEqual([queue.trySend(2), queue.tryReceive()], [true, 2], `kill ${kill}`);
  }
}
