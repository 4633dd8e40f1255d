/**
 * Declared fields: `{ x: 'f64', id: 'u32' }`. A declaration is plain data, so it survives `postMessage`.
 *
 * A loop over field names takes several times as long as code that spells them out, so readers and writers are generated.
 * Each has a fallback for programs that forbid code generation. Names enter generated code only as JSON strings.
 */
import { rangeError, typeError } from '../memory/errors.ts';
import { quoted, typeName } from '../memory/quoted.ts';

/** The JavaScript type of each field type. */
export interface FieldValues {
  i8: number;
  u8: number;
  i16: number;
  u16: number;
  i32: number;
  u32: number;
  f32: number;
  f64: number;
  i64: bigint;
  u64: bigint;
  boolean: boolean;
  string: string;
}

export type FieldType = keyof FieldValues;
/** The types of a fixed size. */
export type ScalarType = Exclude<FieldType, 'string'>;

/** The type of each field of a record, by name. */
export type Fields<Type extends FieldType = FieldType> = Readonly<Record<string, Type>>;

/** The object that a declaration of fields describes. */
export type RecordOf<F extends Fields> = { -readonly [Name in keyof F]: FieldValues[F[Name]] };

/** The values that a type can hold. */
export interface ValueRange {
  readonly typeOf: 'number' | 'bigint' | 'boolean' | 'string';
  /** For errors: `a whole number from 0 to 255`. */
  readonly expected: string;
  readonly accepts: (value: unknown) => boolean;
}

function integers(min: number, max: number): ValueRange {
  return {
    typeOf: 'number',
    expected: `a whole number from ${min} to ${max}`,
    accepts: (value) => typeof value === 'number' && value >= min && value <= max && Math.trunc(value) === value,
  };
}

function bigints(min: bigint, max: bigint): ValueRange {
  return {
    typeOf: 'bigint',
    expected: `a bigint from ${min} to ${max}`,
    accepts: (value) => typeof value === 'bigint' && value >= min && value <= max,
  };
}

/**
 * A narrow float rounds to its precision, which is what its declaration asks for, but never to Infinity.
 *
 * @param overflow - the smallest number that would.
 */
export function floats(bits: number, overflow: number): ValueRange {
  return {
    typeOf: 'number',
    expected: `a number in the range of a ${bits}-bit float`,
    accepts: (value) => typeof value === 'number' && (Math.abs(value) < overflow || !Number.isFinite(value)),
  };
}

export const FIELD_TYPES: Readonly<Record<FieldType, ValueRange>> = {
  i8: integers(-(2 ** 7), 2 ** 7 - 1),
  u8: integers(0, 2 ** 8 - 1),
  i16: integers(-(2 ** 15), 2 ** 15 - 1),
  u16: integers(0, 2 ** 16 - 1),
  i32: integers(-(2 ** 31), 2 ** 31 - 1),
  u32: integers(0, 2 ** 32 - 1),
  f32: floats(32, 2 ** 128 - 2 ** 103),
  f64: { typeOf: 'number', expected: 'a number', accepts: (value) => typeof value === 'number' },
  i64: bigints(-(2n ** 63n), 2n ** 63n - 1n),
  u64: bigints(0n, 2n ** 64n - 1n),
  boolean: { typeOf: 'boolean', expected: 'true or false', accepts: (value) => typeof value === 'boolean' },
  string: { typeOf: 'string', expected: 'a string', accepts: (value) => typeof value === 'string' },
};

/** The typed array that stores each type. A boolean is stored as 0 or 1. */
export const SCALAR_ARRAYS = {
  i8: Int8Array,
  u8: Uint8Array,
  i16: Int16Array,
  u16: Uint16Array,
  i32: Int32Array,
  u32: Uint32Array,
  f32: Float32Array,
  f64: Float64Array,
  i64: BigInt64Array,
  u64: BigUint64Array,
  boolean: Uint8Array,
} as const satisfies Record<ScalarType, unknown>;

const MAX_FIELDS = 1024;

/** Checks a declaration. Returns a frozen copy, which the caller can no longer change. */
export function parseFields(declared: unknown): Fields {
  const entries = typeName(declared) === 'Object' ? Object.entries(declared as object) : undefined;
  if (!entries)
    throw typeError(`Expected fields such as { x: 'f64', id: 'u32' }, found ${describe(declared)}: declare them.`);
  if (entries.length === 0 || entries.length > MAX_FIELDS)
    throw rangeError(`Expected 1 to ${MAX_FIELDS} fields, found ${entries.length}: write { x: 'f64' }, for example.`);
  for (const [name, type] of entries) {
    if (name === '__proto__') throw typeError('A field cannot be named __proto__. Choose another name.');
    if (typeof type !== 'string' || !Object.hasOwn(FIELD_TYPES, type))
      throw typeError(
        `Expected the type of field '${name}' to be one of ${Object.keys(FIELD_TYPES).join(', ')}, found ${describe(type)}.`,
      );
  }
  return Object.freeze(Object.fromEntries(entries));
}

/** A value for an error message, without calling any of its methods. */
export function describe(value: unknown): string {
  if (typeof value === 'function') return 'a function';
  if (typeof value !== 'object' || value === null) return quoted(value);
  const type = typeName(value);
  return `${/^[AEIO]/.test(type) ? 'an' : 'a'} ${type}`;
}

/**
 * Throws a RangeError for a value of the right JavaScript type, otherwise a TypeError.
 *
 * @param what - `field 'x'`.
 */
export function rejectValue(what: string, range: ValueRange, value: unknown): never {
  const message = `Expected ${what} to be ${range.expected}, found ${describe(value)}.`;
  throw typeof value === range.typeOf ? rangeError(message) : typeError(message);
}

export function rejectField(fields: Fields, name: string, value: unknown): never {
  if (Object.hasOwn(fields, name)) rejectValue(`field '${name}'`, FIELD_TYPES[fields[name]], value);
  throw typeError(`The field '${name}' is not declared, so it would be lost. Declare it, or leave it out.`);
}

function rejectRecord(fields: Fields, record: unknown): never {
  throw typeError(`Expected an object with ${Object.keys(fields).join(', ')}, found ${describe(record)}.`);
}

function requireDeclared(fields: Fields, record: object): void {
  for (const name in record) if (!Object.hasOwn(fields, name)) rejectField(fields, name, undefined);
}

/** The values of a record in the order of its fields, each read once. Throws for a wrong, missing or undeclared field. */
export function checkedValues(fields: Fields, record: unknown): unknown[] {
  if (typeof record !== 'object' || record === null) rejectRecord(fields, record);
  requireDeclared(fields, record);
  return Object.keys(fields).map((name) => {
    const value = (record as Record<string, unknown>)[name];
    return FIELD_TYPES[fields[name]].accepts(value) ? value : rejectField(fields, name, value);
  });
}

/** `checkedValues` as statements for `generate`: they check the variable `record`, and declare `v0`, `v1` and so on. */
export function checkedValuesSource(fields: Fields): string {
  const names = Object.keys(fields).map((name) => JSON.stringify(name));
  return [
    `if (typeof record !== 'object' || record === null) rejectRecord(fields, record);`,
    // Counting is faster than comparing names. In a plain object, an undeclared field then implies a missing one.
    `let fieldCount = 0; for (const _ in record) fieldCount++;`,
    `if (fieldCount !== ${names.length} || record.constructor !== Object) requireDeclared(fields, record);`,
    ...Object.values(fields).map(
      (type, i) =>
        `const v${i} = record[${names[i]}]; if (!accepts_${type}(v${i})) rejectField(fields, ${names[i]}, v${i});`,
    ),
  ].join('\n');
}

/** An object literal for `generate`. `sourceOf` returns the expression for a field's value. */
export function recordSource(fields: Fields, sourceOf: (index: number, type: FieldType) => string): string {
  const properties = Object.entries(fields).map(([name, type], i) => `${JSON.stringify(name)}: ${sourceOf(i, type)}`);
  return `{ ${properties.join(', ')} }`;
}

/**
 * Evaluates an expression, usually a function, that can use the variables in `scope`. Returns undefined if the program
 * forbids code generation.
 */
export function generate<T>(fields: Fields, scope: Readonly<Record<string, unknown>>, source: string): T | undefined {
  const checks = Object.entries(FIELD_TYPES).map(([type, { accepts }]) => [`accepts_${type}`, accepts]);
  const all = { ...Object.fromEntries(checks), fields, rejectField, rejectRecord, requireDeclared, ...scope };
  try {
    return new Function('scope', `'use strict'; const { ${Object.keys(all)} } = scope; return (${source});`)(all);
  } catch (error) {
    if ((error as Error).name === 'EvalError') return undefined;
    throw error;
  }
}
