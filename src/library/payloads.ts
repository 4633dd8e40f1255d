/** What channels and pools know about the strings and typed arrays that they copy through shared memory. */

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

/**
 * A copy of `length` bytes, on an ArrayBuffer of its own. The accesses are plain: the caller has acquired the bytes.
 *
 * @param type - an index of ARRAY_NAMES.
 * @param at - V8 copies shared memory byte by byte unless this is a multiple of 8.
 */
export function arrayFrom(type: number, from: Uint8Array, at: number, length: number): NodeJS.TypedArray {
  const bytes = new Uint8Array(from.subarray(at, at + length));
  // By name, because older versions of Node.js lack Float16Array.
  return type === 0 ? bytes : new (Reflect.get(globalThis, ARRAY_NAMES[type]))(bytes.buffer);
}
