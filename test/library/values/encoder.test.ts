/** The encoder either gives up on a value, or its record decodes to the value's structured clone. */
import { getHeapStatistics, setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import fc from 'fast-check';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Decoder, decoderOf } from '../../../src/library/values/decoder.ts';
import { Encoder, encodeValue } from '../../../src/library/values/encoder.ts';
import { recordMemoryOf } from '../../../src/library/values/encoding.ts';
import structureOf from '../pool/structure.ts';
import { recipes } from './generated.ts';

const RULES = { maxBytes: 2 ** 27, maxParts: 2 ** 27, keepsBuffers: false, trimsViews: false, readsProxies: false };

function roundTrip(value: unknown, rules = RULES): unknown {
  const record = encodeValue(value, rules)?.takeText();
  expect(record).toBeTypeOf('string');
  return decoderOf(record!).next();
}

/** The record travels in both ways: as text, and straight into shared memory. */
function expectClone(value: unknown): void {
  const expected = structureOf(structuredClone(value));
  expect(structureOf(roundTrip(value))).toBe(expected);
  const encoder = encodeValue(value, RULES)!;
  const end = 8 + encoder.length;
  const memory = recordMemoryOf(new Uint8Array(new SharedArrayBuffer(end)));
  encoder.moveTo(memory, 8);
  expect(structureOf(new Decoder(memory, 8, end).next())).toBe(expected);
}

const units = fc.oneof(fc.constantFrom(...'\0",\\ \nÿĀ€', '\ud800', '\udfff'), fc.nat(0xffff).map(String.fromCharCode));
const strings = fc.oneof(
  fc.string(),
  fc.string({ unit: units }),
  fc
    .tuple(fc.constantFrom(0, 3, 4, 15, 27, 28, 39, 40, 255, 2047, 2048), units)
    .map(([n, last]) => 'a'.repeat(n) + last),
);
const keys = fc.oneof(strings, fc.constantFrom('__proto__', 'toString', 'toJSON', '0', '7', '-1', '4294967295', ''));
const integers = fc
  .tuple(fc.nat(33), fc.constantFrom(-1, 0, 1), fc.constantFrom(-1, 1))
  .map(([bits, offset, sign]) => sign * (2 ** bits + offset));
const leaves = fc.oneof(
  strings,
  integers,
  fc.double(),
  fc.bigInt({ min: -(2n ** 127n), max: 2n ** 127n }),
  fc.constantFrom(undefined, null, true, false, -0, Number.NaN),
  fc.date({ noInvalidDate: false }),
  fc.uint8Array({ minLength: 1 }),
  fc.float64Array({ minLength: 1 }),
);
const { tree } = fc.letrec((tie) => ({
  tree: fc.oneof(
    { maxDepth: 4 },
    leaves,
    fc.array(tie('tree'), { maxLength: 5 }),
    fc.array(fc.double(), { maxLength: 5 }),
    fc.array(fc.tuple(keys, tie('tree')), { maxLength: 5 }).map(Object.fromEntries),
  ),
}));

test('every tree of plain data is encoded, and arrives as its structured clone', () => {
  fc.assert(fc.property(tree, expectClone), { seed: 200, numRuns: 1500 });
});

test('any other value is either left to V8, or arrives as its structured clone', () => {
  const outcomes = fc.sample(recipes({ hasBuffers: true }), { seed: 200, numRuns: 300 }).map((recipe) => {
    const value = recipe([]);
    if (encodeValue(value, RULES) === undefined) return 'left';
    expectClone(value);
    return 'encoded';
  });
  expect(new Set(outcomes).size).toBe(2);
});

test('an object is the same however often its keys have come', () => {
  const wide = Array.from({ length: 40 }, (_, at) => `column ${at}`);
  const lists = [[], ['3', '70000'], ['3', '__proto__', '007'], ['é', '€'], wide, [...wide, 'valueOf', '__proto__']];
  const beyondLiterals = Array.from({ length: 130 }, (_, at) => `column ${at}`);
  lists.push(beyondLiterals, ['7', '__proto__', ...beyondLiterals, 'constructor']);
  for (const names of lists) {
    const value = Object.fromEntries(names.map((name, at) => [name, [at]]));
    const copies = roundTrip(Array.from({ length: 1100 }, () => structuredClone(value))) as object[];
    expect(new Set(copies.map(structureOf))).toEqual(new Set([structureOf(value)]));
  }
});

test('each value of a record can be decoded by itself, also after the encoder has given up on the next', () => {
  const decodesAlone = fc.property(fc.array(tree, { maxLength: 6 }), tree, (values, last) => {
    const encoder = new Encoder(RULES);
    const offsets = values.map((value) => {
      const { offset } = encoder;
      expect(encoder.add(value)).toBe(true);
      return offset;
    });
    const { length: byteLength } = encoder;
    expect(encoder.add([{ last }, new Map()])).toBe(false);
    const memory = recordMemoryOf(Buffer.from(encoder.takeText(), 'latin1'));
    expect(memory.bytes.length).toBe(byteLength);
    for (const [at, value] of values.entries())
      expect(structureOf(new Decoder(memory, offsets[at], byteLength).next())).toBe(structureOf(value));
  });
  fc.assert(decodesAlone, { seed: 200, numRuns: 200 });
});

class Row {
  id = 1;
}

class Day extends Date {
  name = 'Monday';
  override getTime() {
    return 42;
  }
}

test.for<[string, () => unknown]>([
  ['an instance', () => new Row()],
  ['an object without a prototype', () => Object.assign(Object.create(null), { id: 1 })],
  ['an object with inherited fields', () => Object.assign(Object.create({ inherited: 1 }), { id: 1 })],
  ['an object with a field named constructor', () => ({ constructor: 'mine' })],
  ['hidden fields and symbols', () => Object.defineProperty({ [Symbol()]: 1 }, 'hidden', { value: 1 })],
  ['objects of another realm', () => runInNewContext('({ at: new Date(3) })')],
  ['a subclass of Date', () => new Day(5)],
  ['a dictionary', () => Object.fromEntries(Array.from({ length: 12_000 }, (_, id) => [`key ${id}`, id]))],
  ['a long list', () => Array.from({ length: 20_000 }, (_, id) => ({ id, name: `user ${id}` }))],
  ['199 levels', () => Array.from({ length: 199 }).reduce((inner) => ({ inner }), 0)],
  [
    'a getter that deletes the next field',
    () => ({
      get first() {
        return Reflect.deleteProperty(this, 'toString');
      },
      toString: 2,
    }),
  ],
])('it encodes %s', ([, create]) => {
  expect(structureOf(roundTrip(create()))).toBe(structureOf(structuredClone(create())));
});

class Registry extends Map {
  label = 'users';
  override get [Symbol.toStringTag]() {
    return 'Registry';
  }
}

const objects = Array.from({ length: 100 }, () => ({}));
const bytes = new Uint8Array(8);

test.for<[string, unknown]>([
  ['a hole', Object.assign(new Array(2), { 0: 1 })],
  ['a hole in a long array', new Array(200).fill(1, 0, 199)],
  ['a named property of an array', Object.assign([1], { unit: 'm' })],
  ['a named property of a long array', Object.assign(new Array(200).fill(1), { unit: 'm' })],
  ['a repeated object', [objects[0], objects[0]]],
  ['an early object that is repeated late', [...objects, objects[0]]],
  ['a late object that is repeated', [...objects, objects[99]]],
  ['two views of one buffer', [bytes, new Int32Array(bytes.buffer)]],
  ['a part of a buffer', bytes.subarray(1)],
  ['shared memory', new Int32Array(new SharedArrayBuffer(4))],
  ['a boxed string', Object('text')],
  ['a boxed number with a field', Object.assign(Object(1), { unit: 'm' })],
  ['a subclass of Map', new Registry()],
  ['an error with fields', Object.assign(new Error('failed'), { code: 'E' })],
  ['a proxy', new Proxy({}, { get: () => expect.unreachable() })],
  ['a huge bigint', 1n << 1_000_000n],
  ['201 levels', Array.from({ length: 201 }).reduce((inner) => [inner], 0)],
  ['keys of more than 256 KiB', { ['k'.repeat(2 ** 18)]: 1 }],
])('it gives up on %s', ([, value]) => {
  expect(encodeValue({ value }, RULES)).toBeUndefined();
});

test('a record keeps to its limits', () => {
  const rules = { ...RULES, maxBytes: 5000, maxParts: 10 };
  const lengths = Array.from(
    { length: 40 },
    (_, less) => encodeValue({ text: 'x'.repeat(5000 - less) }, rules)?.length,
  );
  expect(Math.max(...lengths.filter((length) => length !== undefined))).toBe(5000);
  expect([9, 10].map((length) => encodeValue({ list: Array(length).fill(0) }, rules) !== undefined)).toEqual([
    true,
    false,
  ]);
});

test('a getter may encode other values, also of the same kind, or throw', () => {
  const inner = { row: { id: 2 }, text: 'y'.repeat(10_000) };
  const outer = [
    { id: 1 },
    {
      get id() {
        expect(() => roundTrip([{ id: 0 }, Object.defineProperty([0], 0, { get: () => JSON.parse('') })])).toThrow(
          SyntaxError,
        );
        return roundTrip(inner);
      },
    },
    { id: 3 },
  ];
  expect(roundTrip(outer)).toEqual([{ id: 1 }, { id: inner }, { id: 3 }]);
});

test('mocked dates and a polluted prototype change nothing', () => {
  const value = { at: new Date(7), fresh: [1] };
  vi.useFakeTimers({ now: 99, toFake: ['Date'] });
  Object.assign(Object.prototype, { toJSON: () => 'polluted' });
  let copy: unknown;
  try {
    copy = decoderOf(encodeValue(value, RULES)!.takeText()).next();
  } finally {
    Reflect.deleteProperty(Object.prototype, 'toJSON');
    vi.useRealTimers();
  }
  expect(copy).toStrictEqual(value);
});

test('keys that never repeat arrive intact, also if their hashes collide, and are not kept', () => {
  setFlagsFromString('--expose-gc');
  onTestFinished(() => setFlagsFromString('--no-expose-gc'));
  const collect = runInNewContext('gc');
  const usedBytes = () => {
    collect();
    return getHeapStatistics().used_heap_size;
  };
  const before = usedBytes();
  for (let id = 0; id < 40_000; id++) {
    const key = `${id}`.padStart(400, 'k');
    const [arrived] = Object.keys(decoderOf(encodeValue({ [key]: id }, RULES)!.takeText()).next() as object);
    if (arrived !== key) expect(arrived).toBe(key);
  }
  expect(usedBytes() - before).toBeLessThan(2 ** 23);
});
