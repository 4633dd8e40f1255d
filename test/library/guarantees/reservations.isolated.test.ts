/** The rules of the section "Fairness" in docs/reference/api.md. A ticket stands in for a waiter in another thread. */
import { afterAll, describe, expect, test, vi } from 'vitest';
import { isReserved, READY, ROOM } from '../../../src/library/control.ts';
import { channel, type Mutex, mutex, rwlock, semaphore } from '../../../src/library/index.ts';
import { STATE } from '../../../src/library/synchronizers/rwlock-kernel.ts';
import { polling, signal } from '../../../src/library/waiting/spin.ts';
import { Ticket } from '../../../src/library/waiting/ticket.ts';
import { Wait } from '../../../src/library/waiting/wait.ts';
import futex from '../../../src/locks/futex.ts';
import ticket from '../../../src/locks/ticket.ts';
import { isPending, settle } from './pending.ts';

/** The clock stands still, except in blocking sleeps and where a test advances it. */
let nowMs = process.uptime() * 1000;
vi.spyOn(process, 'uptime').mockImplementation(() => nowMs / 1000);
vi.spyOn(Atomics, 'wait').mockImplementation((words, at, value, timeoutMs = 0) => {
  if (words[at] !== value) return 'not-equal'; // plain: there is no other thread
  nowMs += timeoutMs + 1;
  return 'timed-out';
});
afterAll(() => void vi.restoreAllMocks());

function heldMutex(): Mutex {
  const lock = mutex();
  futex.lock(lock.words, 1);
  return lock;
}

function reserved<Handle extends { control: Int32Array }>(handle: Handle): Handle {
  new Ticket(handle.control, READY).reserve();
  return handle;
}

function succeeds(call: () => unknown): boolean {
  try {
    call();
    return true;
  } catch (error) {
    expect(error).toMatchObject({ name: 'TimeoutError', code: 'ERR_CROSSCORE_TIMEOUT' });
    return false;
  }
}

test.for<[string, (timeoutMs: number) => boolean]>([
  ['a lock of a mutex', (timeoutMs) => succeeds(() => reserved(mutex()).run(() => {}, timeoutMs))],
  ['acquire', (timeoutMs) => reserved(semaphore(1)).acquire(timeoutMs)],
  ['send', (timeoutMs) => reserved(channel({ capacity: 64 })).send(1, timeoutMs)],
  ['read', (timeoutMs) => succeeds(() => reserved(rwlock()).read(() => {}, timeoutMs))],
  ['write', (timeoutMs) => succeeds(() => reserved(rwlock()).write(() => {}, timeoutMs))],
])('%s queues behind a reservation until that expires, unless its timeout is 0', ([, call]) => {
  expect([0, 50, 500].map(call)).toEqual([true, false, true]);
});

test('the methods that never wait ignore a reservation', () => {
  const [lock, permits, messages] = [reserved(mutex()), reserved(semaphore(1)), reserved(channel({ capacity: 64 }))];
  expect([lock.tryLock(), permits.tryAcquire(), messages.trySend(1)]).toEqual([true, true, true]);
  lock.unlock();
});

type Obstructed = { control: Int32Array; wait(options: { signal: AbortSignal }): Promise<unknown> };

const OBSTRUCTED: Record<string, () => Obstructed> = {
  mutex() {
    const lock = heldMutex();
    return { control: lock.control, wait: (options) => lock.lockAsync(options) };
  },
  semaphore() {
    const permits = semaphore(0);
    return { control: permits.control, wait: (options) => permits.acquireAsync(options) };
  },
  rwlock() {
    const lock = rwlock();
    lock.writeGuard();
    return { control: lock.control, wait: (options) => lock.readGuardAsync(options) };
  },
};

test.for(Object.entries(OBSTRUCTED))('a waiter reserves a %s after four wake-ups in vain', async ([, create]) => {
  const { control, wait } = create();
  const abort = new AbortController();
  const call = wait({ signal: abort.signal });
  await settle();
  for (let wakeUps = 0; wakeUps < 4; wakeUps++) {
    for (const event of [READY, ROOM]) signal(control, event);
    await settle();
  }
  expect(isReserved(control)).toBe(true);
  abort.abort();
  await expect(call).rejects.toBe(abort.signal.reason);
  expect(isReserved(control)).toBe(false);
});

test('a waiter that is never woken reserves at its first tick', () => {
  const { control } = semaphore(0);
  new Wait(control, READY, { maxBypasses: 4 }, () => undefined).tick();
  expect(isReserved(control)).toBe(true);
});

test('a blocking call reserves a mutex at the end of its spinning', () => {
  const lock = heldMutex();
  const reserve = vi.spyOn(Ticket.prototype, 'reserve');
  // A poll is skipped while polling backs off, which ends after enough time and waits.
  for (let calls = 0; calls < 100 && reserve.mock.calls.length === 0; calls++) lock.lock(50);
  expect(reserve).toHaveBeenCalled();
});

test('calls that wait for a mutex or a rwlock never probe', () => {
  const lock = rwlock();
  lock.control[STATE] = -1; // plain: there is no other thread. This value stands for a writer.
  polling.hasWoken = true;
  heldMutex().lock(1);
  for (const method of ['read', 'write'] as const) expect(succeeds(() => lock[method](() => {}, 1))).toBe(false);
  expect(polling.hasWoken, 'A probe resets it.').toBe(true);
});

test('a call without a time limit joins the queue of a FIFO lock', () => {
  const joinQueue = vi.fn(ticket.lock);
  const tryLock = vi.fn(ticket.tryLock).mockReturnValueOnce(false);
  const lock = mutex({ algorithm: { ...ticket, name: 'own', lock: joinQueue, tryLock } });
  lock.run(() => {}, Number.POSITIVE_INFINITY);
  expect(joinQueue).toHaveBeenCalledOnce();
});

test('a reservation expires after 200 ms, and the next one of its waiter lasts twice as long', () => {
  const { control } = semaphore(0);
  const [older, younger] = [new Ticket(control, READY), new Ticket(control, READY)];
  for (const leaseMs of [200, 400]) {
    older.reserve();
    nowMs += leaseMs - 5;
    expect(younger.mustDefer()).toBe(true);
    nowMs += 10;
    expect(younger.mustDefer()).toBe(false);
  }
});

describe('a waiting writer', () => {
  test('holds new readers back at once, then admits them, for periods that double', async () => {
    const lock = rwlock();
    const reading = lock.readGuard();
    const writing = lock.writeGuardAsync();
    await settle();
    const reader = new Ticket(lock.control, READY);
    const holdsBack = [reader.mustDefer()];
    for (let step = 0; step < 8; step++) {
      nowMs += 101;
      signal(lock.control, READY); // This makes the writer renew its reservation, as a tick does.
      await settle();
      holdsBack.push(reader.mustDefer());
    }
    expect(holdsBack).toEqual([true, true, false, false, true, true, true, true, false]);
    reading.release();
    (await writing).release();
  });

  test('does not hold back a nested read', async () => {
    const lock = rwlock();
    // Before Node.js 24, only reads that begin behind a writer are tracked. So the outer one passes a lapsed writer.
    const writer = new Ticket(lock.control, READY, true);
    const renewAfter200Ms = (): void => {
      for (let step = 0; step < 2; step++) {
        nowMs += 101;
        writer.reserve();
      }
    };
    writer.reserve();
    renewAfter200Ms();
    const isHeldBack = await lock.readAsync(() => {
      renewAfter200Ms();
      return isPending(lock.readAsync(() => {}));
    });
    expect(isHeldBack).toBe(false);
  });
});
