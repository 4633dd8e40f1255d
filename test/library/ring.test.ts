import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { Closed, open, type Ring, ring } from '../../src/library/index.ts';
import spscLamport from '../../src/ringbuf/spsc-lamport.ts';
import { TIMEOUT_MS } from '../timeout.ts';
import { inWorker } from './in-worker.ts';
import { RING_ALGORITHMS as rings } from './ring-algorithms.ts';

test('every algorithm hands all items over, through threads that sleep, to as many consumers as it is for', async () => {
  const items = 500;
  const shared = rings.map(({ name, producers, consumers, delivery }) => {
    const sizes = { producers: producers === 1 ? 1 : 2, consumers: consumers === 1 ? 1 : 2 };
    return {
      jobs: ring({ algorithm: name, capacity: 16, ...sizes }),
      copies: delivery === 'all' ? sizes.consumers : 1,
    };
  });
  const finished = new Int32Array(new SharedArrayBuffer(4 * rings.length));
  const producers = [0, 1].map((nth) =>
    inWorker({ shared, items, nth, finished }, ({ shared, items, nth, finished }, { open }) => {
      for (const [at, { jobs }] of shared.entries()) {
        if (nth >= jobs.producers) continue;
        for (let i = 1; i <= items; i++) open(jobs).push(i);
        if (Atomics.add(finished, at, 1) === jobs.producers - 1) open(jobs).close();
      }
    }),
  );
  const consumers = [0, 1].map((nth) =>
    inWorker({ shared, nth }, ({ shared, nth }, { open }) =>
      shared.map(({ jobs }) => {
        let sum = 0;
        if (nth < jobs.consumers) for (const item of open(jobs)) sum += item;
        return sum;
      }),
    ),
  );
  await Promise.all(producers);
  const sums = await Promise.all(consumers);
  expect(shared.map(({ jobs }, i) => [jobs.algorithm, sums[0][i] + sums[1][i]])).toEqual(
    shared.map(({ jobs, copies }) => [jobs.algorithm, (jobs.producers * copies * items * (items + 1)) / 2]),
  );
});

test('for await takes what a worker pushes, one by one and in batches, and ends after close', async () => {
  const jobs = ring({ capacity: 64 });
  const producer = inWorker(jobs, (data, { open }) => {
    const mine = open(data);
    for (let i = 0; i < 5000; i++) mine.push(i);
    mine.pushMany(Int32Array.from({ length: 5000 }, (_, i) => 5000 + i));
    mine.close();
  });
  let next = 0;
  for await (const item of jobs) expect(item).toBe(next++);
  expect(next).toBe(10_000);
  await producer;
});

test.for([
  [512, 1024],
  [2048, 4096],
])('a batch of %i items arrives whole', async ([length, capacity]) => {
  const frames = ring({ capacity });
  const producer = inWorker({ frames, length }, ({ frames, length }, { open }) => {
    const mine = open(frames);
    for (let i = 0; i < 2000; i++) mine.pushMany(new Int32Array(length).fill(i));
  });
  const frame = new Int32Array(length);
  for (let i = 0; i < 2000; i++) {
    expect(await frames.popManyAsync(frame)).toBe(length);
    if (frame[0] !== i || frame[length - 1] !== i) expect(frame).toEqual(new Int32Array(length).fill(i));
  }
  await producer;
});

test('async calls of one thread go in their order; one that is aborted takes no item and no place', async () => {
  const jobs = ring({ capacity: 2 });
  const abort = new AbortController();
  const pops = [0, 1, 2, 3].map((nth) => jobs.popAsync(nth === 0 || nth === 2 ? { signal: abort.signal } : {}));
  abort.abort(new Error('mine'));
  await Promise.all([pops[0], pops[2]].map((pop) => expect(pop).rejects.toThrow('mine')));
  const pushes = [1, 2, 3, 4, 5].map((item) => jobs.pushAsync(item));
  expect(await Promise.all([pops[1], pops[3]])).toEqual([1, 2]);
  expect([await jobs.popAsync(), await jobs.popAsync(), await jobs.popAsync()]).toEqual([3, 4, 5]);
  await Promise.all(pushes);
});

test('a thread stays while it awaits an item, and ends when it awaits nothing', async () => {
  const jobs = ring();
  const consumer = inWorker(jobs, async (data, { open }) => open(data).popAsync());
  await sleep(50);
  jobs.push(7);
  expect(await consumer).toBe(7);
});

test('items that an algorithm withholds are shown when their thread waits, goes on, closes, leaves or exits', async () => {
  const withholding = () => ring({ algorithm: 'spsc-batched' });
  const answers = ring();
  const shared = { waits: withholding(), closes: withholding(), leaves: withholding(), exits: withholding(), answers };
  const producer = inWorker(shared, (data, { open }) => {
    const { waits, closes, leaves, exits, answers } = open(data);
    const three = Int32Array.of(1, 2, 3);
    for (const jobs of [waits, closes, leaves, exits]) for (const item of three) jobs.push(item);
    answers.pop();
    for (const jobs of [closes, leaves, exits]) for (const item of three) jobs.push(item);
    closes.close();
    leaves.push(4);
    leaves.leave();
    exits.push(4);
    process.exit();
  });
  for (const item of [1, 2, 3]) expect(shared.waits.pop(TIMEOUT_MS)).toBe(item);
  answers.push(1);
  await producer;
  expect([...shared.closes]).toEqual([1, 2, 3, 1, 2, 3]);
  const six = new Int32Array(8);
  expect([shared.leaves.popMany(six), six[6]]).toEqual([7, 4]);
  expect([shared.exits.popMany(six), six[6]]).toEqual([7, 4]);
  const here = withholding();
  for (let item = 0; item < 3; item++) here.push(item);
  await null;
  expect(here.size).toBe(3);
});

test.for(['spsc-batched', 'spsc-adaptive'])(
  'slots that %s withholds are free for the producer when the consumer waits for something else',
  async (algorithm) => {
    const shared = { jobs: ring({ algorithm, capacity: 16 }), answers: ring() };
    const producer = inWorker(shared, (data, { open }) => {
      const { jobs, answers } = open(data);
      for (let i = 0; i < 17; i++) jobs.push(i);
      answers.push(1);
    });
    while (shared.jobs.size < 16) await sleep(1);
    expect([shared.jobs.pop(), shared.answers.pop(TIMEOUT_MS)]).toEqual([0, 1]);
    await producer;
  },
);

test('after close, items that are left can be popped, pushes fail, and threads that wait go on', async () => {
  const [full, empty] = [ring({ capacity: 2 }), ring()];
  const waiting = [
    inWorker(full, (data, { open }) => open(data).pushMany(Int32Array.of(1, 2, 3))),
    inWorker(empty, (data, { open }) => open(data).pop() ?? 'nothing'),
  ];
  while (full.size < 2) await sleep(1);
  await sleep(20);
  full.close();
  empty.close();
  await expect(waiting[0]).rejects.toThrow('closed');
  expect(await waiting[1]).toBe('nothing');
  expect([...full]).toEqual([1, 2]);
  expect(() => empty.push(1)).toThrow(Closed);
  await expect(empty.pushAsync(1)).rejects.toThrow(Closed);
  expect([empty.pop(), await empty.popAsync(), empty.popMany(new Int32Array(4))]).toEqual([undefined, undefined, 0]);
});

test('a push after another thread has closed the ring adds nothing', () => {
  const jobs = ring();
  jobs.push(1);
  open(strange(jobs)).close();
  expect(() => jobs.push(2)).toThrow(Closed);
  expect(() => jobs.push(3)).toThrow(Closed);
  expect(() => jobs.pushMany(Int32Array.of(4))).toThrow(Closed);
  expect([...jobs]).toEqual([1]);
});

test('timeouts', () => {
  const jobs = ring({ capacity: 2 });
  expect([jobs.pop(0), jobs.pop(1), jobs.popMany(new Int32Array(2), 1)]).toEqual([undefined, undefined, 0]);
  expect([jobs.pushMany(Int32Array.of(1, 2, 3), 1), jobs.push(3, 0), jobs.tryPush(3)]).toEqual([2, false, false]);
  for (const wrong of [-1, Number.NaN]) expect(() => jobs.push(3, wrong)).toThrow('timeout in milliseconds');
});

test('misuse is an error', async () => {
  const jobs = ring();
  jobs.push(1);
  jobs.pop();
  await expect(inWorker(jobs, (data, { open }) => open(data).push(1))).rejects.toThrow('Only 1 may push');
  await expect(inWorker(jobs, (data, { open }) => open(data).pop())).rejects.toThrow('ring({ consumers: 2 })');
  jobs.leave();
  expect(await inWorker(jobs, (data, { open }) => open(data).push(1))).toBe(true);
  expect(jobs.pop()).toBe(1);

  for (const wrong of [1.5, Number.NaN, 2 ** 31, '1', undefined, null])
    expect(() => jobs.tryPush(wrong as number)).toThrow('32-bit integer');
  expect(() => jobs.tryPush('5' as unknown as number)).toThrow("found '5'");
  for (const wrong of [0, Number.NaN, -4, 1.5, 2 ** 40, '8'])
    expect(() => ring({ capacity: wrong as number })).toThrow('capacity');
  for (const wrong of [[1, 2], 64, undefined]) {
    expect(() => jobs.pushMany(wrong as unknown as Int32Array)).toThrow('Int32Array.from');
    expect(() => jobs.popMany(wrong as unknown as Int32Array)).toThrow('Int32Array(64)');
  }
  expect(jobs.pushMany(new Int32Array(0))).toBe(0);
  expect(() => jobs.popMany(new Int32Array(0))).toThrow('room for an item');
  expect(() => ring({ producers: 0 })).toThrow('producers');
  expect(() => ring({ algorithm: 'spsc-cached', producers: 2 })).toThrow('Omit the algorithm');
  expect(() => ring({ algorithm: 'fastest' })).toThrow("'fastest'");
  expect(() => ring({ algorithm: {} as never })).toThrow('not an algorithm for a ring');
  expect(() => ring(64 as unknown as object)).toThrow('{ capacity: 64 }');
  expect(() => open(strange(jobs), spscLamport)).toThrow('spsc-cached');
  expect(() => open(JSON.parse(JSON.stringify(jobs)))).toThrow('JSON');
  expect(() => structuredClone(jobs).push(1)).toThrow(TypeError);
});

/** Data that this thread does not know: opened, it is a second handle, as another thread's would be. */
function strange(jobs: Ring): Ring {
  return { ...structuredClone(jobs), id: -Math.random() } as Ring;
}

test('several loops over batches share the items, and end after close', async () => {
  const jobs = ring({ capacity: 8 });
  const items: number[] = [];
  const loops = [1, 3].map(async (most) => {
    for await (const batch of jobs.batches(most)) items.push(...batch);
  });
  const pushed = Array.from({ length: 100 }, (_, i) => i);
  await jobs.pushManyAsync(Int32Array.from(pushed));
  jobs.close();
  await Promise.all(loops);
  expect(items).toEqual(pushed);
  expect(await jobs.batches().next()).toEqual({ done: true, value: undefined });
  for (const wrong of [0, -1, 1.5, 'x'])
    await expect(jobs.batches(wrong as number).next()).rejects.toThrow('batch size to be a whole number from 1');
});

test('batches are awaited, also by an event loop that goes on while there is always more', async () => {
  const jobs = ring({ capacity: 64 });
  const pushed = inWorker(jobs, async (data, { open }) => {
    const mine = open(data);
    for (let first = 0; first < 10_000; first += 100)
      await mine.pushManyAsync(Int32Array.from({ length: 100 }, (_, i) => first + i));
    mine.close();
  });
  const items: number[] = [];
  for await (const batch of jobs.batches(16)) {
    expect(batch.length).toBeLessThanOrEqual(16);
    items.push(...batch);
    if (items.length > 5000) break; // loses nothing
  }
  for await (const batch of jobs.batches()) items.push(...batch);
  await pushed;
  expect(items).toEqual(Array.from({ length: 10_000 }, (_, i) => i));

  let fired = false;
  setTimeout(() => {
    fired = true;
  }, 2);
  const own = ring();
  while (!fired) {
    own.push(1);
    await own.popAsync();
  }
});

test('an algorithm for records of any length is rejected with its name and the remedy', () => {
  expect(() => ring({ algorithm: 'spsc-bytes' as never })).toThrow(/^'spsc-bytes' carries records.*Use channel\(\)/);
});
