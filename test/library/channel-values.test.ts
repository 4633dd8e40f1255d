/** A channel delivers a message as `postMessage` would, or its sender gets an error. */
import { once } from 'node:events';
import { isDeepStrictEqual } from 'node:util';
import { runInNewContext } from 'node:vm';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { VALUES as ENCODED, encode } from '../../src/library/channels/messages.ts';
import { type Channel, channel } from '../../src/library/index.ts';

const SENDERS: Record<string, (into: Channel, message: unknown) => unknown> = {
  send: (into, message) => into.send(message),
  trySend: (into, message) => into.trySend(message),
  sendAsync: (into, message) => into.sendAsync(message),
  sendMany: (into, message) => into.sendMany([message, { id: 1 }]),
  sendManyAsync: (into, message) => into.sendManyAsync([message, { id: 1 }]),
  createWriteStream: (into, message) => once(into.createWriteStream().end(message), 'finish'),
  writableWebStream: (into, message) => into.writableWebStream().getWriter().write(message),
};

function delivered<T>(message: T): T {
  const messages = channel<T>();
  messages.send(message);
  return messages.receive()!;
}

class Account {
  owner = 'Ann';
  toJSON() {
    return 'an account';
  }
}

class Amount {
  readonly #cents = 5;
  toJSON() {
    return this.#cents;
  }
}

const cycle: Record<string, unknown> = { list: [] };
cycle.self = new Map([[cycle, new Set([cycle.list])]]);

const VALUES: Record<string, unknown> = {
  numbers: [Number.NaN, -0, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, 1e21, 5e-324],
  'a bare NaN': Number.NaN,
  'a bare -0': -0,
  'a bigint': -(2n ** 70n),
  undefined: { field: undefined, list: [undefined] },
  'a date': new Date(1),
  'a regular expression': /a\/b/giu,
  'a map': new Map<unknown, unknown>([
    [{ key: 1 }, [[2]]],
    [Number.NaN, undefined],
  ]),
  'a set': new Set([[1], -1n, 'a']),
  'an error': new RangeError('disk full', { cause: new Map([[1, new Error('inner')]]) }),
  'boxed primitives': [Object(-0), Object('a'), Object(false), Object(1n)],
  'typed arrays': { floats: Float32Array.of(Number.NaN, -0), big: BigInt64Array.of(-1n), none: new Uint8Array(0) },
  'a Buffer': { bytes: Buffer.from('hi') },
  'an ArrayBuffer': Uint8Array.of(1, 255).buffer,
  'a DataView': new DataView(Uint8Array.of(1, 2, 3).buffer, 1),
  'a sparse array': Object.assign(new Array(2 ** 31), { 7: 'a' }),
  'an array with as many holes as names': Object.assign(new Array(2), { 0: 1, name: 'a' }),
  'a match': /(?<letter>a)/.exec('a'),
  'lone surrogates': { '\udc00': '\ud800' },
  'an instance with toJSON': new Account(),
  'a hidden toJSON': Object.defineProperty({ a: 1 }, 'toJSON', { value: () => 2 }),
  'an object without a prototype': Object.assign(Object.create(null), { a: 1 }),
  'special keys': { ...JSON.parse('{"__proto__":{"a":1}}'), constructor: 1, toJSON: 2, at: new Date(0) },
  'values of another realm': runInNewContext('[{ a: [1] }, new Map([[1, 2]]), new Date(0), new TypeError("a")]'),
  'a cycle': cycle,
};

const UNSENDABLE: Record<string, unknown> = {
  Function: () => {},
  Symbol: Symbol('x'),
  Promise: Promise.resolve(),
  WeakMap: new WeakMap(),
  URL: new URL('file:///a'),
  Blob: new Blob(['a']),
  'shared memory': [new Int32Array(new SharedArrayBuffer(4))],
  channel: channel(),
  'an instance of Amount': new Amount(),
};

describe.for(Object.entries(SENDERS))('%s', ([, send]) => {
  test.for(Object.entries(VALUES))('delivers %s', async ([, value]) => {
    for (const message of [value, { of: [value] }]) {
      const messages = channel({ capacity: 2 ** 16 });
      await send(messages, message);
      expect(isDeepStrictEqual(messages.receive(), structuredClone(message))).toBe(true);
    }
  });

  test.for(Object.entries(UNSENDABLE))('rejects %s', async ([found, value]) => {
    for (const message of [{ value }, new Map([[1, [value]]])]) {
      const messages = channel({ capacity: 2 ** 16 });
      await expect(async () => send(messages, message)).rejects.toMatchObject({
        code: 'ERR_CROSSCORE_INVALID_ARGUMENT',
        message: expect.stringContaining(`found ${found}`),
      });
      expect(messages.size).toBe(0);
    }
  });

  test.for(Object.entries(UNSENDABLE))('delivers an error without only the part that is %s', async ([, value]) => {
    const messages = channel<Error>({ capacity: 2 ** 16 });
    await send(
      messages as Channel,
      Object.assign(new Error('outer', { cause: value }), { code: 'E', nested: { value, id: 1 } }),
    );
    const error = messages.receive()!;
    // An array stays, with a hole in place of the part.
    const rest = Array.isArray(value) ? { value: new Array(1) } : {};
    expect([error.message, error.cause]).toStrictEqual(['outer', rest.value]);
    expect({ ...error }).toStrictEqual({ code: 'E', nested: { ...rest, id: 1 } });
  });

  test.for([
    ['once', new Date(0), 1],
    ['twice at most if the encoder gives up', new Map(), 2],
  ] as const)('runs a getter %s', async ([, other, expected]) => {
    let reads = 0;
    const messages = channel();
    await send(messages, {
      get reads() {
        return ++reads;
      },
      other,
    });
    expect([messages.receive(), reads]).toEqual([{ reads: expected, other }, expected]);
  });
});

test('random values arrive as their structured clones', () => {
  const values = fc.anything({
    key: fc.oneof(fc.string(), fc.constantFrom('0', 'constructor')),
    withBigInt: true,
    withBoxedValues: true,
    withMap: true,
    withSet: true,
    withNullPrototype: true,
    withSparseArray: true,
    withTypedArray: true,
  });
  const messages = channel();
  const arrives = (value: unknown): boolean => {
    const message = [value, value];
    messages.send(message);
    return isDeepStrictEqual(messages.receive(), structuredClone(message));
  };
  fc.assert(fc.property(values, arrives), { numRuns: 500 });
});

test.for([2, 100])('each of %i objects that occur twice arrives once', (length) => {
  const rows = Array.from({ length }, (_, id) => (id % 3 === 0 ? new Date(id) : { id, tags: [] }));
  const { all, index } = delivered({ all: rows, index: new Set(rows.toReversed()) });
  expect(all).toEqual(rows);
  expect([...index].map((row) => all.indexOf(row))).toEqual([...rows.keys()].reverse());
});

test('views keep sharing their buffer, and a single view travels without the rest of its buffer', () => {
  const { buffer } = Uint8Array.of(1, 2, 3, 4, 5, 6, 7, 8);
  const [first, second, whole] = delivered([new Uint16Array(buffer, 2, 1), new DataView(buffer, 5), buffer] as const);
  expect([first.byteOffset, second.getUint8(0), whole]).toEqual([2, 6, buffer]);
  expect(first.buffer === whole && second.buffer === whole).toBe(true);

  const parts = delivered([new Float64Array(2 ** 20).fill(0.5).subarray(9, 11), Buffer.from('a'), Buffer.from('b')]);
  expect(parts).toEqual([Float64Array.of(0.5, 0.5), Uint8Array.of(97), Uint8Array.of(98)]);
  expect(parts.map((part) => part.buffer.byteLength)).toEqual([16, 1, 1]);
});

test('an error keeps its class, its stack and the fields that can be cloned', () => {
  const error = Object.assign(new TypeError('no file'), { code: 'ENOENT', paths: ['a'], retry() {} });
  const [plain, timeout, several] = delivered([
    error,
    new DOMException('late', 'TimeoutError'),
    new AggregateError([error]),
  ]);
  expect(plain).toBeInstanceOf(TypeError);
  expect([plain.message, plain.stack, { ...plain }]).toEqual([
    'no file',
    error.stack,
    { code: 'ENOENT', paths: ['a'] },
  ]);
  expect(timeout).toBeInstanceOf(DOMException);
  expect([timeout.name, timeout.message]).toEqual(['TimeoutError', 'late']);
  expect((several as AggregateError).errors[0]).toBe(plain);
});

test.for<[string, unknown]>([
  ['use postMessage,', new Blob(['a'])],
  ['use postMessage,', new SharedArrayBuffer(4)],
  ['use postMessage,', channel()],
  ['use postMessage with a transfer list', new ReadableStream()],
  ['convert it', new URL('file:///a')],
  ['convert it', new Headers()],
  ['convert it', Promise.resolve()],
  ['convert it', () => {}],
  ['convert it', new Amount()],
])('%# the advice is to %s', ([advice, value]) => {
  expect(() => channel().send({ value })).toThrow(`in 'value': ${advice}`);
});

test('an invalid date stays one', () => {
  expect(delivered(new Date(Number.NaN)).getTime()).toBeNaN();
});

test.for<[string, unknown, number]>([
  ['plain data', { id: 1, tags: ['a', null] }, 26],
  ['a date and an undefined', { at: new Date(0), user: undefined }, 32],
  ['an instance', new Account(), 20],
  ['a table with its keys once', Array.from({ length: 5000 }, (_, identifier) => ({ identifier })), 31_000],
  ['small integers', Array(10_000).fill(7), 10_010],
  ['a buffer as its bytes', { bytes: new Uint8Array(3000) }, 3100],
  ['a long string without escapes', { text: '"'.repeat(5000) }, 5100],
])('a channel carries %s without a serializer', ([, message, maxBytes]) => {
  const { form, content } = encode(message);
  expect(form & ENCODED).toBe(ENCODED);
  expect(content.length).toBeLessThanOrEqual(maxBytes);
});

test('a full channel has about the size of its capacity, which is rounded up', () => {
  const messages = channel({ capacity: 3000 });
  while (messages.trySend({ id: 1 }));
  expect([messages.capacity, channel({ capacity: 1 }).capacity]).toEqual([4096, 64]);
  expect(messages.size / messages.capacity).toBeCloseTo(1, 1);
});

test('a channel reads through a proxy, in either format', () => {
  for (const other of [1, new Set([1])])
    expect(delivered(new Proxy({ list: new Proxy([1, 2], {}), other }, {}))).toEqual({ list: [1, 2], other });
});

test('a message that finds no room, or fails, leaves the later ones intact', async () => {
  const messages = channel({ capacity: 512 });
  let count = 0;
  while (messages.trySend({ count })) count++;
  const waiting = messages.sendAsync({ late: 'é', at: new Date(1) });
  expect(messages.trySend({ lost: [1, 2, 3] })).toBe(false);
  expect(() => messages.send({ inner: { text: 'x'.repeat(100) } })).toThrow(RangeError);
  expect(() => messages.sendMany([{ lost: 1 }, { inner: { run() {} } }])).toThrow(TypeError);
  expect(messages.receiveMany()).toEqual(Array.from({ length: count }, (_, count) => ({ count })));
  await waiting;
  messages.send({ inner: { text: 'x' } });
  expect(messages.receiveMany()).toEqual([{ late: 'é', at: new Date(1) }, { inner: { text: 'x' } }]);
});

test('a batch is split where its next message does not fit, and its getters still run once', () => {
  const messages = channel({ capacity: 2 ** 13 });
  const lengths = [300, 1000, 10, 10, 1000, 0];
  let reads = 0;
  const message = (length: number) => ({
    get text() {
      reads++;
      return 'x'.repeat(length);
    },
  });
  messages.sendMany(lengths.map(message));
  expect([messages.receiveMany(), reads]).toEqual([lengths.map((length) => ({ text: 'x'.repeat(length) })), 6]);
});

test.for([512, 2 ** 16])(
  'the messages of a batch share nothing, and can be received in parts (%i bytes)',
  (capacity) => {
    const [at, bytes] = [new Date(5), Uint8Array.of(1)];
    const batch = Array.from({ length: capacity === 512 ? 6 : 20 }, (_, id) =>
      id < 18 ? { id, at } : { id, at: bytes },
    );
    const messages = channel<(typeof batch)[0]>({ capacity });
    messages.sendMany(batch);
    const received = [messages.receive()!, ...messages.receiveMany(2), ...messages.receiveMany()];
    expect(received).toEqual(batch);
    expect(new Set(received.map((message) => message.at)).size).toBe(batch.length);
  },
);

test('a batch of all forms keeps its order', () => {
  const batch = [{ a: 1 }, [2], new Date(3), new Set([4]), { a: 5 }, 'six', Uint8Array.of(7), 8n, 9];
  const messages = channel();
  messages.sendMany(batch);
  expect([messages.receive(), ...messages.receiveMany()]).toEqual(batch);
});

describe.for([
  ['an object', () => ({ 0: 0 }), {}],
  ['a record', () => ({ 0: 0 }), { type: { 0: 'u8' } }],
  ['a Buffer', () => Buffer.alloc(1), {}],
] as const)('%s that is reused keeps the value of each write', ([, create, options]) => {
  const NUMBERS = [...Array(100).keys()];
  const numbersIn = (messages: Channel) => Array.fromAsync(messages, (message) => (message as number[])[0]);

  test('to a Node.js stream', async () => {
    const [messages, chunk] = [channel({ capacity: 256, ...options }), create()];
    const stream = messages.createWriteStream({ objectMode: !Buffer.isBuffer(chunk) });
    for (const number of NUMBERS.slice(0, -1)) stream.write(Object.assign(chunk, { 0: number }));
    stream.end(Object.assign(chunk, { 0: 99 }));
    chunk[0] = 255;
    expect(await numbersIn(messages)).toEqual(NUMBERS);
  });

  test('to a web stream', async () => {
    const [messages, chunk] = [channel({ capacity: 256, ...options }), create()];
    const writer = messages.writableWebStream().getWriter();
    for (const number of NUMBERS) void writer.write(Object.assign(chunk, { 0: number }));
    void writer.close();
    expect(await numbersIn(messages)).toEqual(NUMBERS);
  });
});
