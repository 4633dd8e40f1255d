/** The section "Threads that end" of docs/reference/api.md. To save time, each worker holds many objects at once. */
import { once } from 'node:events';
import type { Worker } from 'node:worker_threads';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { barrier, channel, mutex, ring, rwlock, semaphore } from '../../../src/library/index.ts';
import { lineOf } from '../../../src/library/queues/in-flight.ts';
import { IN_CALL } from '../../../src/library/rings/ring-calls.ts';
import { inWorker, start } from '../in-worker.ts';
import { isPending, settle } from './pending.ts';

const THREAD_ENDED = expect.objectContaining({ code: 'ERR_CROSSCORE_THREAD_ENDED' });
const nothing = (): void => {};

/** Resolves once the worker has exited, with or without an error, and its permits have been returned. */
async function untilExit(worker: Worker): Promise<void> {
  await new Promise((resolve) => worker.on('error', nothing).on('exit', resolve));
  await settle();
}

describe('after a worker has crashed', () => {
  const held = {
    read: rwlock(),
    written: rwlock(),
    guarded: semaphore(1),
    reused: semaphore(2),
    handedOn: semaphore(1),
    releasedByOther: semaphore(1),
    signals: semaphore(0),
    unused: ring({ requireClose: true }),
    step: barrier(2, { replacementTimeoutMs: 0 }),
    unusedStep: barrier(2, { replacementTimeoutMs: 0 }),
    patientStep: barrier(2, { replacementTimeoutMs: Number.POSITIVE_INFINITY }),
    replacedStep: barrier(2, { replacementTimeoutMs: 0 }),
    peeked: ring({ type: { id: 'u8' } }),
    torn: ring({ producers: 2 }),
    locked: mutex(),
    repairable: mutex({ algorithm: 'recoverable' }),
  };

  beforeAll(() => {
    held.releasedByOther.guard();
    held.releasedByOther.release();
    held.signals.release();
    held.peeked.push({ id: 7 });
    const worker = start({ ...held, inCall: lineOf(0) + IN_CALL }, (data, { open }) => {
      const own = open(data);
      own.peeked.peek();
      own.torn.push(1);
      own.torn.control[own.inCall] = 1; // plain: this thread's own word, which says that it is pushing a batch
      own.read.readGuard();
      own.written.writeGuard();
      own.locked.lock();
      own.repairable.lock();
      own.guarded.guard();
      own.handedOn.acquire();
      for (const permits of [own.reused, own.releasedByOther, own.signals]) {
        permits.acquire();
        permits.release();
        permits.acquire();
      }
      for (const step of [own.step, own.patientStep, own.replacedStep]) void step.waitAsync();
      throw new Error('crashed');
    });
    return untilExit(worker);
  });

  test('its read lock is free, and its write lock makes waiting calls throw', () => {
    expect(held.read.write(() => 'written', 0)).toBe('written');
    expect(() => held.written.read(nothing, 0)).toThrow(THREAD_ENDED);
  });

  test('its mutex makes calls with a timeout fail, and those without one throw', async () => {
    expect([held.locked.tryLock(), held.locked.lock(1)]).toEqual([false, false]);
    await expect(held.locked.lockAsync()).rejects.toEqual(THREAD_ENDED);
  });

  test('only the first repair of its recoverable mutex runs', () => {
    let repairs = 0;
    for (let call = 0; call < 2; call++) held.repairable.repair(() => void repairs++);
    expect(repairs).toBe(1);
  });

  test('only those permits are returned that cannot have gone to another thread', () => {
    const { guarded, reused, handedOn, releasedByOther, signals } = held;
    expect([guarded.available, reused.available]).toEqual([1, 2]);
    expect([handedOn.available, releasedByOther.available, signals.available]).toEqual([0, 0, 0]);
  });

  test("the parent's release of a returned permit is ignored", () => {
    using _guard = held.reused.guard();
    held.reused.release();
    expect(held.reused.available).toBe(1);
  });

  test('a queue with requireClose fails, although the worker had only opened it', () => {
    expect(() => held.unused.pop(0)).toThrow(THREAD_ENDED);
  });

  test('its unreleased item goes to the next consumer', () => {
    expect(held.peeked.pop(0)).toEqual({ id: 7 });
  });

  test('a ring with its unfinished batch throws after the reachable items', () => {
    expect(held.torn.pop(0)).toBe(1);
    expect(() => held.torn.pop(0)).toThrow(THREAD_ENDED);
  });

  describe('and another has started', () => {
    const numbers = ring();
    const laterStep = barrier(2, { replacementTimeoutMs: 0 });
    let replacement: Worker;
    beforeAll(async () => {
      replacement = start({ step: held.replacedStep, numbers, laterStep }, (data, { open }) => {
        const own = open(data);
        own.numbers.push(1);
        own.laterStep.wait(0);
        setInterval(() => own, 1000);
      });
      await once(replacement, 'message');
    });
    afterAll(() => replacement.terminate());

    test("leave() with that thread's id frees its slot", () => {
      expect(() => numbers.push(2)).toThrow(expect.objectContaining({ code: 'ERR_CROSSCORE_THREAD_LIMIT' }));
      numbers.leave(replacement.threadId);
      expect(numbers.push(2)).toBe(true);
    });

    test('a barrier forgets the old arrival, and throws unless a replacement has come or may still come', async () => {
      expect(held.step.wait(0)).toBe(false);
      const abort = new AbortController();
      const waiting = [held.patientStep, held.replacedStep].map((step) => step.waitAsync({ signal: abort.signal }));
      await settle();
      const failing = [held.step, held.unusedStep].map((step) =>
        expect(step.waitAsync()).rejects.toEqual(THREAD_ENDED),
      );
      await Promise.all(failing);
      expect(await isPending(Promise.race(waiting))).toBe(true);
      abort.abort();
    });

    test('a barrier also throws after a party was terminated', async () => {
      await replacement.terminate();
      await expect(laterStep.waitAsync()).rejects.toEqual(THREAD_ENDED);
    });
  });
});

describe('after a worker has finished', () => {
  const held = {
    permits: semaphore(1),
    unclosed: ring({ requireClose: true }),
    oneOfTwo: ring({ requireClose: true, producers: 2 }),
    left: ring({ requireClose: true }),
    unused: ring({ requireClose: true }),
    unusedStrict: ring({ requireClose: 'strict' }),
    broadcast: ring({ algorithm: 'broadcast', consumers: 2 }),
    streamed: channel<string>({ capacity: 1024 }),
  };

  beforeAll(async () => {
    held.broadcast.pushMany(Int32Array.of(1, 2));
    await inWorker(held, (data, { open }) => {
      const own = open(data);
      own.permits.acquire();
      own.permits.release();
      own.permits.acquire();
      for (const queue of [own.unclosed, own.oneOfTwo, own.left]) queue.push(7);
      own.left.leave();
      own.broadcast.pop();
      const stream = own.streamed.createWriteStream();
      stream.cork();
      stream.write('held');
    });
    await settle();
  });

  test('its permit stays in use', () => {
    expect(held.permits.available).toBe(0);
  });

  test('requireClose makes consumers throw after the last item, if no producer is left', () => {
    expect(held.unclosed.pop(0)).toBe(7);
    for (const queue of [held.unclosed, held.unusedStrict]) expect(() => queue.pop(0)).toThrow(THREAD_ENDED);
    expect([held.oneOfTwo.closed, held.left.closed, held.unused.closed]).toEqual([false, false, false]);
  });

  test('its write stream has sent the chunks that it still held', () => {
    expect(held.streamed.tryReceive()).toBe('held');
  });

  test('a late consumer of a broadcast ring gets every item', () => {
    expect([held.broadcast.pop(0), held.broadcast.pop(0)]).toEqual([1, 2]);
  });
});
