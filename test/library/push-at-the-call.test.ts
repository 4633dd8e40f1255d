/** An async push that has room writes at the call, and an item or batch that must wait keeps its value. */
import { once } from 'node:events';
import { setImmediate as turn } from 'node:timers/promises';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { type AwaitOptions, type Channel, Closed, channel, ring, type TypedRing } from '../../src/library/index.ts';
import { isTurnDue, takeTurn } from '../../src/library/waiting/turns.ts';
import { inWorker, start } from './in-worker.ts';
import { RING_ALGORITHMS } from './ring-algorithms.ts';

let seconds: number;

function makeTurnDue(): void {
  do seconds += 0.001;
  while (!isTurnDue());
}

beforeEach(async () => {
  seconds = process.uptime();
  vi.spyOn(process, 'uptime').mockImplementation(() => seconds);
  await takeTurn();
});
afterEach(async () => {
  vi.restoreAllMocks();
  await takeTurn();
});

/** How a number becomes an item, and numbers a batch. An item that is an object is reused, and has its number at index 0. */
interface Format {
  item(number: number): unknown;
  batch(numbers: number[]): unknown;
}

function reusing(item: object, batch: Format['batch']): Format {
  return { item: (number) => Object.assign(item, { 0: number }), batch };
}

const INTEGERS: Format = { item: (number) => number, batch: (numbers) => Int32Array.from(numbers) };
const RECORDS = reusing({}, (numbers) => numbers.map((number) => ({ 0: number })));
const BLOCKS = reusing(Buffer.alloc(1), (numbers) => Buffer.from(numbers));
const BUFFERS = reusing(Buffer.alloc(1), (numbers) => numbers.map((number) => Buffer.of(number)));
const SHARED_FLOATS = reusing(new Float64Array(new SharedArrayBuffer(16), 8), BUFFERS.batch);

type Kind = [name: string, create: () => object, format: Format];

const capacity = 16;
const KINDS: Kind[] = [
  ...RING_ALGORITHMS.map(({ name }): Kind => [name, () => ring({ capacity, algorithm: name }), INTEGERS]),
  ...[1, 2].flatMap((producers): Kind[] => [
    [`ring of elements for ${producers}`, () => ring({ capacity, producers, type: Int32Array }), INTEGERS],
    [`ring of blocks for ${producers}`, () => ring({ capacity, producers, type: Uint8Array, blockLength: 1 }), BLOCKS],
    [`ring of records for ${producers}`, () => ring({ capacity, producers, type: { 0: 'u8' } }), RECORDS],
    [`channel of JSON for ${producers}`, () => channel({ capacity: 512, producers }), RECORDS],
    [`channel of records for ${producers}`, () => channel({ capacity: 512, producers, type: { 0: 'u8' } }), RECORDS],
    [`channel of Buffers for ${producers}`, () => channel({ capacity: 512, producers }), BUFFERS],
    [`channel of shared floats for ${producers}`, () => channel({ capacity: 512, producers }), SHARED_FLOATS],
  ]),
];

const upTo = (count: number): number[] => Array.from({ length: count }, (_, number) => number);
const numberIn = (item: unknown): number => (typeof item === 'number' ? item : (item as number[])[0]);

describe.for(KINDS)('%s', ([, create, { item, batch }]) => {
  let queue: TypedRing<unknown> | Channel;
  beforeEach(() => {
    queue = create() as typeof queue;
    makeTurnDue();
  });

  const tryPush = (number: number): boolean =>
    'push' in queue ? queue.tryPush(item(number)) : queue.trySend(item(number));
  const push = (number: number, options?: AwaitOptions): Promise<void> =>
    'push' in queue ? queue.pushAsync(item(number), options) : queue.sendAsync(item(number), options);
  const pushMany = (numbers: number[]): Promise<void> =>
    'push' in queue ? queue.pushManyAsync(batch(numbers) as never) : queue.sendManyAsync(batch(numbers) as never);

  test('neither a synchronous push, an abort nor close() overtakes calls that have room', async () => {
    const controller = new AbortController();
    const calls = [push(0), pushMany([1, 2, 3]), push(4, { signal: controller.signal })];
    tryPush(5);
    controller.abort();
    queue.close();
    await Promise.all(calls);
    expect(Array.from(queue, numberIn)).toEqual(upTo(6));
  });

  test('a batch that fits is written at the call, wherever it begins in the buffer', async () => {
    for (let round = 0; round < 8; round++) {
      makeTurnDue();
      const call = pushMany(upTo(13));
      tryPush(13);
      const items = upTo(14).map(() => ('pop' in queue ? queue.pop(0) : queue.receive(0)));
      expect(items.map(numberIn)).toEqual(upTo(14));
      await call;
    }
  });

  test("calls settle in their order, after the event loop's turn", async () => {
    const order: unknown[] = [];
    setImmediate(() => order.push('turn'));
    const calls = [push(0), pushMany([1]), push(2)];
    queue.close();
    calls.push(push(3));
    await Promise.allSettled(calls.map((call, index) => call.finally(() => order.push(index))));
    expect(order).toEqual(['turn', 0, 1, 2, 3]);
  });

  test('items that must wait keep the values that they had at the call', async () => {
    const pushing = Promise.all(upTo(50).map((number) => push(number))).then(() => queue.close());
    expect(await Array.fromAsync(queue, numberIn)).toEqual(upTo(50));
    await pushing;
  });

  test('batches that must wait keep the values that they had at the call', async () => {
    const calls = [upTo(50), upTo(50)].map((numbers) => {
      const items = batch(numbers) as unknown[];
      const call = 'push' in queue ? queue.pushManyAsync(items as never) : queue.sendManyAsync(items);
      if (Array.isArray(items)) for (const each of items) Object.assign(each as object, { 0: 99 });
      items.fill(99);
      return call;
    });
    const pushing = Promise.all(calls).then(() => queue.close());
    expect(await Array.fromAsync(queue, numberIn)).toEqual([...upTo(50), ...upTo(50)]);
    await pushing;
  });

  test('close() rejects exactly the calls that have no room', async () => {
    let room = 0;
    while (tryPush(room)) room++;
    queue = create() as typeof queue;
    const calls = upTo(room + 2).map((number) => push(number).catch((error) => error));
    queue.close();
    expect(await Promise.all(calls)).toEqual([...new Array(room), expect.any(Closed), expect.any(Closed)]);
    expect(Array.from(queue, numberIn)).toEqual(upTo(room));
  });
});

test('a waiting record that was invalid at the call is rejected alone', async () => {
  const points = ring({ type: { x: 'u8' }, capacity: 2 });
  const point = { x: 0 };
  const calls = [1, 2, 3, 256, 4].map((x) => points.pushAsync(Object.assign(point, { x })).catch((error) => error));
  for (const x of [1, 2, 3, 4]) expect(await points.popAsync()).toEqual({ x });
  expect(await Promise.all(calls)).toEqual([undefined, undefined, undefined, expect.any(RangeError), undefined]);
  expect(points.size).toBe(0);
});

test('a record keeps its value behind a reserved slot', async () => {
  const points = ring({ type: { x: 'u8' } });
  (await points.reserveAsync()).x = 1;
  const point = { x: 2 };
  const call = points.pushAsync(point);
  point.x = 3;
  points.commit();
  await call;
  expect([points.tryPop(), points.tryPop()]).toEqual([{ x: 1 }, { x: 2 }]);
});

test('a batch that is longer than its channel yields, although the receiver keeps up', async () => {
  const chunks = channel({ capacity: 512 });
  let received = 0;
  const onProgress = (): void => {
    received += chunks.receiveMany().length;
    makeTurnDue();
  };
  const call = chunks.sendManyAsync(new Array(40).fill(new Uint8Array(32)), { onProgress });
  await turn();
  expect(received).toBeLessThan(20);
  await call;
  expect(received).toBe(40);
});

test.for(['pushAsync', 'pushManyAsync'])('%s writes at the call while another producer copies', async (method) => {
  const points = ring({ type: { x: 'u8' }, producers: 2 });
  const step = new Int32Array(new SharedArrayBuffer(4));
  const worker = start({ points, step }, ({ points, step }, { open }) =>
    open(points).push({
      get x() {
        Atomics.store(step, 0, 1);
        Atomics.wait(step, 0, 1);
        Atomics.wait(step, 0, 2, 5);
        return 1;
      },
    }),
  );
  const exited = once(worker, 'exit');
  while (Atomics.load(step, 0) === 0) await turn();
  Atomics.store(step, 0, 2);
  Atomics.notify(step, 0);
  // The clock stands still, so the wait for the worker cannot time out.
  const call = method === 'pushAsync' ? points.pushAsync({ x: 2 }) : points.pushManyAsync([{ x: 2 }]);
  points.close();
  await Promise.all([call, exited]);
  expect([...points]).toEqual([{ x: 1 }, { x: 2 }]);
});

test("calls just before a worker's process.exit() are delivered", async () => {
  const queues = { numbers: ring({ algorithm: 'spsc-batched' }), lines: channel() };
  await inWorker(queues, (queues, { open }) => {
    const { numbers, lines } = open(queues);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 2);
    void lines.sendAsync('a');
    void lines.sendManyAsync(['b']);
    void numbers.pushAsync(1);
    void numbers.pushManyAsync(Int32Array.of(2));
    process.exit();
  });
  queues.numbers.close();
  queues.lines.close();
  expect([...queues.lines, ...queues.numbers]).toEqual(['a', 'b', 1, 2]);
});
