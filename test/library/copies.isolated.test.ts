/** Random types, offsets, lengths and wrap-arounds against a plain copy, with each way of copying that a host may get. */
import fc from 'fast-check';
import { afterAll, describe, expect, test, vi } from 'vitest';

const TYPES = [
  Int8Array,
  Uint8Array,
  Uint8ClampedArray,
  Int16Array,
  ...(globalThis.Float16Array ? [Float16Array] : []), // from Node.js 24
  Int32Array,
  Float32Array,
  Float64Array,
  BigUint64Array,
];
const BUFFERS = [
  (bytes: number) => new ArrayBuffer(bytes),
  (bytes: number) => new ArrayBuffer(bytes, { maxByteLength: 2 * bytes }),
  (bytes: number) => new SharedArrayBuffer(bytes),
];
const range = fc.record({
  allocate: fc.constantFrom(...BUFFERS),
  offset: fc.nat(9),
  length: fc.oneof(fc.integer({ min: 1, max: 300 }), fc.integer({ min: 1, max: 5000 })),
});
type Range = typeof range extends fc.Arbitrary<infer T> ? T : never;

let next = 0;
/** In the middle of its buffer. No element is a NaN, whose bits a copy may change. */
function arrayOf(type: (typeof TYPES)[number], { allocate, offset, length }: Range): Int32Array {
  const buffer = allocate((offset + length + 2) * type.BYTES_PER_ELEMENT);
  const bytes = new Uint8Array(buffer);
  for (let i = 0; i < bytes.length; i++) bytes[i] = next++ % 113;
  return new type(buffer as ArrayBuffer, offset * type.BYTES_PER_ELEMENT, length) as Int32Array;
}

/** The whole buffer of `into` after a plain copy. */
function bufferAfter(into: Int32Array, items: readonly number[]): string {
  const { buffer } = new Uint8Array(into.buffer).slice();
  new (into.constructor as Int32ArrayConstructor)(buffer, into.byteOffset).set(items);
  return Buffer.from(buffer).toString('hex');
}

async function load(host: () => unknown) {
  vi.resetModules();
  host();
  const { copyBytes } = await import('../../src/atomics/bulk-copy.ts');
  vi.restoreAllMocks();
  return { ...(await import('../../src/library/index.ts')), copyBytes };
}
afterAll(() => void vi.resetModules());

describe.each([
  ['the native copy', await load(() => {})],
  ['fill, as in Node.js 20', await load(() => vi.spyOn(Buffer.prototype, 'copy').mockReturnValue(0))],
])('with %s', (_, { channel, copyBytes, ring }) => {
  test.each(TYPES)('a whole %o is copied as bytes, not as elements', (type) => {
    const from = arrayOf(type, { allocate: BUFFERS[0], offset: 1, length: 33 });
    const to = new Uint8Array(new SharedArrayBuffer(from.byteLength));
    copyBytes(to, 0, from, 0, from.byteLength);
    expect([...to]).toEqual([...new Uint8Array(from.buffer, from.byteOffset, from.byteLength)]);
  });

  test('a ring delivers each batch, and writes nothing beside it', () => {
    const steps = fc.array(fc.tuple(range, range), { minLength: 6 });
    const property = fc.property(
      fc.option(fc.constantFrom(...TYPES)),
      fc.constantFrom(1, 1, 3, 301),
      steps,
      (type, size, pairs) => {
        const block = type ? size : 1;
        const options = {
          capacity: Math.ceil(4096 / block),
          ...(type && { type }),
          ...(block > 1 && { blockLength: block }),
        };
        const queue = ring(options as { capacity: number });
        const model: number[] = [];
        for (const pair of pairs) {
          const [from, into] = pair.map((one) =>
            arrayOf(type ?? Int32Array, { ...one, length: block * Math.ceil(one.length / block) }),
          );
          model.push(...from.subarray(0, block * queue.pushMany(from, 0)));
          const expected = bufferAfter(into, model.slice(0, into.length));
          expect(block * queue.popMany(into, 0)).toBe(model.splice(0, into.length).length);
          expect(Buffer.from(into.buffer).toString('hex')).toBe(expected);
        }
      },
    );
    fc.assert(property);
  });

  test('a channel delivers each array on a buffer of its own, or into a given one', () => {
    const messages = channel<Int32Array>();
    const property = fc.property(fc.constantFrom(...TYPES), range, range, (type, source, target) => {
      const [from, into] = [arrayOf(type, source), arrayOf(type, { ...target, length: source.length + 1 })];
      messages.sendMany([from, from]);
      const received = messages.receive()!;
      expect(received.constructor).toBe(type);
      const moved = structuredClone(received.buffer, { transfer: [received.buffer as ArrayBuffer] });
      expect(Buffer.from(moved).equals(Buffer.from(from.slice().buffer))).toBe(true);
      const expected = bufferAfter(into, [...from]);
      expect(messages.receiveInto(into)).toBe(from.length);
      expect(Buffer.from(into.buffer).toString('hex')).toBe(expected);
    });
    fc.assert(property);
  });
});
