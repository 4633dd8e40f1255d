/** The objects' compiled kernels, with their counters started just below the change of sign and the return to zero. */
import { describe, expect, test } from 'vitest';
import type { AnySubject, LockSpec, Words } from '../../src/contract.ts';
import { type Sizes, setUp } from '../../src/kernel/set-up.ts';
import { algorithmOf } from '../../src/library/algorithm.ts';
import { ALGORITHMS } from '../../src/library/compiled.ts';
import { READY } from '../../src/library/control.ts';
import { barrier, channel, mutex, ring, rwlock, semaphore } from '../../src/library/index.ts';
import { HEAD, TAIL } from '../../src/library/rings/slot-kernel.ts';
import { ARRIVALS, COUNT_MASK } from '../../src/library/synchronizers/barrier-kernel.ts';
import { WAITER_BIT } from '../../src/library/waiting/event.ts';
import { RING_ALGORITHMS } from './ring-algorithms.ts';

const CAPACITY = 8;
const STEPS_TO_WRAP = 16;
const ROUNDS = 2 * STEPS_TO_WRAP;

function compiledOfKind(kind: AnySubject['kind']): AnySubject[] {
  return ALGORITHMS.filter(({ spec, kernel }) => kernel && spec.kind === kind).map(({ spec }) => spec);
}

function hasCounters({ freeRunning }: AnySubject): boolean {
  return freeRunning.length > 0;
}

interface Queue {
  tryPush(item: number): boolean;
  tryPop(): number | undefined;
  pushMany(items: Int32Array): number;
  popMany(into: Int32Array): number;
}

/** Fills and empties the queue, with the wrap in the middle of one filling. */
function expectBoundedFifo(queue: Queue, isBatched: boolean): void {
  queue.tryPush(-1);
  expect(queue.tryPop()).toBe(-1);
  for (let first = 0; first < ROUNDS; first += CAPACITY) {
    const items = Int32Array.from({ length: CAPACITY }, (_, at) => first + at);
    if (isBatched) queue.pushMany(items);
    else for (const item of items) expect(queue.tryPush(item)).toBe(true);
    expect(queue.tryPush(-1)).toBe(false);

    const popped = new Int32Array(CAPACITY);
    if (isBatched) queue.popMany(popped);
    else for (const at of popped.keys()) popped[at] = queue.tryPop()!;
    expect([popped, queue.tryPop()]).toEqual([items, undefined]);
  }
}

// All accesses to the words are plain: there is only one thread.
describe.for([2 ** 31, 2 ** 32])('across %i', (limit) => {
  const start = (limit - STEPS_TO_WRAP) | 0;

  function restart(spec: AnySubject, object: { words: Words; memory: unknown }, sizes: Sizes): void {
    expect(object.memory, 'the WebAssembly memory').toBeDefined();
    setUp(spec, object.words.fill(0), sizes, start);
  }

  test('a barrier lets a thread pass only with the other party', () => {
    const step = barrier(2);
    const oneRound = COUNT_MASK + 1;
    step.control[ARRIVALS] = limit - 2 * oneRound;
    for (let round = 0; round < 4; round++) {
      expect(step.wait(0)).toBe(false);
      step.control[ARRIVALS]++; // the other party arrives
      expect(step.wait(0)).toBe(true);
    }
    expect(step.control[ARRIVALS]).toBe((limit + 2 * oneRound) | 0);
  });

  describe.for([false, true])('in batches: %s', (isBatched) => {
    test.for(RING_ALGORITHMS.filter(hasCounters))('the ring $name keeps its order and capacity', (algorithm) => {
      const items = ring({ algorithm, capacity: CAPACITY, producers: 1, consumers: 1 });
      restart(algorithm, items, { capacitySlots: CAPACITY, consumers: 1 });
      expectBoundedFifo(items, isBatched);
    });

    test('a typed ring keeps its order and capacity', () => {
      const items = ring({ type: Int32Array, capacity: CAPACITY });
      items.words[HEAD] = items.words[TAIL] = start;
      expectBoundedFifo(items, isBatched);
      expect(items.words[HEAD]).toBe((start + ROUNDS + 1) | 0);
    });
  });

  test.for([
    { name: 'spsc-bytes', producers: 1 },
    { name: 'mpsc-bytes', producers: 2 },
  ])('a channel on $name delivers all that it has accepted', ({ name, producers }) => {
    const capacityBytes = 1024;
    const messages = channel<string>({ capacity: capacityBytes, producers });
    const { spec } = algorithmOf('record-ring', name);
    expect(messages.algorithm).toBe(name);
    restart(spec, messages, { capacityBytes });
    for (let round = 0; round < 3; round++) {
      const offered = Array.from({ length: 100 }, (_, at) => `message ${at} of round ${round}`);
      const accepted = offered.filter((message) => messages.trySend(message));
      expect(accepted.length).toBeGreaterThan(STEPS_TO_WRAP);
      expect(accepted.length).toBeLessThan(offered.length);
      expect(accepted.map(() => messages.tryReceive())).toEqual(accepted);
      expect(messages.tryReceive()).toBeUndefined();
    }
  });

  // The tickets of Anderson's lock wrap too, although it does not list them as free-running.
  const ticketLocks = compiledOfKind('lock').filter(({ layout }) => 'NEXT' in layout);
  test.for(ticketLocks)('the lock $name is free exactly when it is released', (spec) => {
    const lock = mutex({ algorithm: spec.name, threads: 2 });
    restart(spec, lock, { threads: 2 });
    lock.words[spec.layout.NEXT] = start;
    for (let round = 0; round < ROUNDS; round++) {
      expect(lock.tryLock()).toBe(true);
      expect((spec as LockSpec).tryLock!(lock.words, 1)).toBe(false);
      lock.unlock();
    }
    expect(lock.words[spec.layout.NEXT]).toBe((start + ROUNDS) | 0);
  });

  test('a release signals its waiters in every epoch of the event', () => {
    const [lock, permits, table] = [mutex(), semaphore(1), rwlock()];
    for (let epoch = limit - 4; epoch < limit + 4; epoch += 2) {
      for (const { control } of [lock, permits, table]) control[READY] = epoch | WAITER_BIT;
      lock.run(() => permits.run(() => table.write(() => {})));
      for (const { control } of [lock, permits, table]) expect(control[READY]).toBe((epoch + 2) | 0);
    }
  });
});
