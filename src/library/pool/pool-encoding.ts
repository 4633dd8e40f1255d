/**
 * A snapshot of a small value, as flat lists that are quick to copy into a ring.
 *
 * A value is encoded only if decoding gives exactly what `structuredClone` would: primitives, typed arrays that span their
 * buffer, dates, and trees of plain objects and dense arrays. Trying it runs none of the value's getters.
 */
import { types } from 'node:util';
import type { i32 } from '../../contract.ts';
import { ARRAY_NAMES, arrayFrom, BEYOND_LATIN_1 } from '../payloads.ts';
import { getBuffer, getByteLength, getName } from '../values/buffers.ts';
import { createDate, readTime } from '../values/dates.ts';
import { isDense } from '../values/parts.ts';

/**
 * A token is a tag, plus a length above its bits. The two words of a number or date follow their token, as does the index of a
 * typed array's name. A ROW is an object with the keys of an earlier one, and is followed by the index of its first key.
 */
const [NUMBER, STRING, BIGINT, ARRAY, OBJECT, CONSTANT, TYPED_ARRAY, BUFFER, DATE, ROW] = [
  0, 1, 2, 3, 4, 5, 6, 7, 8, 9,
];
const TAG_BITS = 4;
const CONSTANTS: readonly unknown[] = [undefined, null, false, true];

/** Of tokens and keys together. Structured clone is faster for larger trees. */
const MAX_WORDS = 128;
/** The limit is higher for the argument of a call that waits, which would take two structured clones or a port. */
export const MAX_WAITING_WORDS = 2048;
/** The keys of a table's rows come early. */
const MAX_SEARCHED_KEYS = 64;
/** In an array of this length, the first element predicts the size of the others, which ends a futile attempt early. */
const MIN_LIST_LENGTH = 16;
/** Of keys, strings and typed arrays together: 16 KiB, and some fields beside them. */
const MAX_CONTENT_BYTES = 17 * 1024;
export const MAX_ENCODED_BYTES = 4 * MAX_WORDS + MAX_CONTENT_BYTES;
const MAX_BIGINT = 2n ** 128n;

/** For an array's element, three times as fast as `getOwnPropertyDescriptor`. */
const lookUpGetter: (key: PropertyKey) => unknown = /* @__PURE__ */ Reflect.get(Object.prototype, '__lookupGetter__');

/** The buffer of a typed array that spans it, unless it is shared or resizable. */
function wholeBufferOf(view: ArrayBufferView, byteLength: number): ArrayBuffer | undefined {
  if (byteLength === 0) return undefined; // It may be detached, which cloning reports.
  const buffer = getBuffer.call(view);
  return buffer instanceof ArrayBuffer && !buffer.resizable && buffer.byteLength === byteLength ? buffer : undefined;
}

/** Whether it is a plain object, or a plain array of at most `maxLength` elements. */
function isPlain(object: object, maxLength: number): boolean {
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
  /** Whether `encode` has failed for a number of words that may be within the limit for a call that waits. */
  mayFitIfWaiting = false;
  #keyBytes = 0;
  /** Shared keys count toward the limits each time, because those also bound the time to read the fields. */
  #savedWords = 0;
  readonly #maxWords: i32;

  constructor(keepsBuffers: boolean, maxWords: i32 = MAX_WORDS) {
    this.#maxWords = maxWords;
    this.keepsBuffers = keepsBuffers;
  }

  /** An upper bound, with a word for each token and key, and two bytes for each character of a key. */
  get byteLength(): i32 {
    return 4 * this.#words() + this.#contentBytes();
  }

  // These two are methods, because V8 does not inline private getters.
  #words(): i32 {
    return this.tokens.length + this.keys.length + this.#savedWords;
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
    this.mayFitIfWaiting = words <= MAX_WAITING_WORDS;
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

  #addDate(date: Date): boolean {
    float[0] = readTime(date);
    this.tokens.push(DATE, floatWords[0], floatWords[1]);
    return true;
  }

  #addObject(object: object, seen: object[]): boolean {
    if (seen.includes(object)) return false;
    seen.push(object);
    if (!isPlain(object, MAX_WORDS)) return types.isDate(object) && this.#addDate(object);
    return Array.isArray(object) ? this.#addElements(object, seen) : this.#addFields(object, seen);
  }

  #addElements(array: readonly unknown[], seen: object[]): boolean {
    const { length } = array;
    if (!isDense(array)) return false;
    this.tokens.push(ARRAY | (length << TAG_BITS));
    const start = this.#words();
    for (let i = 0; i < length; i++) {
      if (lookUpGetter.call(array, i) || !this.#add(array[i], seen)) return false;
      if (i === 0 && length >= MIN_LIST_LENGTH && !this.#fits(start + length * (this.#words() - start))) return false;
    }
    return true;
  }

  #addFields(object: object, seen: object[]): boolean {
    const keys = Object.keys(object);
    if (keys.length > MAX_WORDS || !this.#addKeys(keys)) return false;
    for (let i = 0; i < keys.length; i++) {
      const field = Object.getOwnPropertyDescriptor(object, keys[i])!;
      if (field.get || !this.#add(field.value, seen)) return false;
    }
    return true;
  }

  /** Adds an object's token. The rows of a table share their keys, which are then checked and written once. */
  #addKeys(keys: readonly string[]): boolean {
    for (let i = 0; i < keys.length; i++) this.#keyBytes += 2 * keys[i].length;
    const start = indexOfRun(this.keys, keys);
    if (start >= 0) {
      this.tokens.push(ROW | (keys.length << TAG_BITS), start);
      this.#savedWords += keys.length - 1;
      return true;
    }
    this.tokens.push(OBJECT | (keys.length << TAG_BITS));
    for (const key of keys) {
      // Assigning an inherited key, such as __proto__, may not create a field.
      if (key in Object.prototype) return false;
      this.keys.push(key);
    }
    return true;
  }
}

/** Where the keys of `run` follow each other in `keys`. It returns -1 if they do not, or if `run` is empty. */
function indexOfRun(keys: readonly string[], run: readonly string[]): number {
  if (run.length === 0) return -1;
  const lastStart = Math.min(keys.length - run.length, MAX_SEARCHED_KEYS);
  for (let start = 0; start <= lastStart; start++) {
    let matched = 0;
    while (matched < run.length && keys[start + matched] === run[matched]) matched++;
    if (matched === run.length) return start;
  }
  return -1;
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
        return this.#nextNumber();
      case DATE:
        return createDate(this.#nextNumber());
      case STRING:
        return this.#nextText(length);
      case BIGINT:
        return BigInt(this.#nextText(length));
      case ARRAY: {
        const array: unknown[] = [];
        while (array.length < length) array.push(this.next());
        return array;
      }
      case OBJECT:
        this.#keyAt += length;
        return this.#nextObject(this.#keyAt - length, length);
      case ROW:
        return this.#nextObject(this.#words[this.#at++], length);
      case TYPED_ARRAY:
        return this.#nextArray(length);
      case BUFFER:
        return Buffer.from(this.#nextArray(length).buffer);
      default:
        return CONSTANTS[length];
    }
  }

  #nextObject(firstKey: number, length: number): object {
    const object: Record<string, unknown> = {};
    for (let i = 0; i < length; i++) object[this.#keys[firstKey + i]] = this.next();
    return object;
  }

  #nextNumber(): number {
    floatWords[0] = this.#words[this.#at++];
    floatWords[1] = this.#words[this.#at++];
    return float[0];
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
