/** An async call that can proceed does so at once, and keeps the rules of the calls that wait. */
import { performance } from 'node:perf_hooks';
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { NEXT_TICKET, READY, ROOM } from '../../src/library/control.ts';
import { channel, mutex, ring, rwlock, semaphore } from '../../src/library/index.ts';
import type { Shared } from '../../src/library/shared.ts';
import { signal } from '../../src/library/waiting/spin.ts';
import { Ticket } from '../../src/library/waiting/ticket.ts';
import { takeTurn } from '../../src/library/waiting/turns.ts';

// The clock stands still unless a test advances it, so the event loop's turn is not due by chance.
let seconds: number;
const nodeTiming = { idleTime: 0 };
beforeEach(async () => {
  vi.spyOn(performance, 'nodeTiming', 'get').mockReturnValue(nodeTiming as never);
  seconds = process.uptime();
  vi.spyOn(process, 'uptime').mockImplementation(() => seconds);
  await takeTurn();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await takeTurn();
});

function method<Handle extends Pick<Shared, 'control'>>(
  create: () => Handle,
  call: (handle: Handle) => Promise<unknown>,
) {
  return () => {
    const handle = create();
    return { control: handle.control, call: () => call(handle) };
  };
}

const section = (): void => {};
const newChannel = () => channel<number>({ capacity: 4096 });
const newSemaphore = () => semaphore(1);

const WITH_TICKETS = {
  sendAsync: method(newChannel, (numbers) => numbers.sendAsync(7)),
  sendManyAsync: method(newChannel, (numbers) => numbers.sendManyAsync([7, 8])),
  lockAsync: method(mutex, async (lock) => (await lock.lockAsync()).release()),
  'runAsync of a mutex': method(mutex, (lock) => lock.runAsync(section)),
  acquireAsync: method(newSemaphore, async (permits) => (await permits.acquireAsync()).release()),
  'runAsync of a semaphore': method(newSemaphore, (permits) => permits.runAsync(section)),
  readAsync: method(rwlock, (lock) => lock.readAsync(section)),
  writeAsync: method(rwlock, (lock) => lock.writeAsync(section)),
  readGuardAsync: method(rwlock, async (lock) => (await lock.readGuardAsync()).release()),
  writeGuardAsync: method(rwlock, async (lock) => (await lock.writeGuardAsync()).release()),
};

describe.for(Object.entries(WITH_TICKETS))('%s', ([, prepare]) => {
  test('takes a ticket only while the object is reserved', async () => {
    const { control, call } = prepare();
    await call();
    expect(control[NEXT_TICKET]).toBe(0);

    const starving = new Ticket(control, READY);
    starving.reserve();
    const deferring = call();
    expect(await Promise.race([deferring, turn('pending')])).toBe('pending');
    starving.withdraw();
    for (const event of [READY, ROOM]) signal(control, event);
    await deferring;

    const nextTicket = control[NEXT_TICKET];
    await call();
    expect(control[NEXT_TICKET]).toBe(nextTicket);
  });

  test('gives the event loop its turn', async () => {
    const { call } = prepare();
    const onTurn = vi.fn();
    setImmediate(onTurn);
    for (let calls = 0; calls < 20; calls++) {
      seconds += 0.0001;
      await call();
    }
    expect(onTurn).toHaveBeenCalled();
  });
});

test.for([
  { workMs: 0.3, isDeferred: false },
  { workMs: 0.6, isDeferred: true },
])('only work makes a turn due, not idle time: $workMs ms per request', async ({ workMs, isDeferred }) => {
  const numbers = ring();
  const lock = mutex();
  const deferred: boolean[] = [];
  for (let request = 0; request < 30; request++) {
    nodeTiming.idleTime += 2;
    seconds += (2 + workMs) / 1000;
    numbers.push(request);
    const call = request % 2 === 0 ? numbers.popAsync() : lock.lockAsync();
    deferred.push((await Promise.race([call, 'pending'])) === 'pending');
    await call;
    if (lock.isHeld) lock.unlock();
  }
  // After the close calls of an earlier test, the first few do not read the clock.
  expect(deferred.slice(10)).toEqual(new Array(20).fill(isDeferred));
});

test("a ring's calls have settled when they return", async () => {
  const numbers = ring({ type: Int32Array });
  const batch = Int32Array.of(7, 8);
  const calls = [
    numbers.pushAsync(6),
    numbers.pushManyAsync(batch),
    numbers.popAsync(),
    numbers.popManyAsync(new Int32Array(1)),
    numbers.peekAsync(),
    numbers.reserveAsync(),
  ];
  expect(await Promise.all(calls.map((call) => Promise.race([call, 'pending'])))).not.toContain('pending');
});

test.for([0, 1, 2, 3, 4])(
  'a call settles after one that has waited, %i microtasks after its attempt',
  async (delay) => {
    const numbers = ring({ capacity: 2 });
    numbers.pushMany(Int32Array.of(0, 0));
    const order: string[] = [];
    const pushLater = async (): Promise<void> => {
      for (let microtasks = 0; microtasks < delay; microtasks++) await undefined;
      await numbers.pushManyAsync(Int32Array.of(2));
      order.push('second');
    };
    let second: Promise<void> | undefined;
    const onProgress = (): void => {
      second = pushLater();
    };
    const first = numbers.pushManyAsync(Int32Array.of(1), { onProgress }).then(() => order.push('first'));
    numbers.popMany(new Int32Array(2));
    await first;
    await second;
    expect(order).toEqual(['first', 'second']);
  },
);

test('a call from onProgress queues behind the rest of the batch', async () => {
  const numbers = ring({ capacity: 2 });
  const popped: unknown[] = [];
  let nested: Promise<void> | undefined;
  const onProgress = (): void => {
    while (numbers.size > 0) popped.push(numbers.pop());
    nested ??= numbers.pushAsync(4);
  };
  await numbers.pushManyAsync(Int32Array.of(1, 2, 3), { onProgress });
  await nested;
  expect([...popped, numbers.tryPop()]).toEqual([1, 2, 3, 4]);
});

test("a call from a record's getter queues behind that record", async () => {
  const points = ring({ type: { x: 'i32' } });
  let nested: Promise<void> | undefined;
  await points.pushAsync({
    get x() {
      nested ??= points.pushAsync({ x: 2 });
      return 1;
    },
  });
  await nested;
  expect([points.tryPop(), points.tryPop()]).toEqual([{ x: 1 }, { x: 2 }]);
});

test('an abort from onProgress ends a batch that would fit', async () => {
  const chunks = channel({ capacity: 4096 });
  const controller = new AbortController();
  const options = { signal: controller.signal, onProgress: () => controller.abort('stop') };
  await expect(chunks.sendManyAsync([Uint8Array.of(1), Uint8Array.of(2)], options)).rejects.toBe('stop');
  expect(chunks.receiveMany()).toHaveLength(1);
});

test('a section starts only after its call has returned', async () => {
  const run = vi.fn();
  const calls = [mutex().runAsync(run), semaphore(1).runAsync(run), rwlock().readAsync(run), rwlock().writeAsync(run)];
  expect(run).not.toHaveBeenCalled();
  await Promise.all(calls);
  expect(run).toHaveBeenCalledTimes(calls.length);
});
