/** A map's copies take no more memory than their data, and its typed arrays travel through reused memory. */
import { getHeapStatistics } from 'node:v8';
import { afterAll, expect, test, vi } from 'vitest';
import { pool } from '../../../src/library/index.ts';
import { copyOfItems } from '../../../src/library/pool/pool-items.ts';
import { MAX_SCRATCH_BYTES, Scratch } from '../../../src/library/pool/pool-scratch.ts';

const workers = pool({ threads: 2 });
afterAll(() => workers.close());

const moduleOf = (source: string) => `data:text/javascript,${encodeURIComponent(`export default ${source}`)}`;
const listOf = <T>(length: number, create: (id: number) => T): T[] => Array.from({ length }, (_, id) => create(id));
const copiesOf = (items: unknown[]) =>
  copyOfItems(items, undefined, { keepsBuffers: false }).list as { options: object; part: Uint8Array }[];

class Query {
  readonly text: string;
  readonly at = new Date(0);
  constructor(text: string) {
    this.text = text;
  }
}

class Money extends Query {
  get [Symbol.toStringTag]() {
    return 'Money';
  }
}

test.for<[string, (text: string) => unknown]>([
  ['plain objects', (text) => ({ text, at: new Date(0) })],
  ['instances', (text) => new Query(text)],
  ['instances with a tag', (text) => new Money(text)],
  ['Maps', (text) => new Map([[1, text]])],
  ['Sets', (text) => new Set([text])],
  ['errors', (text) => Object.assign(new Error('failed'), { text })],
  ['long lists', (text) => listOf(250, Number).reduce<unknown>((next) => ({ next }), { text })],
])('%s that all have one text do not copy it', ([, create]) => {
  const text = Buffer.alloc(2 ** 19, 'lorem ').toString();
  const items = listOf(500, () => create(text));
  const before = getHeapStatistics().used_heap_size;
  const copies = copiesOf(items);
  expect(getHeapStatistics().used_heap_size - before).toBeLessThan((copies.length * text.length) / 3);
});

test('what several items refer to is copied once', () => {
  const [options, bytes] = [{ from: 0 }, new Uint8Array(100)];
  const wide = Object.fromEntries(listOf(100, (id) => [`field${id}`, id]));
  const copies = copiesOf([...listOf(50, (id) => ({ options, part: bytes.subarray(id) })), wide, wide]);
  expect(new Set(copies.slice(0, 50).flatMap((copy) => [copy.options, copy.part.buffer])).size).toBe(2);
  expect([copies[50] === copies[51], Object.is(copies[50], wide)]).toEqual([true, false]);
});

test('a chunk has only a few copies of a long text', async () => {
  const items = Array(200).fill('x'.repeat(2 ** 20));
  const steps = [0];
  await workers.map(items, moduleOf('() => 1'), { onProgress: (done) => steps.push(done) });
  expect(Math.max(...steps.slice(1).map((done, at) => done - steps[at]))).toBeLessThanOrEqual(4);
});

test('items may form a chain that is too long for a structured clone', async () => {
  const items = listOf(20_000, (id) => ({ id, previous: undefined as unknown }));
  for (let id = 1; id < items.length; id++) items[id].previous = items[id - 1];
  const ids = await workers.map(items, moduleOf('({ previous }) => previous?.id'), { chunk: 10_000 });
  expect(ids).toEqual([undefined, ...listOf(19_999, Number)]);
});

test.for([
  '{ key, at: new Date(id) }',
  'new (class Row { key = key })()',
  'new Map([[1, key], [2, Buffer.from("other")]])',
  '{ key, start: key.subarray(0, 2) }',
  '{ key: scratch.fill(id).subarray(0, 8), other: scratch.subarray(-8) }',
  'Object.assign(new Error(), { key })',
])('the result %s has only its own bytes', async (result) => {
  const source = `((scratch) => (id) => { const key = Buffer.from(Array(8).fill(id)); return ${result}; })(new Uint8Array(4096))`;
  const results = await workers.map<{ key?: Uint8Array } & Map<number, Uint8Array>>(
    listOf(20, Number),
    moduleOf(source),
    { chunk: 10 },
  );
  const keys = results.map((row) => row.key ?? row.get(1)!);
  expect(keys.map((key) => [key[7], key.buffer.byteLength])).toEqual(listOf(20, (id) => [id, 8]));
});

test('bytes that could be read as wider elements still can, whichever views overlap them', async () => {
  const bytes = new Uint8Array(Float64Array.of(0, 0, 1.5, 2.5).buffer);
  const items = [16, 24].map((at) => ({ record: bytes.subarray(at - 3, at + 8), body: bytes.subarray(at, at + 8) }));
  const read = moduleOf('({ body }) => new Float64Array(body.buffer, body.byteOffset, 1)[0]');
  for (const chunk of [1, 2]) expect(await workers.map(items, read, { chunk })).toEqual([1.5, 2.5]);
});

test('views that overlap in a result still do, each with the alignment of its elements', async () => {
  const source = `() => {
    const { buffer } = Uint8Array.from({ length: 64 }, (_, at) => at);
    return [new Uint8Array(buffer, 13, 6), new Uint32Array(buffer, 16, 2), new Uint8Array(buffer, 40, 1)];
  }`;
  const [[bytes, words, apart]] = await workers.map<Uint8Array[]>([0], moduleOf(source));
  expect([[...bytes], words[1], [...apart]]).toEqual([[13, 14, 15, 16, 17, 18], 0x17161514, [40]]);
  expect([bytes.buffer === words.buffer, bytes.buffer.byteLength, apart.buffer.byteLength]).toEqual([true, 12, 1]);
});

test('a resizable buffer stays so in an item and in a result', async () => {
  const item = new Uint8Array(new ArrayBuffer(8, { maxByteLength: 16 }));
  const [result] = await workers.map<Uint8Array<ArrayBuffer>>([item], moduleOf('(item) => item'));
  result.buffer.resize(12);
  expect([result.length, item.length]).toEqual([12, 8]);
});

test.for([0, 1, 16, 300])('the items of a chunk share an object, also behind %i other items', async (count) => {
  const shared = { count: 0 };
  const items = [...listOf(count, () => ({ shared: { count: 0 } })), ...listOf(40, () => ({ shared }))];
  const counts = await workers.map(items, moduleOf('(item) => ++item.shared.count'), { chunk: count + 20 });
  expect(counts.slice(count, count + 20)).toEqual(listOf(20, (at) => at + 1));
  expect([counts[count + 20], shared.count]).toEqual([1, 0]);
});

test.for([
  { views: 'rows', step: 100, chunkBytes: 200 },
  { views: 'windows that overlap', step: 10, chunkBytes: 280 },
])('a chunk of $views has only their bytes', async ({ step, chunkBytes }) => {
  const signal = Uint16Array.from({ length: 10_000 }, (_, at) => at);
  const items = listOf(50, (id) => ({ view: signal.subarray(id * step, id * step + 100) }));
  const seen = await workers.map(items, moduleOf('({ view }) => [view[99], view.buffer.byteLength]'), { chunk: 5 });
  expect(seen).toEqual(listOf(50, (id) => [id * step + 99, chunkBytes]));
});

const CLASSES = [Uint8Array, Int32Array, Float32Array, Float64Array];

test.for(CLASSES)('a map reads a %o at the call, and fills an array of any class', async (Items) => {
  for (const Into of CLASSES) {
    const items = Items.from(listOf(5001, (id) => id % 100));
    const into = new Into(items.length);
    const mapping = workers.map(items, moduleOf('(item) => item + 1'), { into, chunk: 3000 });
    items.fill(0);
    expect([...(await mapping)]).toEqual(listOf(5001, (id) => (id % 100) + 1));
  }
});

test.for<[string, (length: number) => [items: Float64Array | number[], into: Float64Array | Int32Array]]>([
  ['of one size', (length) => [new Float64Array(length), new Float64Array(length)]],
  ['of two sizes', (length) => [new Float64Array(length), new Int32Array(length)]],
  ['with shared items', (length) => [new Float64Array(new SharedArrayBuffer(8 * length)), new Float64Array(length)]],
  ['with a shared into', (length) => [new Float64Array(length), new Int32Array(new SharedArrayBuffer(4 * length))]],
  ['with a list of items', (length) => [Array(length).fill(0), new Float64Array(length)]],
])('arrays %s that are too long for the scratch memory travel without it', async ([, create]) => {
  using release = vi.spyOn(Scratch.prototype, 'release');
  const [items, into] = create(MAX_SCRATCH_BYTES / 8 + 1);
  items.fill(3);
  const mapping = workers.map(items, moduleOf('(item, at) => item + at'), { into });
  if (!((items as Float64Array).buffer instanceof SharedArrayBuffer)) items.fill(0);
  expect((await mapping).findIndex((result, at) => result !== 3 + at)).toBe(-1);
  expect(release).not.toHaveBeenCalled();
});

test('typed items that are too long for the scratch memory may give a list', async () => {
  const results = await workers.map(new Float64Array(MAX_SCRATCH_BYTES / 8 + 1).fill(3), moduleOf('(n, at) => n + at'));
  expect(results.findIndex((result, at) => result !== 3 + at)).toBe(-1);
});

test('maps that run at once do not share their memory, and a later one reuses it', async () => {
  using release = vi.spyOn(Scratch.prototype, 'release');
  const negate = (value: number) => {
    const numbers = new Float64Array(70_000).fill(value);
    return workers.map(numbers, moduleOf('(item) => -item'), { into: numbers });
  };
  await negate(9);
  const kept = (release.mock.contexts[0] as Scratch).buffer;
  const results = await Promise.all([1, 2, 3].map(negate));
  expect(results.map((numbers) => [...new Set(numbers)])).toEqual([[-1], [-2], [-3]]);
  expect(release.mock.contexts.filter((scratch) => (scratch as Scratch).buffer === kept)).toHaveLength(2);
});

test('the memory of a failed map is not reused, as an item may still be running', async () => {
  using release = vi.spyOn(Scratch.prototype, 'release');
  const numbers = Float64Array.of(1, 2, 3, 4);
  const fails = moduleOf('(item) => { if (item === 4) throw new Error("four"); return item; }');
  await expect(workers.map(numbers, fails, { into: numbers, chunk: 1 })).rejects.toThrow('four');
  expect(release).not.toHaveBeenCalled();
});

test.for([ArrayBuffer, SharedArrayBuffer])(
  '%# `into` may be a subclass with its own constructor and `set`',
  async (Memory) => {
    class Matrix extends Float64Array {
      constructor(rows: number, columns: number) {
        super(new Memory(8 * rows * columns) as ArrayBuffer);
      }
      override set(): void {}
    }
    const into = await workers.map([1, 2, 3, 4], moduleOf('(n) => 2 * n'), { into: new Matrix(2, 2) });
    expect([...into]).toEqual([2, 4, 6, 8]);
  },
);
