/** Buffers as arguments and results: their class, and what `transfer` does with small ones. */
import { afterAll, expect, test } from 'vitest';
import { pool, transfer } from '../../src/library/index.ts';
import type * as Buffers from './pool/buffers.ts';

const BUFFERS = new URL('pool/buffers.ts', import.meta.url);
const workers = pool({ threads: 1 });
const typed = workers.module<typeof Buffers>(BUFFERS);
afterAll(() => workers.close());

function nested(bytes: Uint8Array) {
  const value = { list: [bytes], map: new Map([[1, { bytes }]]), set: new Set([bytes]), plain: Uint8Array.of(1) };
  return Object.assign(value, { self: value, at: new Date(5) });
}

test('with module(), a Buffer arrives as a Buffer, as argument and as result', async () => {
  const bytes = Buffer.from('abc');
  const queued = Array.from({ length: 5 }, () => typed.run('base64', bytes));
  expect(await Promise.all(queued)).toEqual(Array(5).fill('YWJj'));
  expect([await typed.map('base64', [bytes]), await typed.broadcast('base64', bytes, { replay: false })]).toEqual([
    ['YWJj'],
    ['YWJj'],
  ]);
  const results = [await typed.run('encode', 'abc'), ...(await typed.map('encode', ['abc']))];
  expect([...results, ...(await typed.broadcast('encode', 'abc', { replay: false }))]).toStrictEqual([
    bytes,
    bytes,
    bytes,
  ]);
  expect((await typed.run('returnError', 'abc')).output).toStrictEqual(bytes);
});

test('with module(), nested Buffers stay Buffers, other arrays do not become any, and getters run once', async () => {
  const value = nested(Buffer.from('abc'));
  expect(await typed.run('default', value)).toStrictEqual(value);
  expect(await typed.map('default', [value, value])).toStrictEqual([value, value]);
  let reads = 0;
  const counted = Object.defineProperty({}, 'reads', { get: () => ++reads, enumerable: true });
  expect(await typed.run('default', counted)).toEqual({ reads: 1 });
  await expect(typed.run('default', [Buffer.alloc(1), () => {}])).rejects.toHaveProperty('name', 'DataCloneError');
});

test("the pool's own methods copy a Buffer as structuredClone does, also after module() has called that export", async () => {
  await typed.run('default', 1);
  const [bytes, copy] = [Buffer.from([7]), Uint8Array.of(7)];
  expect(await workers.run(bytes, BUFFERS)).toStrictEqual(copy);
  expect(await workers.map([bytes], BUFFERS)).toStrictEqual([copy]);
});

test.for([0, 100, 100_000])('a transferred Buffer of %i bytes arrives without the bytes of others', async (size) => {
  const bytes = Buffer.from('x'.repeat(size));
  const argument = await workers.run<Uint8Array>(transfer(bytes, [bytes.buffer]), BUFFERS);
  const results = [await typed.run('move', size), ...(await typed.map('move', [size, size], { chunk: 2 }))];
  for (const arrived of [argument, ...results, ...(await typed.broadcast('move', size, { replay: false }))])
    expect([arrived.buffer.byteLength, Buffer.from(arrived).toString()]).toEqual([size, 'x'.repeat(size)]);
  expect(bytes.length).toBe(size === 100 ? 100 : 0);
});

test('small Buffers anywhere in a transferred value are copied, and large ones beside them are moved', async () => {
  const [small, other, large] = [Buffer.from('abc'), Buffer.from('abcdefgh'), Buffer.alloc(100_000)];
  const views = [new DataView(other.buffer, other.byteOffset, 2), new Uint16Array(other.buffer, other.byteOffset, 2)];
  const value = { ...nested(small), views, large };
  const list = [small.buffer, other.buffer, large.buffer, large.buffer];
  const arrived = (await typed.run('default', transfer(value, list))) as typeof value;
  expect([arrived.self, arrived.views]).toStrictEqual([nested(small), views]);
  expect([arrived.list[0], ...arrived.views].map(({ buffer }) => buffer.byteLength)).toEqual([3, 4, 4]);
  expect(arrived.set.has(arrived.list[0])).toBe(true);
  expect([value.list[0] === small, large.length, arrived.large.length]).toEqual([true, 0, 100_000]);
});

test('shared memory in a transfer list stays shared', async () => {
  const shared = new Uint8Array(new SharedArrayBuffer(1));
  (await workers.run<Uint8Array>(transfer(shared, [shared.buffer as never]), BUFFERS)).fill(7);
  expect(shared[0]).toBe(7);
});
