/** The methods of typed arrays, Buffer and DataView on simulated memory. Each accesses the same bytes as the real one. */
import { running } from './running.ts';
import {
  ELEMENT,
  localCopy,
  proxyOf,
  rangeOf,
  readBytes,
  TypedArray,
  VIEW_TYPES,
  View,
  viewBehind,
  writeBytes,
} from './views.ts';

type Method = (this: never, ...args: never[]) => unknown;

/** Array.prototype has these in a form that works on any list. */
const GENERIC = [
  ...['at', 'copyWithin', 'entries', 'every', 'fill', 'find', 'findIndex', 'findLast', 'findLastIndex', 'forEach'],
  ...['includes', 'indexOf', 'join', 'keys', 'lastIndexOf', 'reduce', 'reduceRight', 'reverse', 'some', 'values'],
];
/** These read all elements and change none. */
const COPYING = ['filter', 'map', 'toLocaleString', 'toReversed', 'toSorted', 'with'];

function subarray(this: Uint8Array, from?: number, to?: number): Uint8Array {
  const { type, buffer, byteOffset, length, size } = viewBehind(this)!;
  const [start, end] = rangeOf(length, from, to);
  return proxyOf(new View(type, buffer, byteOffset + start * size, end - start), Object.getPrototypeOf(this));
}

/** Calls a built-in method on a copy of the view, and with copies of its arguments. */
function onCopy(prototype: object, name: string): Method {
  return function (this: Uint8Array, ...args: unknown[]) {
    return Reflect.get(prototype, name).apply(localCopy(this), args.map(localCopy));
  };
}

/** Likewise, and writes the copy back. */
function inPlace(prototype: object, name: string): Method {
  return function (this: Uint8Array, ...args: unknown[]) {
    this.set(Reflect.get(prototype, name).apply(localCopy(this), args));
    return this;
  };
}

const TYPED_ARRAY: Readonly<Record<string, Method>> = {
  ...Object.fromEntries(GENERIC.map((name) => [name, Reflect.get(Array.prototype, name)])),
  ...Object.fromEntries(COPYING.map((name) => [name, onCopy(TypedArray.prototype, name)])),
  sort: inPlace(TypedArray.prototype, 'sort'),
  subarray,
  slice(this: Uint8Array, from?: number, to?: number) {
    return localCopy(subarray.call(this, from, to));
  },
  set(this: Uint8Array, source: ArrayLike<number>, offset = 0) {
    const at = Math.trunc(offset) || 0;
    if (at < 0 || at + source.length > this.length) throw new RangeError('offset is out of bounds');
    const values = localCopy(source); // the two may overlap
    for (let i = 0; i < values.length; i++) this[at + i] = values[i];
  },
};

function bytesOf(array: Uint8Array): Uint8Array {
  const { buffer, byteOffset, byteLength } = array;
  const view = viewBehind(array);
  return view
    ? proxyOf(new View(Uint8Array, view.buffer, byteOffset, byteLength))
    : new Uint8Array(buffer, byteOffset, byteLength);
}

/** Also for a real Buffer with a simulated target. */
function copyBuffer(this: Uint8Array, into: Uint8Array, at = 0, from = 0, to = this.byteLength): number {
  const [source, target] = [this, into].map(bytesOf);
  if (at < 0 || from < 0 || to < 0 || from > source.length) throw new RangeError('The range to copy is out of range.');
  const part = source.subarray(from, Math.min(to, from + Math.max(0, target.length - at)));
  if (part.length > 0) target.set(part, at);
  return part.length;
}

/** Likewise. */
export function compareBuffer(this: Uint8Array, target: Uint8Array, ...ranges: (number | undefined)[]): number {
  const [targetStart, targetEnd, start, end] = ranges;
  return Buffer.compare(localCopy(this.subarray(start, end)), localCopy(target.subarray(targetStart, targetEnd)));
}

function searchBuffer(name: 'includes' | 'indexOf' | 'lastIndexOf'): Method {
  return function (this: Uint8Array, value: unknown, ...rest: unknown[]) {
    if (typeof value !== 'number') running().uses(`buffer.${name}() with more than one byte`);
    return Reflect.apply(Array.prototype[name], this, [(value as number) & 0xff, ...rest]);
  };
}

/** `write`, or a method for one encoding, such as `latin1Write`. */
function writeText(name: string): Method {
  return function (this: Buffer, ...args: unknown[]) {
    const scratch = Buffer.allocUnsafe(this.length);
    const count = Reflect.get(scratch, name).apply(scratch, args);
    const at = typeof args[1] === 'number' ? args[1] : 0;
    this.set(scratch.subarray(at, at + count), at);
    return count;
  };
}

function readText(name: string): Method {
  return function (this: Buffer, from = 0, to = this.length) {
    if (from < 0 || to > this.length) throw new RangeError('Index out of range');
    return Reflect.get(Buffer.prototype, name).call(localCopy(this.subarray(from, to)));
  };
}

const ENCODINGS = ['ascii', 'base64', 'base64url', 'hex', 'latin1', 'ucs2', 'utf8'];

/** Node.js implements `readInt32LE` and its like in JavaScript by indexing, which needs no model. */
export const BUFFER: Readonly<Record<string, Method>> = {
  ...Object.fromEntries(['equals', 'toJSON'].map((name) => [name, onCopy(Buffer.prototype, name)])),
  ...Object.fromEntries(['swap16', 'swap32', 'swap64'].map((name) => [name, inPlace(Buffer.prototype, name)])),
  includes: searchBuffer('includes'),
  indexOf: searchBuffer('indexOf'),
  lastIndexOf: searchBuffer('lastIndexOf'),
  subarray,
  slice: subarray,
  copy: copyBuffer,
  compare: compareBuffer,
  toString(this: Buffer, encoding?: BufferEncoding, from = 0, to = this.length) {
    return localCopy(this.subarray(Math.max(0, from), Math.max(0, to))).toString(encoding);
  },
  write: writeText('write'),
  ...Object.fromEntries(ENCODINGS.map((name) => [`${name}Write`, writeText(`${name}Write`)])),
  ...Object.fromEntries(ENCODINGS.map((name) => [`${name}Slice`, readText(`${name}Slice`)])),
  fill(this: Buffer, value: string, ...rest: number[]) {
    const [from = 0, to] = rest.map((argument) => (typeof argument === 'number' ? argument : undefined));
    const scratch = Buffer.alloc(this.length).fill(localCopy(value), ...rest);
    this.set(scratch.subarray(from, to), from);
    return this;
  },
};

function byteAt(dataView: unknown, offset: number, size: number): [View, number] {
  const view = viewBehind(dataView)!;
  const at = Math.trunc(offset) || 0;
  if (at < 0 || at + size > view.byteLength) throw new RangeError('Offset is outside the bounds of the DataView');
  running().lastIndex = at;
  return [view, view.byteOffset + at];
}

const DATA_VIEW: Readonly<Record<string, Method>> = Object.fromEntries(
  VIEW_TYPES.flatMap(({ name, BYTES_PER_ELEMENT: size }) => {
    const [getter, setter] = ['get', 'set'].map((verb) => verb + name.replace('Array', ''));
    function get(this: DataView, offset: number, isLittleEndian?: boolean): number {
      const [{ buffer }, byte] = byteAt(this, offset, size);
      readBytes(buffer, byte, size);
      return Reflect.get(ELEMENT, getter).call(ELEMENT, 0, isLittleEndian);
    }
    function set(this: DataView, offset: number, value: number, isLittleEndian?: boolean): void {
      const [{ buffer }, byte] = byteAt(this, offset, size);
      Reflect.get(ELEMENT, setter).call(ELEMENT, 0, value, isLittleEndian);
      writeBytes(buffer, byte, size);
    }
    return getter in ELEMENT ? Object.entries({ [getter]: get, [setter]: set }) : [];
  }),
);

/** Each built-in method with its model. */
export const METHOD_MODELS: readonly (readonly [unknown, Method])[] = (
  [
    [TypedArray.prototype, TYPED_ARRAY],
    [Buffer.prototype, BUFFER],
    [DataView.prototype, DATA_VIEW],
  ] as const
).flatMap(([prototype, methods]) =>
  Object.entries(methods).map(([name, model]) => [Reflect.get(prototype, name), model] as const),
);
