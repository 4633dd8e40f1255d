/** Every accepted item is delivered exactly once and a rejected one never, also around `close`, with every algorithm. */
import { setImmediate as turn } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { Closed, channel, type Ring, type RingOptions, ring } from '../../src/library/index.ts';
import { inWorker } from './in-worker.ts';
import { RING_ALGORITHMS } from './ring-algorithms.ts';

/** An algorithm that is passed by name is compiled; a copy of its descriptor runs in JavaScript. */
const RINGS = RING_ALGORITHMS.flatMap((spec) =>
  Object.entries({ compiled: spec.name, JavaScript: { ...spec } }).map(([form, algorithm]) => ({
    name: `${spec.name}, ${form}`,
    spec,
    create: (options?: RingOptions) => ring({ algorithm, capacity: 16, ...options }),
  })),
);

const upTo = (count: number) => Int32Array.from({ length: count }, (_, i) => i);

function errorOf(call: () => unknown): unknown {
  try {
    return void call();
  } catch (error) {
    return error;
  }
}

describe.for(RINGS)('$name', ({ create }) => {
  test('after close, every kind of push is rejected and every earlier item arrives', async () => {
    const jobs = create();
    jobs.push(0);
    jobs.pushMany(Int32Array.of(1, 2));
    await jobs.pushAsync(3);
    jobs.close();
    const errors = [
      ...[() => jobs.tryPush(9), () => jobs.push(9), () => jobs.pushMany(upTo(2))].map(errorOf),
      ...(await Promise.all(
        [jobs.pushAsync(9), jobs.pushManyAsync(upTo(2))].map((call) => call.catch((error) => error)),
      )),
    ];
    for (const error of errors) expect([error instanceof Closed, (error as Closed).pushed]).toEqual([true, 0]);
    expect([...jobs]).toEqual([0, 1, 2, 3]);
  });

  test.for(['close', 'abort'])('after %s, pushManyAsync has reported exactly the items that arrive', async (end) => {
    const jobs = create();
    const controller = new AbortController();
    const reports: number[][] = [];
    const options = { signal: controller.signal, onProgress: (...report: number[]) => void reports.push(report) };
    const failed = jobs.pushManyAsync(upTo(1000), options).catch((error) => error);
    const arrived: unknown[] = [];
    while (arrived.length < 40) arrived.push(await jobs.popAsync());
    if (end === 'abort') controller.abort();
    else jobs.close();
    const error = await failed;
    jobs.close();
    arrived.push(...jobs);
    expect(arrived).toEqual([...upTo(arrived.length)]);
    expect(reports.at(-1)).toEqual([arrived.length, 1000]);
    expect(error).toMatchObject(end === 'abort' ? { name: 'AbortError' } : { name: 'Closed', pushed: arrived.length });
  });
});

test('a close by the consumer tells a blocked producer exactly what arrives', async () => {
  const rings = RINGS.flatMap(({ name, create }) => [1, 7, 3000].map((batch) => ({ name, batch, jobs: create() })));
  const channels = [1, 2].map((producers) => ({
    name: 'channel',
    batch: 1,
    jobs: channel({ producers, capacity: 64 }),
  }));
  const queues = [...rings, ...channels];
  const accepted = inWorker(queues, (queues, { open }) =>
    queues.map(({ name, batch, jobs }) => {
      // Without its WebAssembly memory, a handle runs the algorithm in JavaScript.
      const mine = open(name.endsWith('JavaScript') ? ({ ...jobs, memory: undefined } as Ring) : jobs);
      for (let next = 0; ; next += batch) {
        try {
          if ('send' in mine) mine.send(next);
          else if (batch === 1) mine.push(next);
          else mine.pushMany(Int32Array.from({ length: batch }, (_, i) => next + i));
        } catch (error) {
          if ((error as Error).name !== 'Closed') throw error;
          return next + (error as Closed).pushed;
        }
      }
    }),
  );
  const arrived: unknown[][] = [];
  for (const { jobs } of queues) {
    const items: unknown[] = [];
    for await (const item of jobs) if (items.push(item) === 50) jobs.close();
    arrived.push(items);
  }
  for (const [at, count] of (await accepted).entries()) expect(arrived[at], queues[at].name).toEqual([...upTo(count)]);
});

test('flush() publishes items and freed slots before a thread blocks elsewhere', async () => {
  const pairs = RINGS.map(({ create }) => ({ there: create(), back: create() }));
  const step = new Int32Array(new SharedArrayBuffer(4));
  for (const { there } of pairs) while (there.tryPush(1));
  const worker = inWorker({ pairs, step }, ({ pairs, step }, { open }) => {
    for (const { there, back } of pairs.map((pair) => open(pair))) {
      there.pop();
      there.flush();
      back.push(7);
      back.flush();
    }
    Atomics.store(step, 0, 1);
    Atomics.wait(step, 0, 1);
  });
  while (Atomics.load(step, 0) === 0) await turn();
  const seen = pairs.map(({ there, back }, at) => [RINGS[at].name, there.tryPush(1), back.tryPop()]);
  Atomics.store(step, 0, 2);
  Atomics.notify(step, 0);
  await worker;
  expect(seen).toEqual(RINGS.map(({ name }) => [name, true, 7]));
});

test('late broadcast consumers get all items, and one that returns goes on where it has left', async () => {
  const rings = RINGS.filter(({ spec }) => spec.delivery === 'all').map(({ create }) => create({ consumers: 3 }));
  const consume = () => inWorker(rings, (rings, { open }) => rings.map((news) => [...open(news)]));
  for (const news of rings) {
    news.pushMany(upTo(4));
    news.close();
  }
  const first = await consume();
  for (const news of rings) {
    expect(news.pop()).toBe(0);
    news.leave();
  }
  expect([...first, ...(await consume())]).toEqual(Array(4).fill([0, 1, 2, 3]));
  for (const news of rings) expect([...news]).toEqual([1, 2, 3]);
});

test('a producer that stalls at any atomic operation while its queue is closed hides and loses nothing', async () => {
  const makers = [
    ...RINGS.filter(({ name }) => name.endsWith('JavaScript')).map(
      ({ spec, create }) =>
        () =>
          create({ producers: spec.producers === 1 ? 1 : 2 }),
    ),
    ...[1, 2].map((producers) => () => channel({ producers, capacity: 256 })),
  ];
  const MAX_OPERATIONS = 24;
  const queues = makers.flatMap((make) => Array.from({ length: MAX_OPERATIONS }, () => make()));
  /** How many pushes have stalled or ended. */
  const stalls = new Int32Array(new SharedArrayBuffer(4));
  const url = new URL('../paused-call.ts', import.meta.url).href;
  const accepted = inWorker({ queues, stalls, url, MAX_OPERATIONS }, async (shared, { open }) => {
    const { queues, stalls, url, MAX_OPERATIONS } = shared;
    const { pausedAt } = await import(url);
    return queues.map((data, at) => {
      const queue = open({ ...data, memory: undefined } as typeof data); // in JavaScript
      const items: number[] = [];
      const put = (item: number) => ('send' in queue ? queue.send(item) : queue.push(item)) && items.push(item);
      const stall = () => {
        Atomics.store(stalls, 0, at + 1);
        Atomics.notify(stalls, 0);
        while (!queue.closed) Atomics.wait(stalls, 0, at + 1, 0.1);
        Atomics.wait(stalls, 0, at + 1, 0.5); // lets a consumer that ends too early do so
      };
      put(0);
      const nth = at % MAX_OPERATIONS;
      try {
        if (!pausedAt(nth, () => put(1), stall)) stall();
        else if (nth === MAX_OPERATIONS - 1) throw new Error(`Raise MAX_OPERATIONS for ${queue.algorithm}.`);
      } catch (error) {
        if ((error as Error).name !== 'Closed') throw error;
      }
      queue.leave();
      return items;
    });
  });
  const arrived: unknown[][] = [];
  for (const [at, queue] of queues.entries()) {
    while (Atomics.load(stalls, 0) === at) await Atomics.waitAsync(stalls, 0, at).value;
    queue.close();
    arrived.push([...queue]);
  }
  const expected = await accepted;
  for (const [at, { algorithm }] of queues.entries()) expect(arrived[at], `${algorithm}, ${at}`).toEqual(expected[at]);
  expect(new Set(expected.map(String))).toEqual(new Set(['0', '0,1']));
});
