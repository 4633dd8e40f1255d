import { createSecretKey, type KeyObject } from 'node:crypto';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { team } from '../../src/library/index.ts';
import { copyOf } from '../../src/library/team/data-copy.ts';
import { temporaryFolder } from '../temporary-folder.ts';
import type * as loops from './team/plain-data.ts';

const threads = await team<typeof loops>(new URL('./team/plain-data.ts', import.meta.url), { threads: 2 });
afterAll(() => threads.close());
const EACH = { to: 2, schedule: 'static' } as const;

test('each thread gets the values, holes, cycles and shared references of the data', () => {
  const weights = [0.5, -0, Number.NaN, 3];
  const sparse: number[] = [];
  sparse[2 ** 30] = 1;
  const cyclic: unknown[] = [weights];
  cyclic.push(cyclic);
  const holes = Object.assign(new Array(3), { 1: 7 });
  const named = Object.assign([1, 2], { unit: 'm' });
  const data = { weights, cyclic, holes, named, byKey: new Map([[weights, [1]]]), all: new Set([weights]) };
  for (const copy of threads.collect('echo', { ...EACH, data }) as (typeof data)[]) {
    expect(copy).toStrictEqual(data);
    expect([copy.byKey.has(copy.weights), copy.all.has(copy.weights)]).toEqual([true, true]);
    expect(copy.cyclic[0]).toBe(copy.weights);
  }
  expect(threads.collect('echo', { to: 1, data: sparse }).map((copy) => Object.keys(copy!))).toEqual([['1073741824']]);
});

test.each([
  [0, 3],
  [1, 3],
  [0, 10_000],
  [1, 10_000],
])('a write of thread %i to a plain array of %i numbers fails the loop, and is undone', (writer, length) => {
  threads.setData({ rows: [[1], new Array(length).fill(2)] });
  expect(() => threads.for('writeAt', EACH, writer)).toThrow('has written to data.rows.1');
  expect(threads.collect('firstOfRow', EACH, 1)).toEqual([2, 2]);
  expect(() => threads.for('append', EACH)).toThrow('has written to data.rows.0');
});

test.each([1025, 2 ** 30])('a write to an array of %i holes fails the loop, also outside strict mode', (length) => {
  const copy = copyOf({ out: new Array(length) });
  const { out } = copy.value as { out: number[] };
  Reflect.set(out, 3, 9); // like sloppy code, it ignores a failure
  expect(() => copy.requireUnchanged()).toThrow('has written to data.out');
  expect([out.length, Object.keys(out), copy.restore()]).toEqual([length, [], undefined]);
});

test.each([2, 0.5, 'text'])('a write to a long array of %s is found, and nothing else', (element) => {
  for (const writer of [0, 1]) {
    threads.setData({ rows: [[1], new Array(1000).fill(element)] });
    expect(threads.collect('firstOfRow', EACH, 1)).toEqual([element, element]);
    expect(() => threads.for('writeAt', EACH, writer)).toThrow('has written');
  }
});

test.each([0, 1])('a write of thread %i is undone if its function then throws', (writer) => {
  threads.setData({ rows: [[1], [2]] });
  expect(() => threads.for('writeAndThrow', EACH, writer)).toThrow('after the write');
  expect(threads.collect('firstOfRow', EACH, 1)).toEqual([2, 2]);
});

test('shared memory counts once, wherever it is in the data', () => {
  const [first, second] = [8, 32].map((bytes) => new SharedArrayBuffer(bytes));
  const data = { views: [1, new Int32Array(first), new Uint8Array(first)], byName: new Map([['a', { second }]]) };
  expect([copyOf(data).newBytes, copyOf(data).newBytes]).toEqual([40, 0]);
});

test('data may be nested as deeply as a clone allows', () => {
  let list: unknown[] = [];
  // The Windows build has larger stack frames, and cannot clone 1,500 levels.
  const levels = process.platform === 'win32' ? 500 : 1500;
  for (let depth = 0; depth < levels; depth++) list = [list];
  const data = { rows: [[7]], list };
  expect(threads.collect('firstOfRow', { ...EACH, data }, 0)).toEqual([7, 7]);
});

test('a large buffer is not read element by element, whether it is rejected or left out of the clone', () => {
  const upload = Buffer.alloc(2 ** 25);
  const data = { rows: [[7]], upload };
  expect(() => threads.setData(data)).toThrow('data.upload (Uint8Array) is not in shared memory');
  threads.setData(Object.defineProperty(data, 'upload', { enumerable: false }));
  expect(threads.collect('firstOfRow', EACH, 0)).toEqual([7, 7]);
});

test.each([1, 0.5, 'text'])('writes to several of many small arrays with %s are all found and undone', (element) => {
  const data = Array.from({ length: 3000 }, (_, at) => [0, at, element]);
  const copy = copyOf(data);
  const rows = copy.value as typeof data;
  rows[7][0] = -0;
  rows[9].unshift(rows[8].pop()!); // end to end, the elements are the same
  rows[2999][2] = 'other';
  expect(copy.restore()).toBe(rows[7]);
  expect(copy.restore()).toBeUndefined();
  expect(rows).toEqual(data);
});

test('outside strict mode, a write of any thread to any kind of value fails the loop, and is undone', async () => {
  class Account {
    balance = 1;
  }
  const create = () => ({
    stats: { count: 0, nested: [{ x: 0.5 }] },
    account: new Account(),
    byId: new Map([[1, { hits: 0 }]]),
    seen: new Set([1]),
    at: new Date(5),
    error: new Error('old', { cause: { tries: 0 } }),
    bins: [0, 0],
    named: Object.assign([1], { unit: 'm' }),
  });
  const writes = [
    ['stats', 'stats.count++'],
    ['stats', 'stats.other = 1'],
    ['stats', 'delete stats.count'],
    ['stats.nested.0', 'stats.nested[0].x = 2'],
    ['account', 'account.balance = 0'],
    ['byId', 'byId.set(2, 0)'],
    ['byId', 'byId.delete(1)'],
    ['byId', 'byId[2] = 0'],
    ['byId.0.1', 'byId.get(1).hits++'],
    ['seen', 'seen.add(2)'],
    ['seen', 'seen.clear()'],
    ['at', 'at.setFullYear(2000)'],
    ['error', "error.message = 'new'"],
    ['error.cause', 'error.cause.tries++'],
    ['bins', 'bins[-1] = 1'],
    ['named', "named.unit = 'km'"],
  ];
  const parameters = `from, to, { ${Object.keys(create())} }, writer`;
  const functions = writes.map(
    ([, code], at) => `exports.write${at} = (${parameters}) => { if (from === writer) ${code}; };`,
  );
  const folder = temporaryFolder({ 'loops.cjs': `exports.echo = (from, to, data) => data; ${functions.join('')}` });
  await using loops = await team(pathToFileURL(join(folder, 'loops.cjs')), { threads: 2 });
  for (const [at, [path, code]] of writes.entries())
    for (const writer of [0, 1]) {
      loops.setData(create());
      expect(() => loops.for(`write${at}`, EACH, writer), code).toThrow(`has written to data.${path},`);
      expect(loops.collect('echo', EACH), code).toEqual([create(), create()]);
    }
});

test('an error inside a result of collect() keeps its fields', async () => {
  const source = "export default () => [Object.assign(new Error('no'), { code: 'EBAD' })]";
  await using loops = await team(`data:text/javascript,${source}`, { threads: 2 });
  expect(loops.collect('default', EACH).flat()).toMatchObject([{ code: 'EBAD' }, { code: 'EBAD' }]);
});

test.each([2, 1000])('a named property that a loop adds to an array of %i numbers is found and removed', (length) => {
  const data = { rows: [[1], new Array(length).fill(2)] };
  for (const writer of [0, 1]) {
    threads.setData(data);
    expect(() => threads.for('writeBefore', EACH, writer)).toThrow('has written to data.rows.1');
    expect(threads.collect('echo', EACH)).toStrictEqual([data, data]);
  }
});

test('an array with holes and a named property is not mistaken for a changed one', () => {
  const copy = copyOf(Object.assign(new Array(200), { 1: 7, unit: 'm' }));
  expect(copy.restore()).toBeUndefined();
  Object.assign(copy.value as object, { unit: 'km' });
  expect(copy.restore()).toBe(copy.value);
});

test.for(['for', 'forAsync'] as const)(
  '%s fails for its own write, however many loops came before it',
  async (method) => {
    threads.setData({ rows: [[1], [2]], large: Array.from({ length: 5000 }, () => ({ rate: 1 })) } as never);
    for (const writer of [0, 1]) {
      for (let loop = 0; loop < 5; loop++) await threads[method]('writeAt', EACH, -1);
      await expect(async () => threads[method]('writeAt', EACH, writer)).rejects.toThrow('has written to data.rows.1,');
      expect(threads.collect('firstOfRow', EACH, 1)).toEqual([2, 2]);
    }
  },
);

test.each([{}, { error: new Error('needs notes') }])('frozen parts stay frozen in each copy: %o', async (more) => {
  const source = `export default (from, to, { table, open }) =>
    [table, table.list, table.inner, table.byId, open, open.at, open.at.row].map(Object.isFrozen);`;
  const table = Object.freeze({ list: Object.freeze([1.5, 2]), inner: {}, byId: Object.freeze(new Map()) });
  const data = { table, open: { at: { row: Object.freeze(['a']) } }, ...more };
  await using loops = await team(`data:text/javascript,${encodeURIComponent(source)}`, { threads: 2, data });
  const expected = Array(2).fill([true, true, false, true, false, false, true]);
  expect([loops.collect('default', EACH), loops.collect('default', { ...EACH, data })]).toEqual([expected, expected]);
});

test('freezing spares only what cannot change from the check', () => {
  const createData = () => ({ inner: { count: 0 }, at: Object.freeze(new Date(5)), ids: Object.freeze(new Set()) });
  const copy = copyOf(Object.freeze({ ...createData(), sealed: Object.seal([1]) }));
  const { inner, at, ids, sealed } = copy.value as ReturnType<typeof createData> & { sealed: number[] };
  inner.count++;
  expect(() => copy.requireUnchanged()).toThrow('has written to data.inner,');
  at.setTime(6);
  expect(() => copy.requireUnchanged()).toThrow('has written to data.at,');
  sealed[0] = 2;
  expect(() => copy.requireUnchanged()).toThrow('has written to data.sealed,');
  expect(() => ids.add(1)).toThrow('has written to data.ids,');
});

test.each([
  ['an object', { id: 1 }],
  ['a short array', [1, 2]],
  ['a long array', new Array(1000).fill(0.5)],
  ['a sparse array', Object.assign([], { 5000: 1 })],
  ['a Map', new Map([[1, 2]])],
  ['a Date', new Date(5)],
  ['an error', new Error('old')],
])('a write under a symbol to %s fails the loop of any thread, and is undone', (_, part) => {
  for (const writer of [0, 1]) {
    threads.setData({ rows: [[1], part] } as never);
    expect(() => threads.for('mark', EACH, writer)).toThrow('has written to data.rows.1,');
    expect(threads.collect('isMarked', EACH)).toEqual([false, false]);
  }
});

test("the symbols of the caller's data and of the objects of Node.js are no writes", () => {
  const copy = copyOf({ [Symbol('tag')]: 1, blob: new Blob(['a']), key: createSecretKey(Buffer.alloc(8)) });
  const { blob, key } = copy.value as { blob: Blob; key: KeyObject };
  expect([blob.size, key.symmetricKeySize, copy.restore()]).toEqual([1, 8, undefined]);
});
