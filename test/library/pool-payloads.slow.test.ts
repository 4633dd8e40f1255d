/** Typed arrays, long strings and keys in a pool's rings. */
import { isDeepStrictEqual } from 'node:util';
import { afterAll, expect, test } from 'vitest';
import { pool } from '../../src/library/index.ts';
import { Posted, parcelOf } from '../../src/library/pool/pool-values.ts';

const moduleOf = (code: string) => `data:text/javascript,${encodeURIComponent(`export default ${code}`)}`;
const ECHO = moduleOf('(value) => value');
const workers = pool({ threads: 2 });
afterAll(() => workers.close());

const bytesOf = (length: number) => new Uint8Array(length).map((_, at) => 7 * at + length);
const shapeOf = (view: Uint8Array<ArrayBuffer>) => [
  view,
  view.byteOffset,
  view.buffer.byteLength,
  view.buffer.resizable,
];

test('values up to 16 KiB are not posted', () => {
  const values = [bytesOf(16_384), 'é'.repeat(16_384), '€'.repeat(8192), { id: 1, floats: new Float32Array(4096) }];
  expect(values.filter((value) => parcelOf(value, { keepsBuffers: false }) instanceof Posted)).toEqual([]);
});

test('a view arrives with the buffer that structuredClone gives it', async () => {
  const hidden = Object.defineProperty(bytesOf(100), 'buffer', { get: () => expect.unreachable() });
  const resizable = new Uint8Array(new ArrayBuffer(8, { maxByteLength: 16 }));
  const others = [
    Float64Array.of(-0, Number.NaN),
    BigInt64Array.of(-1n),
    new DataView(bytesOf(9).buffer),
    Buffer.alloc(70, 1),
  ];
  for (const view of [...[0, 1, 64, 65].map(bytesOf), bytesOf(99).subarray(3, 50), hidden, resizable, ...others])
    expect(shapeOf(await workers.run(view, ECHO))).toStrictEqual(shapeOf(structuredClone(view) as never));
});

test('views of one buffer stay so, shared memory stays shared, and a detached array is rejected', async () => {
  const bytes = bytesOf(128);
  const [a, b] = await workers.run<Uint8Array[]>([bytes, new Int32Array(bytes.buffer)], ECHO);
  expect(a.buffer).toBe(b.buffer);
  const shared = new Uint8Array(new SharedArrayBuffer(1));
  await workers.run(shared, moduleOf('(bytes) => bytes.fill(5)'));
  expect(shared[0]).toBe(5);
  bytes.buffer.transfer();
  await expect(workers.run(bytes, ECHO)).rejects.toHaveProperty('name', 'DataCloneError');
});

test('each of many calls gets its argument as it was, whatever its size and keys', async () => {
  const argumentOf = (i: number) => ({
    [`k€y ${i % 700}`]: (i % 3 ? 'é' : '\ud800').repeat((i * i) % 5000),
    bytes: bytesOf((i * 37) % 14_000),
    list: [i, Int16Array.of(i)],
  });
  const calls = Array.from({ length: 2000 }, (_, i) => {
    const argument = argumentOf(i);
    const call = workers.run(argument, ECHO);
    argument.bytes.fill(0);
    return call;
  });
  expect((await Promise.all(calls)).findIndex((result, i) => !isDeepStrictEqual(result, argumentOf(i)))).toBe(-1);
});

test('results that overflow the ring arrive in order, and as Buffers', async () => {
  const filled = workers.module<{ default(n: number): Buffer }>(moduleOf('(n) => Buffer.alloc(17_000 - n, n)'));
  const calls = Array.from({ length: 3000 }, async (_, n) =>
    isDeepStrictEqual(await filled.run('default', n), Buffer.alloc(17_000 - n, n)),
  );
  expect((await Promise.all(calls)).indexOf(false)).toBe(-1);
});
