/** Typed arrays as the items and results of a map. */
import { types } from 'node:util';
import { typeName } from '../memory/quoted.ts';
import { getName } from '../values/buffers.ts';
import { hasLargeBuffer } from '../values/views.ts';

/** Any typed array. */
export interface NumericArray extends ArrayBufferView, ArrayLike<number | bigint> {
  set(values: ArrayLike<unknown>, offset?: number): void;
  slice(start?: number, end?: number): NumericArray;
  subarray(start?: number, end?: number): NumericArray;
}

interface NumericArrayClass {
  readonly BYTES_PER_ELEMENT: number;
  new (source: number | NumericArray): NumericArray;
  new (buffer: ArrayBufferLike, byteOffset: number, length: number): NumericArray;
}

export function isNumericArray(value: unknown): value is NumericArray {
  return types.isTypedArray(value);
}

export function isShared(array: NumericArray): boolean {
  return types.isSharedArrayBuffer(array.buffer);
}

/** The built-in class: a subclass may have another constructor, and the `slice` of a Buffer does not copy. */
export function classOf(array: NumericArray): NumericArrayClass {
  return Reflect.get(globalThis, typeName(array));
}

/** A typed array in a form that structured clone carries at any offset and length (values/views.ts). */
export type PortableArray = NumericArray | Span;

interface Span {
  readonly type: string;
  readonly buffer: ArrayBufferLike;
  readonly byteOffset: number;
  readonly length: number;
}

/** A view is cloned faster than a span, so it is replaced only if its buffer is large. */
export function toPortable(array: NumericArray): PortableArray {
  if (!hasLargeBuffer(array)) return array;
  return { type: getName.call(array), buffer: array.buffer, byteOffset: array.byteOffset, length: array.length };
}

export function fromPortable(array: PortableArray): NumericArray {
  if (isNumericArray(array)) return array;
  const Class: NumericArrayClass = Reflect.get(globalThis, array.type);
  return new Class(array.buffer, array.byteOffset, array.length);
}
