/** Tells the kinds of a value's parts apart. */
import { inspect } from 'node:util';
import { LAYOUT_VERSION } from '../control.ts';
import { typeName } from '../memory/quoted.ts';
import { cloneValue } from './clone.ts';

/** Up to this length, listing an array's keys is faster than inspecting it. */
const MAX_LISTED_LENGTH = 128;
const WITHOUT_ELEMENTS = { maxArrayLength: 0, depth: 0, showHidden: false, customInspect: false, getters: false };

/** Whether it is a plain object of this realm. Reading `constructor` would be faster, but a field may have that name. */
export function hasObjectPrototype(object: object): boolean {
  return Object.getPrototypeOf(object) === Object.prototype;
}

/** An assignment may call an inherited setter, or fail if a prototype is frozen. */
export function defineField(object: object, key: string, value: unknown): void {
  Object.defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
}

/** It may be of another realm. */
export function isPlainObject(object: object): boolean {
  const prototype = Object.getPrototypeOf(object);
  return (prototype === null || Object.getPrototypeOf(prototype) === null) && typeName(object) === 'Object';
}

/** Whether it is a plain object or an instance of one of the program's classes, whose clone has its fields and nothing else. */
export function isOrdinary(object: object): boolean {
  // The platform's objects have the name of a global class, no fields, or their class in a field.
  const hasTag = Object.prototype.toString.call(object) !== '[object Object]';
  if (hasTag && typeName(object) in globalThis) return false;
  return (Object.keys(object).length > 0 && !hasClassInField(object)) || isPlainObject(object);
}

/** As an ordinary field, the function could not be copied anyway. */
function hasClassInField(object: object): boolean {
  const field = Object.getOwnPropertyDescriptor(object, 'constructor');
  return field?.enumerable === true && typeof field.value === 'function';
}

export function hasOwnGetter(object: object): boolean {
  return Object.keys(object).some((key) => Object.getOwnPropertyDescriptor(object, key)?.get !== undefined);
}

/** Whether it is a shared object, opened or not. Importing its class would slow down the start of every thread. */
export function isHandle(object: object): boolean {
  return Object.hasOwn(object, 'seats') && Object.getOwnPropertyDescriptor(object, 'layout')?.value === LAYOUT_VERSION;
}

/** Whether it has neither holes nor named properties. Indices come first among the keys. */
export function isDense(array: readonly unknown[]): boolean {
  const { length } = array;
  const keys = Object.keys(array);
  return keys.length === length && (length === 0 || keys[length - 1] === `${length - 1}`);
}

/** Whether `slice` copies all of it, and is the fastest way to do so. */
export function isSimpleArray(array: readonly unknown[]): boolean {
  const { length } = array;
  // `slice` reads `constructor`, which may be a field.
  if (Object.hasOwn(array, 'constructor') || array.constructor !== Array) return false;
  if (length <= MAX_LISTED_LENGTH) return isDense(array);
  // With `in`, V8 would convert the caller's array to the most general kind that this line has seen.
  const mayBeSparse = !(Object.hasOwn(array, length >>> 1) && Object.hasOwn(array, length >>> 2));
  return !mayBeSparse && !hasNamedProperties(array, length);
}

/** A shallow copy without the fields whose getters throw. */
export function readableFields(object: object): object {
  const fields: [string, unknown][] = [];
  for (const key of Object.keys(object)) {
    try {
      fields.push([key, Reflect.get(object, key)]);
    } catch {
      // The field is left out.
    }
  }
  return Object.fromEntries(fields);
}

/** A shallow copy of any array, with its holes and named properties. */
export function copyByKeys(array: readonly unknown[]): unknown[] {
  const copy = new Array(array.length);
  for (const [key, value] of Object.entries(array)) {
    if (key in Array.prototype) defineField(copy, key, value);
    else copy[key as never] = value;
  }
  return copy;
}

/**
 * JavaScript lists named properties only together with all elements. `inspect` can skip those, and prints `name: value`.
 *
 * @param count - the number of its elements that are no holes.
 */
export function hasNamedProperties(array: readonly unknown[], count: number): boolean {
  if (array.length <= MAX_LISTED_LENGTH) return Object.values(array).length !== count;
  return inspect(array, WITHOUT_ELEMENTS).includes(':');
}

/** Returns undefined if the clone would be an object of Node.js, or would lack contents that are not in fields. */
export function cloneAsPlain(object: object): object | undefined {
  const hasFields = Object.keys(object).length > 0;
  if (!hasFields && (typeName(object) !== 'Object' || 'toJSON' in object)) return undefined;
  try {
    const clone = cloneValue(object);
    return isPlainObject(clone) ? clone : undefined;
  } catch {
    return undefined;
  }
}
