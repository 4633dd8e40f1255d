/** Errors in a copy. A structured clone alone drops an error's `code`, its other fields and a custom `name`. */
import { types } from 'node:util';
import { typeName } from '../memory/quoted.ts';

/** An error, taken apart. */
export interface ErrorNote {
  /** It stands for the error in the value, and has only its stack and message. */
  readonly blank: Error;
  /** The name of its nearest built-in class. */
  readonly type: string;
  readonly fields: Record<string, unknown>;
  /** The keys of the fields that are not enumerable. */
  readonly hidden: readonly string[];
}

const CLASSES = [AggregateError, EvalError, RangeError, ReferenceError, SyntaxError, TypeError, URIError];
/** These are copied also if an error inherits them, as its own class does not exist in the other thread. */
const INHERITED = ['name', 'message', 'stack', 'code', 'cause'];

export function isError(value: unknown): value is Error {
  return typeof value === 'object' && (value instanceof Error || types.isNativeError(value));
}

/** The fields of the note are still those of the error. It leaves out one whose getter throws. */
export function takeErrorApart(error: Error): ErrorNote {
  const type = typeOf(error);
  const blank = createBlank();
  const fields: [string, unknown][] = [];
  const hidden: string[] = [];
  const keys = Object.getOwnPropertyNames(error);
  for (const key of INHERITED) if (key in error && !keys.includes(key)) keys.push(key);
  for (const key of keys) {
    let field: unknown;
    try {
      field = Reflect.get(error, key);
    } catch {
      continue;
    }
    const isHidden = !Object.prototype.propertyIsEnumerable.call(error, key);
    if (isHidden && typeof field === 'string') {
      if (key === 'stack') blank.stack = field;
      if (key === 'message' && (field !== '' || type === 'DOMException')) define(blank, key, field, false);
      if (key === 'stack' || key === 'message' || (key === 'name' && field === type)) continue;
    }
    fields.push([key, field]);
    if (isHidden) hidden.push(key);
  }
  return { blank, type, fields: Object.fromEntries(fields), hidden };
}

export function restoreError({ blank, type, fields, hidden }: ErrorNote): void {
  if (type !== 'Error') Object.setPrototypeOf(blank, Reflect.get(globalThis, type).prototype);
  for (const key of Object.keys(fields)) define(blank, key, fields[key], !hidden.includes(key));
}

function typeOf(error: Error): string {
  if (typeName(error) === 'DOMException') return 'DOMException';
  // An error of another realm is recognized by its name.
  const isOfClass = (Class: (typeof CLASSES)[number]): boolean =>
    error instanceof Error ? error instanceof Class : (error as Error).name === Class.name;
  return CLASSES.find(isOfClass)?.name ?? 'Error';
}

/** Capturing a stack would take longer than all the rest. */
function createBlank(): Error {
  const limit = Error.stackTraceLimit;
  Reflect.set(Error, 'stackTraceLimit', undefined);
  const blank = new Error();
  Reflect.set(Error, 'stackTraceLimit', limit);
  return blank;
}

/** An assignment would fail for `__proto__`, and for the name of a DOMException. */
function define(error: Error, key: string, value: unknown, enumerable: boolean): void {
  Object.defineProperty(error, key, { value, enumerable, writable: true, configurable: true });
}
