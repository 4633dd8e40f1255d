/** Views of buffers of 4 GiB or more, which V8's structured clone corrupts. The tests touch only a few pages. */
import { afterAll, describe, expect, test } from 'vitest';
import { channel, pool, ring, team, transfer } from '../../src/library/index.ts';

const GIB_4 = 2 ** 32;
const SIZE = GIB_4 + 4096;

const FUNCTIONS = new URL(`data:text/javascript,
  export default (value) => (typeof value === 'number' ? 2 * value : 'called');
  export const extent = (view) => [view.byteOffset, view.byteLength];
  export const tail = (buffer) => buffer && new Uint8Array(buffer, ${GIB_4}, 8);
  export const fail = (buffer) => { throw Object.assign(new Error('failed'), { view: tail(buffer), size: 8 }) };
  export const extentOfData = (from, to, { view }) => extent(view);
  export const nestedTailOfData = (from, to, { buffer }) => [tail(buffer)];
  export const tailOfData = (from, to, { buffer }) => tail(buffer);`);
const TAIL = new URL(`data:text/javascript,export default (buffer) => buffer && new Uint8Array(buffer, ${GIB_4}, 8)`);

const REJECTION = { name: 'RangeError', code: 'ERR_CROSSCORE_OUT_OF_RANGE', message: expect.stringContaining('4 GiB') };

/** Node.js 20 has no growable buffer of this size, and a host may limit the address space. */
function allocate(): { buffer: SharedArrayBuffer; growable: SharedArrayBuffer } | undefined {
  try {
    return { buffer: new SharedArrayBuffer(SIZE), growable: new SharedArrayBuffer(SIZE, { maxByteLength: SIZE }) };
  } catch {
    return undefined;
  }
}
const buffers = allocate();

describe.skipIf(!buffers)('where buffers of over 4 GiB can be allocated', async () => {
  if (!buffers) return;
  const { buffer, growable } = buffers;
  const workers = pool({ threads: 1 });
  const named = workers.module(FUNCTIONS);
  const loops = await team(FUNCTIONS, { threads: 2 });
  afterAll(() => Promise.all([workers.close(), loops.close()]));
  const onBoth = { to: 2, schedule: 'static' } as const;

  test.for([
    ['beyond 4 GiB', GIB_4 + 64],
    ['across 4 GiB', GIB_4 - 16],
    ['in the middle', GIB_4 / 2],
  ] as const)('a map reads and writes the elements %s', async ([, offset]) => {
    const view = new Float64Array(buffer, offset, 4);
    view.set([1, 2, 3, 4]);
    await workers.map(view, FUNCTIONS, { into: view });
    expect([...(await workers.map(view, FUNCTIONS, { into: new Int32Array(4) }))]).toEqual([4, 8, 12, 16]);
    await workers.map([5, 6], FUNCTIONS, { into: view.subarray(2) });
    expect([...view]).toEqual([2, 4, 10, 12]);
    expect(new Uint8Array(buffer, 0, 4096).some(Boolean)).toBe(false);
  });

  describe.for([
    ['with an offset of 4 GiB', new Float64Array(buffer, GIB_4, 1)],
    ['with a length of 4 GiB', new Float64Array(buffer)],
    ['that V8 fails to deserialize', new Float64Array(buffer, GIB_4 / 2, 1)],
    ['of the class DataView', new DataView(buffer, GIB_4)],
    ['with a fixed length, on a growable buffer', new Float64Array(growable, 0, SIZE / 8)],
  ] as const)('a view %s', ([, view]) => {
    test('is rejected as an argument, and in a small one', async () => {
      const small = new Uint8Array(buffer, 0, 8);
      for (const argument of [view, { small, nested: [view] }, transfer({ view }, [])])
        await expect(workers.run(argument, FUNCTIONS)).rejects.toMatchObject(REJECTION);
      await expect(workers.broadcast(view, FUNCTIONS, { replay: false })).rejects.toMatchObject(REJECTION);
      await expect(named.run('default', new Map([[1, view]]))).rejects.toMatchObject(REJECTION);
      expect(() => pool({ workerData: { view } })).toThrow(expect.objectContaining(REJECTION));
    });

    test('fails its item of a map', async () => {
      const failure = (item: number) => ({ message: expect.stringContaining(`item ${item} `), cause: REJECTION });
      await expect(workers.map([1, view], FUNCTIONS, { chunk: 2 })).rejects.toMatchObject(failure(1));
      await expect(named.map('default', [{ view }])).rejects.toMatchObject(failure(0));
    });

    test('is rejected wherever it is nested', async () => {
      const wide = Object.fromEntries(Array.from({ length: 200 }, (_, at) => [`field${at}`, at]));
      const holders = [
        { view },
        { ...wide, view },
        [...new Array(5000).fill(0), [view]],
        Object.assign([], { 1000000: view }),
        new Map([[1, new Set([view])]]),
        new (class Holder {
          held = view;
        })(),
        new Error('holds', { cause: view }),
      ];
      for (const holder of holders) {
        await expect(workers.run(holder, FUNCTIONS)).rejects.toMatchObject(REJECTION);
        await expect(workers.map([{ flat: 1 }, holder], FUNCTIONS)).rejects.toMatchObject({ cause: REJECTION });
        expect(() => pool({ workerData: holder })).toThrow(expect.objectContaining(REJECTION));
      }
    });

    test("is rejected in a team's data", () => {
      for (const data of [{ view }, { rows: [[view]] }])
        expect(() => loops.setData(data)).toThrow(expect.objectContaining(REJECTION));
      for (const data of [new Map([[view, 1]]), new Set([view])])
        expect(() => loops.for('extentOfData', { to: 1, data })).toThrow(/4 GiB|cannot be sent/);
    });
  });

  test('a result that would be corrupted fails its call, and an error loses such a field', async () => {
    await expect(workers.run(buffer, TAIL)).rejects.toMatchObject(REJECTION);
    await expect(workers.map([undefined, buffer], TAIL, { chunk: 2 })).rejects.toMatchObject({
      message: expect.stringContaining('item 1 '),
      cause: REJECTION,
    });
    expect(() => loops.collect('tailOfData', { ...onBoth, data: { buffer } })).toThrow('4 GiB');
    const error = await named.run('fail', buffer).catch((thrown) => thrown);
    expect(Object.keys(error as Error)).toEqual(['size']);
  });

  test('a view that a getter returns, or that is nested in a result, is rejected', async () => {
    const holder = Object.defineProperty({}, 'view', { get: () => new Uint8Array(buffer, GIB_4, 8), enumerable: true });
    await expect(workers.run(holder, FUNCTIONS)).rejects.toMatchObject(REJECTION);
    await expect(workers.map([holder], FUNCTIONS)).rejects.toMatchObject({ cause: REJECTION });
    expect(() => pool({ workerData: holder })).toThrow(expect.objectContaining(REJECTION));
    expect(() => loops.setData(holder)).toThrow(expect.objectContaining(REJECTION));
    const nesting = `data:text/javascript,export default (buffer) => [{ view: new Uint8Array(buffer, ${GIB_4}, 8) }]`;
    await expect(workers.map([buffer], nesting)).rejects.toMatchObject({ cause: REJECTION });
    expect(() => loops.collect('nestedTailOfData', { ...onBoth, data: { buffer } })).toThrow('4 GiB');
    await expect(loops.collectAsync('nestedTailOfData', { ...onBoth, data: { buffer } })).rejects.toThrow('4 GiB');
  });

  test.for([
    ['at the start of a large buffer', new Uint8Array(buffer, 8, 8)],
    ['that tracks the length of its buffer', new Float64Array(growable, 8)],
  ] as const)('a view %s arrives intact', async ([, view]) => {
    const extent = [view.byteOffset, view.byteLength];
    expect(await named.run('extent', view)).toEqual(extent);
    const besideGetter = Object.defineProperty({ view }, 'other', { get: () => 1, enumerable: true });
    expect(await workers.run(besideGetter, FUNCTIONS)).toBe('called');
    expect(loops.collect('extentOfData', { ...onBoth, data: { view } })).toEqual([extent, extent]);
  });

  test('a transferred buffer moves only if its view arrives intact', async () => {
    const own = new ArrayBuffer(SIZE, { maxByteLength: SIZE });
    const fixed = new Float64Array(own, 0, SIZE / 8);
    await expect(named.run('extent', transfer(fixed, [own]))).rejects.toMatchObject(REJECTION);
    expect(await named.run('extent', transfer(new Float64Array(own), [own]))).toEqual([0, SIZE]);
  });

  test('queues copy the right elements', () => {
    const from = Int32Array.from({ length: 300 }, (_, at) => at);
    const [source, into] = [1024, 2560].map((offset) => new Int32Array(buffer, GIB_4 + offset, from.length));
    source.set(from);
    for (const queue of [ring(), ring({ type: Int32Array })]) {
      queue.pushMany(source);
      queue.popMany(into.fill(0));
      expect([...into]).toEqual([...from]);
    }
    const messages = channel({ capacity: 2 ** 14 });
    messages.send(source);
    messages.receiveInto(into.fill(0));
    expect([...into]).toEqual([...from]);
  });
});
