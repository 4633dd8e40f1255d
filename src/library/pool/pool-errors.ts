/** Carries errors between threads. `structuredClone` alone drops an error's `code`, its fields and a custom `name`. */
import { inspect, types } from 'node:util';
import { codedError, type ErrorCode } from '../memory/errors.ts';
import { cloneValue } from '../threads/clone.ts';
import { requireCloneableViews } from './pool-views.ts';

/** A value in a form that can be posted. It has the same cycles as the value. */
export type Packed = { readonly value: unknown } | PackedObject;

interface PackedObject {
  /** A key of `BLANKS`. */
  readonly type: string;
  readonly fields: [key: string, value: Packed, enumerable: boolean][];
}

const ERROR_CLASSES = [EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError, Error];

/** Makes an object without fields, by the name of its built-in class. */
const BLANKS: Readonly<Record<string, () => object>> = {
  ...Object.fromEntries(ERROR_CLASSES.map((Class) => [Class.name, () => new Class()])),
  AggregateError: () => new AggregateError([]),
  DOMException: () => new DOMException(),
  Array: () => [],
  Object: () => ({}),
};

/** Copied also if an error inherits them, as its own class does not exist in the other thread. */
const INHERITED = ['name', 'message', 'stack', 'code', 'cause'];

export function isError(value: unknown): value is Error {
  return typeof value === 'object' && (value instanceof Error || types.isNativeError(value));
}

/** Never throws: fields that cannot be copied are left out, and such a value as a whole becomes an Error. */
export function pack(value: unknown): Packed {
  try {
    return packValue(value, new Map());
  } catch {
    return packValue(codedError('ERR_CROSSCORE_TASK_FAILED', describe(value)), new Map());
  }
}

function packValue(value: unknown, seen: Map<unknown, Packed>): Packed {
  const known = seen.get(value);
  if (known) return known;
  const type = typeOf(value);
  if (type === undefined) {
    requireCloneableViews(value);
    return { value: Buffer.isBuffer(value) ? value : cloneValue(value) }; // still a Buffer for `notesOn`
  }
  const object = value as Record<string, unknown>;
  const packed: PackedObject = { type, fields: [] };
  seen.set(value, packed);
  const inherited = isError(value) ? INHERITED.filter((key) => key in object) : [];
  for (const key of new Set([...Object.getOwnPropertyNames(object), ...inherited])) {
    try {
      const enumerable = Object.getOwnPropertyDescriptor(object, key)?.enumerable ?? false;
      packed.fields.push([key, packValue(object[key], seen), enumerable]);
    } catch {} // a function, say, or a getter that throws
  }
  return packed;
}

/** The nearest built-in class of an error, array or plain object; undefined for values that are cloned as they are. */
function typeOf(value: unknown): string | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (isError(value))
    return [AggregateError, DOMException, ...ERROR_CLASSES].find((Class) => value instanceof Class)?.name ?? 'Error';
  if (Array.isArray(value)) return 'Array';
  return [Object.prototype, null].includes(Object.getPrototypeOf(value)) ? 'Object' : undefined;
}

export function unpack(packed: Packed, seen: Map<Packed, object> = new Map()): unknown {
  if ('value' in packed) return packed.value;
  const known = seen.get(packed);
  if (known) return known;
  const object = BLANKS[packed.type]();
  seen.set(packed, object);
  for (const [key, value, enumerable] of packed.fields) {
    const configurable = !(Array.isArray(object) && key === 'length');
    Object.defineProperty(object, key, { value: unpack(value, seen), enumerable, configurable, writable: true });
  }
  return object;
}

/** The message of whatever was thrown. Never throws. */
export function describe(thrown: unknown): string {
  try {
    const message = typeof thrown === 'string' ? thrown : (thrown as Partial<Error> | undefined)?.message;
    return typeof message === 'string' ? message : inspect(thrown, { breakLength: Number.POSITIVE_INFINITY });
  } catch {
    return 'a value that cannot be read';
  }
}

/** @param what - `item 17`, `the call`. */
export function failure(code: ErrorCode, what: string, cause: unknown): Error {
  return codedError(code, `${what} failed: ${describe(cause)}`, { cause });
}

/** Names the first of `values` that cannot be posted: `item 17`. `first` is the index of `values[0]` in its map. */
export function uncloneableItem(values: readonly unknown[], first: number): string | undefined {
  for (const [at, value] of values.entries()) {
    try {
      requireCloneableViews(value);
      cloneValue(value);
    } catch {
      return `item ${first + at}`;
    }
  }
}
