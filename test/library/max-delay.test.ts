/** `maxDelayMs`. A delay of an hour never expires here, so a test that ends has seen it cut short. */
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { OVERDUE, READY } from '../../src/library/control.ts';
import { type AwaitOptions, type Channel, channel, type Ring, ring, select } from '../../src/library/index.ts';
import { isAwaited } from '../../src/library/waiting/event.ts';
import { inWorker } from './in-worker.ts';

const HOUR_MS = 3_600_000;

type Queue = Ring | Channel<number>;

const QUEUES: Record<string, (options: object) => Queue> = {
  channel: (options) => channel<number>({ capacity: 256, ...options }),
  'channel with several ends': (options) => channel<number>({ capacity: 256, producers: 2, consumers: 2, ...options }),
  ring: (options) => ring({ capacity: 8, ...options }),
  'ring with several ends': (options) => ring({ capacity: 8, producers: 2, consumers: 2, ...options }),
  'typed ring': (options) => ring({ type: Float64Array, capacity: 8, ...options }) as unknown as Ring,
};

const tryPut = (queue: Queue, item: number) => ('tryPush' in queue ? queue.tryPush(item) : queue.trySend(item));
const tryTake = (queue: Queue) => ('tryPop' in queue ? queue.tryPop() : queue.tryReceive());
const takeAsync = (queue: Queue, options?: AwaitOptions) =>
  'popAsync' in queue ? queue.popAsync(options) : queue.receiveAsync(options);

const ASYNC_CALLS: Record<string, (queue: Queue) => Promise<unknown>> = {
  'an async call': (queue) => takeAsync(queue),
  'an iterator': async (queue) => (await queue.values().next()).value,
  batches: async (queue) => (await queue.batches(1).next()).value?.[0],
  select: async (queue) => (await select([queue, ring()]))?.value,
};

/** Makes the next wait a delay. */
function emptied<Q extends Queue>(queue: Q) {
  tryPut(queue, 0);
  expect(tryTake(queue)).toBe(0);
  return queue;
}

async function until(condition: () => boolean) {
  while (!condition()) await sleep(1);
}

/** Resolves to whether `promise` has stayed pending for longer than a wake-up takes. */
function staysPending(promise: Promise<unknown>) {
  return Promise.race([promise.then(() => false), sleep(20, true)]);
}

describe.for(Object.entries(QUEUES))('%s', ([, create]) => {
  describe.for(Object.entries(ASYNC_CALLS))('%s', ([, take]) => {
    test('gets the first item at once', async () => {
      const queue = create({ maxDelayMs: HOUR_MS });
      const taken = take(queue);
      await until(() => isAwaited(queue.control, READY));
      tryPut(queue, 1);
      expect(await taken).toBe(1);
    });

    test('is not woken by a later item, but by close', async () => {
      const queue = emptied(create({ maxDelayMs: HOUR_MS }));
      const taken = take(queue);
      await until(() => isAwaited(queue.control, OVERDUE));
      tryPut(queue, 1);
      expect(await staysPending(taken)).toBe(true);
      queue.close();
      expect(await taken).toBe(1);
    });

    test('is woken by a sender that finds the queue full', async () => {
      const queue = emptied(create({ maxDelayMs: HOUR_MS }));
      const taken = take(queue);
      await until(() => isAwaited(queue.control, OVERDUE));
      for (let item = 1; tryPut(queue, item); item++);
      expect(await taken).toBe(1);
    });

    test('gets an item when the delay has expired, and then sleeps as usual', async () => {
      const queue = emptied(create({ maxDelayMs: 2 }));
      const first = take(queue);
      await turn();
      tryPut(queue, 1);
      expect(await first).toBe(1);
      const second = take(queue);
      await sleep(10);
      await until(() => isAwaited(queue.control, READY));
      tryPut(queue, 2);
      expect(await second).toBe(2);
    });
  });

  test('a signal ends a delay, and the item stays in the queue', async () => {
    const queue = emptied(create({ maxDelayMs: HOUR_MS }));
    const controller = new AbortController();
    const taken = takeAsync(queue, { signal: controller.signal });
    await until(() => isAwaited(queue.control, OVERDUE));
    tryPut(queue, 1);
    controller.abort(new Error('enough'));
    await expect(taken).rejects.toThrow('enough');
    expect(tryTake(queue)).toBe(1);
  });

  test('a blocking call returns the item that has come during its shorter timeout', async () => {
    const queue = create({ maxDelayMs: HOUR_MS });
    tryPut(queue, 0);
    const taken = inWorker(queue, (sent, { open }) => {
      const opened = open(sent);
      const take = (timeoutMs: number) => ('pop' in opened ? opened.pop(timeoutMs) : opened.receive(timeoutMs));
      // A busy machine can make the first timeout too short for the sender.
      return [opened.maxDelayMs, take(0), take(150) ?? take(Number.POSITIVE_INFINITY)];
    });
    await until(() => isAwaited(queue.control, OVERDUE));
    tryPut(queue, 1);
    expect(await taken).toEqual([HOUR_MS, 0, 1]);
  });

  test('a stream that keeps filling the queue arrives whole and in order', async () => {
    const queue = create({ maxDelayMs: HOUR_MS });
    const sent = inWorker(queue, (data, { open }) => {
      const opened = open(data);
      for (let item = 0; item < 2000; item++) 'push' in opened ? opened.push(item) : opened.send(item);
      opened.close();
    });
    expect(await Array.fromAsync(queue)).toEqual(Array.from({ length: 2000 }, (_, item) => item));
    await sent;
  });

  test.for([-1, Number.NaN, Number.POSITIVE_INFINITY, 2 ** 31, '1', null])(
    'rejects a maxDelayMs of %s',
    (maxDelayMs) => {
      expect(() => create({ maxDelayMs })).toThrow(/Expected maxDelayMs to be a number from 0/);
    },
  );

  test('never delays without the option', async () => {
    const queue = emptied(create({}));
    const taken = takeAsync(queue);
    await until(() => isAwaited(queue.control, READY));
    expect(isAwaited(queue.control, OVERDUE)).toBe(false);
    tryPut(queue, 1);
    expect(await taken).toBe(1);
  });
});

test('after a full queue, the receiver waits as usual for a while', async () => {
  const numbers = emptied(ring({ capacity: 2, maxDelayMs: HOUR_MS }));
  const clock = vi.spyOn(process, 'uptime').mockReturnValue(process.uptime());
  onTestFinished(() => clock.mockRestore());
  const first = numbers.popAsync();
  await until(() => isAwaited(numbers.control, OVERDUE));
  for (let item = 1; numbers.tryPush(item); item++);
  expect([await first, numbers.tryPop()]).toEqual([1, 2]);

  const third = numbers.popAsync();
  await sleep(5);
  numbers.push(3);
  expect(await third).toBe(3);

  clock.mockReturnValue(process.uptime() + 0.02);
  const fourth = numbers.popAsync();
  await until(() => isAwaited(numbers.control, OVERDUE));
  numbers.close();
  expect(await fourth).toBeUndefined();
});

test('a receiver that has been away for longer than the delay gets the next item at once', async () => {
  const numbers = emptied(ring({ maxDelayMs: HOUR_MS }));
  const clock = vi.spyOn(process, 'uptime').mockReturnValue(process.uptime() + (2 * HOUR_MS) / 1000);
  const taken = numbers.popAsync();
  await turn();
  await turn();
  clock.mockRestore();
  expect([isAwaited(numbers.control, OVERDUE), isAwaited(numbers.control, READY)]).toEqual([false, true]);
  numbers.push(1);
  expect(await taken).toBe(1);
});

test('a producer that finds no slot to reserve ends the delay of peekAsync', async () => {
  const blocks = ring({ type: Uint8Array, blockLength: 1, capacity: 2, maxDelayMs: HOUR_MS });
  blocks.push(Uint8Array.of(9));
  blocks.pop();
  const peeked = blocks.peekAsync();
  await until(() => isAwaited(blocks.control, OVERDUE));
  for (let slot = blocks.tryReserve(); slot; slot = blocks.tryReserve()) {
    slot[0] = 7;
    blocks.commit();
  }
  expect((await peeked)?.[0]).toBe(7);
  blocks.release();
});

test('abort() ends the delay of a readable stream, after the accepted messages', async () => {
  const numbers = emptied(channel<number>({ maxDelayMs: HOUR_MS }));
  const seen: unknown[] = [];
  const ended = numbers.createReadStream().forEach((item) => void seen.push(item));
  await until(() => isAwaited(numbers.control, OVERDUE));
  numbers.send(1);
  numbers.abort('disk full');
  await expect(ended).rejects.toThrow('disk full');
  expect(seen).toEqual([1]);
});

test('each consumer of a broadcast ring delays, although another has items left', async () => {
  const numbers = emptied(ring({ algorithm: 'broadcast', consumers: 2, maxDelayMs: HOUR_MS }));
  const taken = numbers.popAsync();
  await until(() => isAwaited(numbers.control, OVERDUE));
  numbers.close();
  expect(await taken).toBeUndefined();
});
