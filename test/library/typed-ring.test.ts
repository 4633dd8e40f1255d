import { setImmediate as turn } from 'node:timers/promises';
import { runInNewContext } from 'node:vm';
import { describe, expect, expectTypeOf, test } from 'vitest';
import { Closed, open, ring, type TypedRing } from '../../src/library/index.ts';
import { HEAD, TAIL } from '../../src/library/rings/slot-kernel.ts';
import { inWorker } from './in-worker.ts';

const POINT = { id: 'u32', x: 'f64' } as const;
const point = (id: number) => ({ id, x: id / 3 });
const upTo = (length: number, first = 0) => Array.from({ length }, (_, i) => first + i);

const ARRAYS = [
  [Int8Array, -128, 128],
  [Uint8Array, 255, -1],
  [Uint8ClampedArray, 255, 256],
  [Int16Array, -32768, 32768],
  [Uint16Array, 65535, 0.5],
  [Int32Array, -(2 ** 31), 2 ** 31],
  [Uint32Array, 2 ** 32 - 1, Number.NaN],
  ...(globalThis.Float16Array ? [[Float16Array, 65504, 65520] as const] : []), // from Node.js 24
  [Float32Array, Number.NaN, 1e39],
  [Float64Array, -0, 1n],
  [BigInt64Array, -(2n ** 63n), 2n ** 63n],
  [BigUint64Array, 2n ** 64n - 1n, -1n],
].map(([type, good, bad]) => ({ type: type as Float64ArrayConstructor, good: good as number, bad: bad as number }));

test.for(ARRAYS)('$type.name as elements and as blocks', ({ type, good, bad }) => {
  const elements = ring({ type, capacity: 2 });
  for (const wrong of [bad, '1', undefined]) expect(() => elements.push(wrong as never)).toThrow(/^Expected an item/);
  elements.push(good);
  elements.pushMany(type.of(good));
  expect(() => elements.tryPush(bad)).toThrow(/^Expected an item/);
  expect([elements.tryPush(good), elements.pop(), elements.peek()]).toEqual([false, good, type.of(good)]);

  const blocks = ring({ type, blockLength: 3 });
  blocks.push(type.of(good, good, good));
  expect(blocks.pop()).toEqual(type.of(good, good, good));
});

test('types are inferred', () => {
  expectTypeOf(ring({ type: Float32Array })).toEqualTypeOf<TypedRing<number, Float32Array>>();
  expectTypeOf(ring({ type: BigInt64Array }).tryPop()).toEqualTypeOf<bigint | undefined>();
  expectTypeOf(ring({ type: Uint8Array, blockLength: 4 })).toEqualTypeOf<TypedRing<Uint8Array>>();
  const records: TypedRing<{ n: bigint; on: boolean }> = ring({ type: { n: 'i64', on: 'boolean' } });
  expect(records.pushMany(Object.freeze([{ n: 1n, on: true }]))).toBe(1);
  // @ts-expect-error: a missing field
  expect(() => records.push({ n: 1n })).toThrow("Expected field 'on' to be true or false, found undefined.");
  // @ts-expect-error: only channels have strings
  expect(() => ring({ type: { name: 'string' } })).toThrow('Use channel()');
});

test.for([
  [{ type: Array }, 'Expected type to be a built-in typed array'],
  [{ type: Buffer }, 'found Buffer'],
  [{ type: 'f32' }, "found 'f32'"],
  [{ type: new Float32Array(1) }, 'found a Float32Array'],
  [{ type: null }, 'found null'],
  [{ blockLength: 4 }, 'A block is a typed array'],
  [{ type: POINT, blockLength: 4 }, 'A block is a typed array'],
  [{ type: Uint8Array, blockLength: 0 }, 'Expected blockLength'],
  [
    { type: Uint8Array, blockLength: 2 ** 20, capacity: 1025 },
    'Expected capacity to be a whole number from 1 to 1024,',
  ],
  [{ type: Uint8Array, producers: 0 }, 'Expected producers'],
  [{ type: Uint8Array, consumers: 1.5 }, 'Expected consumers'],
  [{ type: Uint8Array, algorithm: 'broadcast' }, 'Omit either the algorithm or the type'],
] as const)('rejects the options %o', ([options, message]) => {
  expect(() => ring(options as never)).toThrow(message);
});

test('the default capacity takes at most 1 MiB, or two slots', () => {
  const capacities = [1, 3000, 2 ** 16, 2 ** 21].map((blockLength) => ring({ type: Uint8Array, blockLength }).capacity);
  expect(capacities).toEqual([1024, 256, 16, 2]);
});

describe.for([1, 2])('with %i threads at each end', (threads) => {
  const ends = { producers: threads, consumers: threads };

  test.for([
    [Uint8Array, undefined, 4096],
    [Float32Array, undefined, 4096],
    [Float64Array, undefined, 256],
    [Float32Array, 3, 8],
    [Uint16Array, 700, 8],
  ] as const)('batches of %o keep their order where buffer and index wrap', ([type, blockLength, capacity]) => {
    const items = ring({ type, blockLength, capacity, ...ends } as never) as unknown as TypedRing<Uint8Array>;
    items.words[HEAD] = items.words[TAIL] = 2 ** 31 - 2 * capacity - 1;
    const length = blockLength ?? 1;
    for (let round = 0; round < 24; round++) {
      const count = 1 + ((round * 1237) % capacity);
      const sent = (type as Uint8ArrayConstructor).from(upTo(count * length + 1, round)).subarray(1);
      const into = new type((count + 1) * length) as Uint8Array;
      expect([items.pushMany(sent), items.size, items.popMany(into)]).toEqual([count, count, count]);
      expect(into.join()).toBe([...sent, ...Array(length).fill(0)].join());
    }
    expect(items.words[HEAD]).toBeLessThan(0);
  });

  test('a wrong block or batch changes nothing', () => {
    const blocks = ring({ type: Float32Array, blockLength: 2, ...ends });
    blocks.push(runInNewContext('Float32Array.of(1, 2)'));
    expect(() => blocks.push(new Float32Array(3))).toThrow('Expected a Float32Array of 2 elements, found 3 elements.');
    expect(() => blocks.push(new Float64Array(2) as never)).toThrow('found a Float64Array.');
    expect(() => blocks.push([1, 2] as never)).toThrow(TypeError);
    expect(() => blocks.pushMany(new Float32Array(3))).toThrow('a multiple of 2 elements');
    for (const length of [0, 1]) expect(() => blocks.popMany(new Float32Array(length))).toThrow(RangeError);
    expect([blocks.pushMany(new Float32Array(0)), blocks.tryPush(Float32Array.of(3, 4))]).toEqual([0, true]);
    blocks.close();
    expect([...blocks]).toEqual([Float32Array.of(1, 2), Float32Array.of(3, 4)]);
  });

  test('a throw in the middle of a write or a read loses nothing', async () => {
    const points = ring({ type: POINT, capacity: 2, ...ends });
    const throwing = (error: unknown) => ({
      id: 9,
      get x(): number {
        throw error;
      },
    });
    const reentrant = {
      id: 9,
      get x() {
        return Number(points.push(point(9)));
      },
    };
    expect(() => points.push(throwing(new Error('mine')))).toThrow('mine');
    expect(() => points.push(reentrant)).toThrow('not committed');
    expect(() => points.push({ ...point(9), y: 1 } as never)).toThrow("The field 'y' is not declared");
    await expect(points.pushManyAsync([point(9), throwing('text')])).rejects.toBe('text');
    const pushing = points.pushManyAsync([point(1), point(2), point(-1)]).catch((error) => error);
    expect(await points.popAsync()).toEqual(point(1));
    expect(await pushing).toMatchObject({ name: 'RangeError', pushed: 2 });
    expect(() => points.popMany(Object.freeze([point(0)]) as never)).toThrow(TypeError);
    points.close();
    expect(await Array.fromAsync(points.batches())).toEqual([[point(2)]]);
  });
});

test('a batch that is transferred while it waits still arrives', async () => {
  const bytes = ring({ type: Uint8Array, capacity: 2 });
  const batch = Uint8Array.of(1, 2, 3);
  const pushing = bytes.pushManyAsync(batch).catch(String);
  await bytes.popAsync();
  structuredClone(batch.buffer, { transfer: [batch.buffer] });
  expect([await pushing, bytes.pop(), bytes.pop()]).toEqual([undefined, 2, 3]);
});

test('a misspelled field of a reserved record is an error outside strict mode too', () => {
  const slot = ring({ type: { price: 'f64' } }).reserve();
  expect(() => new Function('slot', 'slot.prize = 1')(slot)).toThrow("'prize' is not declared");
});

describe('in place', () => {
  test('a forgotten commit is an error that keeps the slot', () => {
    const points = ring({ type: POINT });
    expect(() => points.commit()).toThrow('commit() has no slot');
    Object.assign(points.reserve(), point(1));
    for (const call of [
      () => points.reserve(),
      () => points.push(point(2)),
      () => points.pushMany([point(2)]),
      () => points.close(),
      () => points.leave(),
    ])
      expect(call).toThrow('not committed it');
    expect(() => points.commit(2)).toThrow(RangeError);
    expect(points.tryPop()).toBeUndefined();
    points.commit();
    for (const count of [undefined, 0]) expect(() => points.commit(count)).toThrow('commit() has no slot');
    points.close();
    expect([...points]).toEqual([point(1)]);
  });

  test('a forgotten release is an error that keeps the item', () => {
    const points = ring({ type: POINT });
    points.pushMany([point(1), point(2)]);
    expect(() => points.release()).toThrow('release() has no slot');
    const first = points.peek();
    for (const call of [() => points.peek(), () => points.pop(), () => points.leave()])
      expect(call).toThrow('not released it');
    expect({ ...first }).toEqual(point(1));
    points.release(0);
    expect(() => first!.id).toThrow('used after commit() or release()');
    expect([points.pop(), points.pop()]).toEqual([point(1), point(2)]);
  });

  test('a reserved record starts as zeros, checks its fields, and ends with its commit', () => {
    const points = ring({ type: POINT, capacity: 2 });
    points.pushMany([point(1), point(2)]);
    points.popMany(new Array(2));
    const slot = points.reserve();
    slot.id = 3;
    expect(() => Object.assign(slot, { id: -1 })).toThrow(RangeError);
    expect(() => Object.assign(slot, { y: 1 })).toThrow(TypeError);
    points.commit();
    expect(() => Object.assign(slot, { id: 4 })).toThrow('used after commit()');
    expect(points.pop()).toEqual({ id: 3, x: 0 });
  });

  test('a run of elements ends with the buffer, and can be used in part', () => {
    const samples = ring({ type: Float32Array, capacity: 4 });
    samples.reserve().set([1, 2, 3]);
    expect(() => samples.commit()).toThrow('Expected the count to be a whole number from 0 to 4, found undefined');
    samples.commit(3);
    expect(samples.peek()).toEqual(Float32Array.of(1, 2, 3));
    samples.release(2);
    expect(samples.reserve()).toHaveLength(1);
    samples.commit(0);
    samples.pushMany(Float32Array.of(4, 5));
    expect(samples.peek()).toEqual(Float32Array.of(3, 4));
    samples.release();
    expect(samples.pop()).toBe(5);
  });

  test('a closed ring rejects every write, and delivers what it has accepted', async () => {
    const blocks = ring({ type: Uint8Array, blockLength: 1 });
    blocks.push(Uint8Array.of(1));
    blocks.reserve()[0] = 2;
    await inWorker(blocks, (sent, { open }) => open(sent).close());
    const one = Uint8Array.of(3);
    for (const call of [
      () => blocks.commit(),
      () => blocks.reserve(),
      () => blocks.push(one),
      () => blocks.pushMany(one),
    ])
      expect(call).toThrow(Closed);
    expect([blocks.pop(), blocks.peek(), await blocks.peekAsync()]).toEqual([Uint8Array.of(1), undefined, undefined]);
  });

  test('needs one thread at that end only', () => {
    const [gathered, spread] = [ring({ type: POINT, producers: 2 }), ring({ type: POINT, consumers: 2 })];
    expect(() => gathered.reserve()).toThrow('reserve() needs a ring with one producer');
    expect(() => spread.peek()).toThrow('peek() needs a ring with one consumer');
    expect([gathered.tryPeek(), { ...spread.reserve() }]).toEqual([undefined, point(0)]);
  });

  test('a worker that ends with a reserved slot throws, and frees its place', async () => {
    const points = ring({ type: POINT });
    await expect(inWorker(points, (sent, { open }) => void open(sent).reserve())).rejects.toThrow(
      'slot of a ring reserved',
    );
    points.push(point(1));
    expect([points.pop(), points.size]).toEqual([point(1), 0]);
  });
});

test('two producers and two consumers deliver each record once, whole and in order', async () => {
  const points = ring({ type: POINT, capacity: 64, producers: 2, consumers: 2 });
  expect(open(structuredClone(points))).toBe(points);
  const consumers = upTo(2).map(() => inWorker(points, (sent, { open }) => [...open(sent)]));
  const producers = [0, 5000].map((first) =>
    inWorker({ points, first }, ({ points, first }, { open }) => {
      for (let id = first; id < first + 5000; id += 4) {
        const [one, ...others] = [id, id + 1, id + 2, id + 3].map((each) => ({ id: each, x: each / 3 }));
        open(points).push(one);
        open(points).pushMany(others);
      }
    }),
  );
  await Promise.all(producers);
  points.close();
  const received = await Promise.all(consumers);
  const byId = (all: { id: number }[]) => all.toSorted((a, b) => a.id - b.id);
  expect(byId(received.flat())).toEqual(upTo(10_000).map(point));
  for (const all of received)
    for (const own of Object.values(Object.groupBy(all, ({ id }) => Math.floor(id / 5000))))
      expect(own).toEqual(byId(own!));
});

test.for([false, true])(
  'async calls of one end take turns with its slot; awaiting while it is held: %s',
  async (awaits) => {
    const events = ring({ type: { id: 'u32' }, capacity: 2 });
    async function write(id: number) {
      const slot = await events.reserveAsync();
      if (awaits) await turn();
      slot.id = id;
      events.commit();
    }
    async function read() {
      const slot = (await events.peekAsync())!;
      if (awaits) await turn();
      const { id } = slot;
      events.release();
      return id;
    }
    const writes = Promise.all([write(1), write(2), events.pushAsync({ id: 3 }), write(4), write(5)]);
    const next = () => events.values().next();
    const reads = [read(), read(), events.popAsync(), read(), next().then(({ value }) => value)];
    expect(await Promise.all(reads)).toEqual([1, 2, { id: 3 }, 4, { id: 5 }]);
    await writes;
  },
);
