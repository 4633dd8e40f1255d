/**
 * A snapshot of a small value, as flat lists that are quick to copy into a ring.
 *
 * A value is encoded only if decoding gives exactly what `structuredClone` would: primitives, typed arrays that span their
 * buffer, and trees of plain objects and dense arrays. Trying it runs none of the value's getters.
 */
import { types } from 'node:util';
import type { i32 } from '../../contract.ts';
import { ARRAY_NAMES, arrayFrom, BEYOND_LATIN_1 } from '../payloads.ts';

/**
 * A token is a tag, plus a length above its bits. The two words of a number follow their token, as does the index of a
 * typed array's name.
 */
const [NUMBER, STRING, BIGINT, ARRAY, OBJECT, CONSTANT, TYPED_ARRAY, BUFFER] = [0, 1, 2, 3, 4, 5, 6, 7];
const TAG_BITS = 3;
const CONSTANTS: readonly unknown[] = [undefined, null, false, true];

/** Of tokens and keys together. Structured clone is faster for larger trees. */
const MAX_WORDS = 128;
/** The limit is higher for the argument of a call that waits, which would take two structured clones or a port. */
export const MAX_WAITING_WORDS = 2048;
/** In an array of this length, the first element predicts the size of the others, which ends a futile attempt early. */
const MIN_LIST_LENGTH = 16;
/** Of keys, strings and typed arrays together: 16 KiB, and some fields beside them. */
const MAX_CONTENT_BYTES = 17 * 1024;
export const MAX_ENCODED_BYTES = 4 * MAX_WORDS + MAX_CONTENT_BYTES;
const MAX_BIGINT = 2n ** 128n;

/** A subclass or an own field may hide the built-in getters, which structured clone does not run either. */
const builtIn = <T>(key: PropertyKey): (() => T) =>
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Int8Array.prototype), key)!.get!;
export const getBuffer = /* @__PURE__ */ builtIn<ArrayBufferLike>('buffer');
export const getByteLength = /* @__PURE__ */ builtIn<number>('byteLength');
export const getName = /* @__PURE__ */ builtIn<string>(Symbol.toStringTag);
/** For an array's element, three times as fast as `getOwnPropertyDescriptor`. */
export const lookUpGetter: (key: PropertyKey) => unknown = /* @__PURE__ */ Reflect.get(
  Object.prototype,
  '__lookupGetter__',
);

/** The buffer of a typed array that spans it, unless it is shared or resizable. */
export function wholeBufferOf(view: ArrayBufferView, byteLength: number): ArrayBuffer | undefined {
  if (byteLength === 0) return undefined; // It may be detached, which cloning reports.
  const buffer = getBuffer.call(view);
  return buffer instanceof ArrayBuffer && !buffer.resizable && buffer.byteLength === byteLength ? buffer : undefined;
}

/** Whether it is a plain object, or a plain array of at most `maxLength` elements. */
export function isPlain(object: object, maxLength: number): boolean {
  if (types.isProxy(object)) return false;
  const prototype = Object.getPrototypeOf(object);
  if (Array.isArray(object)) return prototype === Array.prototype && object.length <= maxLength;
  return prototype === Object.prototype && Object.prototype.toString.call(object) === '[object Object]';
}

const float = new Float64Array(1);
const floatWords = new Int32Array(float.buffer);

/** All lists are in depth-first order. */
export class Encoded {
  readonly keepsBuffers: boolean;
  readonly tokens: i32[] = [];
  readonly keys: string[] = [];
  /** All its strings, joined. */
  text = '';
  /** Whether the text takes two bytes per character. */
  isWide = false;
  /** The bytes of all its typed arrays, as Latin-1: a string is allocated in a tenth of an ArrayBuffer's time. */
  binary = '';
  /** If `encode` has failed for too many words: an estimate of their number, which may be too low. */
  wordsNeeded: number | undefined;
  #keyBytes = 0;
  readonly #maxWords: i32;

  constructor(keepsBuffers: boolean, maxWords: i32 = MAX_WORDS) {
    this.#maxWords = maxWords;
    this.keepsBuffers = keepsBuffers;
  }

  /** With a word for each token and key, and two bytes for each character of a key. */
  get byteLength(): i32 {
    return 4 * this.#words() + this.#contentBytes();
  }

  // These two are methods, because V8 does not inline private getters.
  #words(): i32 {
    return this.tokens.length + this.keys.length;
  }

  #contentBytes(): i32 {
    return this.#keyBytes + this.binary.length + (this.isWide ? 2 : 1) * this.text.length;
  }

  /** `false`: the value must be posted. */
  encode(value: unknown): boolean {
    if (!this.#add(value, [])) return false;
    this.isWide = this.text !== '' && BEYOND_LATIN_1.test(this.text);
    return this.#contentBytes() <= MAX_CONTENT_BYTES && this.byteLength <= MAX_ENCODED_BYTES;
  }

  decode(): unknown {
    return new Decoder(this.tokens, 0, this.keys, this.text, Buffer.from(this.binary, 'latin1'), 0).next();
  }

  /** `seen` has the objects so far, as a tree cannot refer to one twice. */
  #add(value: unknown, seen: object[]): boolean {
    if (!this.#fits(this.#words() + 3)) return false;
    switch (typeof value) {
      case 'number':
        float[0] = value;
        this.tokens.push(NUMBER, floatWords[0], floatWords[1]);
        return true;
      case 'string':
        return this.#addText(STRING, value);
      case 'bigint':
        return -MAX_BIGINT < value && value < MAX_BIGINT && this.#addText(BIGINT, String(value));
      case 'function':
      case 'symbol':
        return false;
      default:
        if (ArrayBuffer.isView(value)) return this.#addView(value, seen);
        if (typeof value === 'object' && value !== null) return this.#addObject(value, seen);
        this.tokens.push(CONSTANT | (CONSTANTS.indexOf(value) << TAG_BITS));
        return true;
    }
  }

  #fits(words: number): boolean {
    if (words <= this.#maxWords) return true;
    this.wordsNeeded = words;
    return false;
  }

  #addText(tag: i32, text: string): boolean {
    if (this.text.length + text.length > MAX_CONTENT_BYTES) return false;
    this.tokens.push(tag | (text.length << TAG_BITS));
    this.text += text;
    return true;
  }

  #addView(view: ArrayBufferView, seen: object[]): boolean {
    const type = ARRAY_NAMES.indexOf(getName.call(view));
    if (type < 0) return false;
    const length = getByteLength.call(view);
    if (this.binary.length + length > MAX_CONTENT_BYTES) return false;
    const buffer = wholeBufferOf(view, length);
    if (!buffer || seen.includes(buffer)) return false;
    seen.push(buffer);
    this.tokens.push((this.keepsBuffers && Buffer.isBuffer(view) ? BUFFER : TYPED_ARRAY) | (length << TAG_BITS), type);
    this.binary += Buffer.from(buffer).toString('latin1');
    return true;
  }

  #addObject(object: object, seen: object[]): boolean {
    if (!isPlain(object, MAX_WORDS) || seen.includes(object)) return false;
    seen.push(object);
    const isArray = Array.isArray(object);
    const keys = Object.keys(object);
    if (keys.length > MAX_WORDS) return false;
    // Indices come first among the keys, so this excludes holes and named fields.
    if (isArray && (keys.length !== object.length || (keys.length > 0 && keys.at(-1) !== String(keys.length - 1))))
      return false;
    this.tokens.push((isArray ? ARRAY : OBJECT) | (keys.length << TAG_BITS));
    const start = this.#words();
    const isList = isArray && keys.length >= MIN_LIST_LENGTH;
    for (let i = 0; i < keys.length; i++) {
      if (!isArray && !this.#addKey(keys[i])) return false;
      const key = isArray ? i : keys[i];
      if (lookUpGetter.call(object, key) || !this.#add(object[key as never], seen)) return false;
      if (isList && i === 0 && !this.#fits(start + keys.length * (this.#words() - start))) return false;
    }
    return true;
  }

  #addKey(key: string): boolean {
    this.keys.push(key);
    this.#keyBytes += 2 * key.length;
    // Assigning an inherited key, such as __proto__, may not create a field.
    return !(key in Object.prototype);
  }
}

/** Builds a value from the lists of an `Encoded`. */
export class Decoder {
  readonly #words: ArrayLike<i32>;
  readonly #keys: readonly string[];
  readonly #text: string;
  readonly #bytes: Uint8Array;
  #at: number;
  #keyAt = 0;
  #textAt = 0;
  #byteAt: number;

  constructor(
    words: ArrayLike<i32>,
    at: number,
    keys: readonly string[],
    text: string,
    bytes: Uint8Array,
    byteAt: number,
  ) {
    this.#words = words;
    this.#at = at;
    this.#keys = keys;
    this.#text = text;
    this.#bytes = bytes;
    this.#byteAt = byteAt;
  }

  next(): unknown {
    const token = this.#words[this.#at++];
    const length = token >> TAG_BITS;
    switch (token & ((1 << TAG_BITS) - 1)) {
      case NUMBER:
        floatWords[0] = this.#words[this.#at++];
        floatWords[1] = this.#words[this.#at++];
        return float[0];
      case STRING:
        return this.#nextText(length);
      case BIGINT:
        return BigInt(this.#nextText(length));
      case ARRAY: {
        const array: unknown[] = [];
        while (array.length < length) array.push(this.next());
        return array;
      }
      case OBJECT: {
        const object: Record<string, unknown> = {};
        for (let i = 0; i < length; i++) object[this.#keys[this.#keyAt++]] = this.next();
        return object;
      }
      case TYPED_ARRAY:
        return this.#nextArray(length);
      case BUFFER:
        return Buffer.from(this.#nextArray(length).buffer);
      default:
        return CONSTANTS[length];
    }
  }

  #nextText(length: number): string {
    this.#textAt += length;
    return this.#text.slice(this.#textAt - length, this.#textAt);
  }

  #nextArray(length: number): NodeJS.TypedArray {
    this.#byteAt += length;
    return arrayFrom(this.#words[this.#at++], this.#bytes, this.#byteAt - length, length);
  }
}
