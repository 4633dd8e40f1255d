import { describe, expect, expectTypeOf, test } from 'vitest';
import {
  checkedValues,
  checkedValuesSource,
  describe as described,
  FIELD_TYPES,
  type Fields,
  floats,
  generate,
  parseFields,
  type RecordOf,
  recordSource,
  rejectField,
  rejectValue,
  SCALAR_ARRAYS,
} from '../../src/library/queues/fields.ts';

function generated(fields: Fields, record: unknown) {
  const values = Object.keys(fields).map((_, i) => `v${i}`);
  const source = `(record) => { ${checkedValuesSource(fields)} return [${values}]; }`;
  return generate<(record: unknown) => unknown[]>(fields, {}, source)!(record);
}

describe.each([
  ['the loop', checkedValues],
  ['generated code', generated],
])('%s', (_, check) => {
  test.each([
    ['i8', [-128, 127], [-129, 128, 0.5, Number.NaN]],
    ['u8', [0, 255], [-1, 256]],
    ['i16', [-32768, 32767], [-32769, 32768]],
    ['u16', [0, 65535], [-1, 65536]],
    ['i32', [-(2 ** 31), 2 ** 31 - 1], [2 ** 31, Number.POSITIVE_INFINITY]],
    ['u32', [0, 2 ** 32 - 1], [-1, 2 ** 32]],
    ['f32', [-0, 0.5, Number.NaN, Number.NEGATIVE_INFINITY, 2 ** 128 - 2 ** 104], [2 ** 128 - 2 ** 103, -1e39]],
    ['f64', [-0, 0.1, Number.NaN, Number.MAX_VALUE], []],
    ['i64', [-(2n ** 63n), 2n ** 63n - 1n], [2n ** 63n]],
    ['u64', [0n, 2n ** 64n - 1n], [-1n, 2n ** 64n]],
  ] as const)('%s accepts what its array can hold', (type, good, bad) => {
    const array = new SCALAR_ARRAYS[type](1);
    for (const x of good) {
      [array[0]] = check({ x: type }, { x }) as never[];
      expect(array[0]).toBe(x);
    }
    for (const x of bad) expect(() => check({ x: type }, { x })).toThrow(RangeError);
    for (const x of ['1', null, undefined, true, Object.create(null), typeof good[0] === 'number' ? 1n : 1])
      expect(() => check({ x: type }, { x })).toThrow(/^Expected field 'x' to be a/);
  });

  test('rejects what is no record, and missing or undeclared fields', () => {
    const fields = { on: 'boolean', name: 'string' } as const;
    expect(check(fields, { name: 'a', on: false })).toEqual([false, 'a']);
    expect(() => check(fields, null)).toThrow('Expected an object with on, name, found null.');
    expect(() => check(fields, { on: 1, name: 'a' })).toThrow("Expected field 'on' to be true or false, found 1.");
    expect(() => check(fields, { on: true })).toThrow("Expected field 'name' to be a string, found undefined.");
    expect(() => check(fields, { on: true, name: 'a', toString: 1 })).toThrow("The field 'toString' is not declared");
    class Lamp {
      on = true;
      watts = 5;
      get name() {
        return 'a';
      }
    }
    expect(() => check(fields, new Lamp())).toThrow("The field 'watts' is not declared");
    expect(() => check(fields, { on: true, nam: 'a' })).toThrow(TypeError);
  });
});

test('a name is never code', () => {
  const names = ['"]; throw 1; //', "'", '\\', '\n\u2028', '`', '', '0', 'constructor', 'record', '*/'];
  const fields = parseFields(Object.fromEntries(names.map((name) => [name, 'u8'])));
  const record = generate<object>(fields, {}, recordSource(fields, String))!;
  expect(Object.keys(record)).toEqual(Object.keys(fields));
  expect(generated(fields, record)).toEqual(names.map((_, i) => i));
});

test('a declaration is checked and copied', () => {
  const declared = { x: 'f64' };
  const fields = parseFields(declared);
  declared.x = 'u8';
  expect(structuredClone(fields)).toEqual({ x: 'f64' });
  expect(() => parseFields({})).toThrow('Expected 1 to 1024 fields, found 0');
  expect(() => parseFields(['f64'])).toThrow('found an Array');
  expect(() => parseFields({ x: 'toString' })).toThrow("Expected the type of field 'x' to be one of i8, u8,");
  expect(() => parseFields({ ['__proto__']: 'u8' })).toThrow('cannot be named __proto__');
});

test('an error shows a value without calling its methods', () => {
  const hostile = { toString: () => expect.unreachable() };
  expect([hostile, () => {}, new Map(), '1'].map(described)).toEqual(['an Object', 'a function', 'a Map', "'1'"]);
  expect(() => rejectValue('an item', FIELD_TYPES.f64, hostile)).toThrow('Expected an item to be a number');
  expect(() => rejectValue('an item', floats(16, 65520), 1e5)).toThrow('range of a 16-bit float, found 100000');
  expect(() => rejectField({ x: 'u8' }, 'x', hostile)).toThrow(TypeError);
});

expectTypeOf<RecordOf<{ x: 'f32'; n: 'u64'; on: 'boolean' }>>().toEqualTypeOf<{ x: number; n: bigint; on: boolean }>();

test('a record has at most 1,024 fields', () => {
  const fields = (length: number) => Object.fromEntries(Array.from({ length }, (_, at) => [`f${at}`, 'i32' as const]));
  expect(() => parseFields(fields(1024))).not.toThrow();
  expect(() => parseFields(fields(1025))).toThrow('1 to 1024 fields');
});
