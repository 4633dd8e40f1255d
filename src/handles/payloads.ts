/** What channels and pools know about the strings and typed arrays that they copy through shared memory. */
import { copyBytes, isBulk } from '../atomics/bulk-copy.ts';

/** Other text takes one byte per character. For such text, V8 knows the answer without looking at the characters. */
export const BEYOND_LATIN_1 = /[^\0-\xff]/;

/** The indices are part of a channel's layout. */
export const ARRAY_NAMES: readonly string[] = [
  'Uint8Array',
  'Int8Array',
  'Uint8ClampedArray',
  'Int16Array',
  'Uint16Array',
  'Int32Array',
  'Uint32Array',
  'Float16Array',
  'Float32Array',
  'Float64Array',
  'BigInt64Array',
  'BigUint64Array',
];

/** Under jest, Buffer allocates in another realm, where the result's buffer would fail `instanceof ArrayBuffer`. */
const IS_BUFFERS_REALM = globalThis.Buffer instanceof Function;

/**
 * A copy of `length` bytes, on an ArrayBuffer of its own. The accesses are plain: the caller has acquired the bytes.
 *
 * @param type - an index of ARRAY_NAMES.
 */
export function arrayFrom(type: number, from: Uint8Array, at: number, length: number): NodeJS.TypedArray {
  const bytes = bytesFrom(from, at, length);
  // By name, because older versions of Node.js lack Float16Array.
  return type === 0 ? bytes : new (Reflect.get(globalThis, ARRAY_NAMES[type]))(bytes.buffer);
}

function bytesFrom(from: Uint8Array, at: number, length: number): Uint8Array {
  if (!IS_BUFFERS_REALM || !isBulk(length, from.byteOffset + at)) return new Uint8Array(from.subarray(at, at + length));
  // The copy overwrites all of it, and zeroing it first would take as long again.
  const bytes = new Uint8Array(Buffer.allocUnsafeSlow(length).buffer);
  copyBytes(bytes, 0, from, at, length);
  return bytes;
}
