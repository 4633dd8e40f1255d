/**
 * Writes values in the format of encoding.ts, in one pass.
 *
 * It takes a value only if decoding gives what copy.ts would: primitives, dates, typed arrays, and trees of ordinary objects
 * and dense arrays. It runs getters as it meets them, so they run again if it then gives up.
 */
import { types } from 'node:util';
import { copyBytes } from '../../atomics/bulk-copy.ts';
import { ARRAY_NAMES, BEYOND_LATIN_1 } from '../payloads.ts';
import { getBuffer, getByteLength, getByteOffset, getName } from './buffers.ts';
import { readTime } from './dates.ts';
import {
  ALIGNMENT,
  ARRAY,
  alignedTo,
  BIGINT,
  BUFFER,
  DATE,
  FALSE,
  FLOAT,
  INTEGER,
  LATIN_1,
  MAX_OPERAND,
  NULL,
  OBJECT,
  OTHER,
  type RecordMemory,
  recordMemoryOf,
  TAG_BITS,
  TRUE,
  TYPED_ARRAY,
  UNDEFINED,
  UTF_16,
} from './encoding.ts';
import { isError } from './errors.ts';
import { MAX_LIST_WORDS, Shape } from './key-lists.ts';
import { hasObjectPrototype, isHandle, isOrdinary, isSimpleArray } from './parts.ts';

export interface EncoderRules {
  /** Of a record. It is at most MAX_OPERAND. */
  readonly maxBytes: number;
  /** Of the fields and elements in a record. */
  readonly maxParts: number;
  /** Whether Buffers arrive as Buffers. Otherwise they arrive as Uint8Arrays. */
  readonly keepsBuffers: boolean;
  /** Whether a typed array travels without the rest of its buffer. Otherwise it must span the buffer. */
  readonly trimsViews: boolean;
  /** Whether it reads through a proxy, which structured clone rejects. */
  readonly readsProxies: boolean;
}

/** The encoder and the decoder recurse. */
const MAX_DEPTH = 200;
/** Searching this many objects one by one is faster than hashing them. */
const MAX_SEARCHED = 64;
/** Allocating room for this many objects at once is faster than growing an empty array. */
const USUAL_OBJECT_COUNT = 8;
/** Up to this length, a loop copies a string faster than a call into Node.js. */
const MAX_LOOPED_LENGTH = 40;
/** The same goes for the words of a record. */
const MAX_LOOPED_WORDS = 32;
/** In an array of this length, the first element predicts the size of the others, which ends a futile attempt early. */
const MIN_LIST_LENGTH = 16;
const MAX_INTEGER = MAX_OPERAND >> 1;
/** Converting a longer bigint to digits takes more than linear time. */
const MAX_BIGINT = 2n ** 128n;
/** No value takes more before its characters, elements or fields. */
const HEAD_BYTES = 16;

const INITIAL_BYTES = 2 ** 12;
const MAX_SPARE_BYTES = 2 ** 18;

/** With an index, V8 would convert the caller's array to the most general kind that the loop has seen, and box its numbers. */
const elementAt = Array.prototype.at;

/** The memory of the last record. An encoder takes it away, because a getter may start another encoder. */
let spare: RecordMemory | undefined;
let recordCount = 0;

/** Returns an encoder whose record has this one value, or undefined if the value needs V8's format. */
export function encodeValue(value: unknown, rules: EncoderRules): Encoder | undefined {
  const encoder = new Encoder(rules);
  if (encoder.add(value)) return encoder;
  encoder.release();
  return undefined;
}

/** Builds one record. `moveTo`, `takeText` or `release` ends its use, and leaves its memory to the next encoder. */
export class Encoder {
  readonly #rules: EncoderRules;
  readonly #id = recordCount++;
  #memory: RecordMemory;
  #at = 0;
  /** Up to here, the memory has room and the record is not too long. */
  #end: number;
  #parts = 0;
  readonly #lists: (readonly number[])[] = [];
  #listWords = 0;
  /** The objects of the current value, as a tree cannot refer to one twice. */
  readonly #seen = new Array<object>(USUAL_OBJECT_COUNT);
  #seenCount = 0;
  #furtherSeen: Set<object> | undefined;

  constructor(rules: EncoderRules) {
    this.#rules = rules;
    this.#memory = spare ?? recordMemoryOf(Buffer.allocUnsafeSlow(INITIAL_BYTES));
    this.#end = Math.min(this.#memory.bytes.length - HEAD_BYTES, rules.maxBytes);
    spare = undefined;
  }

  /** Where the next value will begin. */
  get offset(): number {
    return this.#at;
  }

  /** Of the record, in bytes. */
  get length(): number {
    return alignedTo(4, this.#at) + 4 * this.#listWords;
  }

  /**
   * Returns false if it gives up. The record then has only the earlier values, and takes no more.
   *
   * @throws what a getter throws.
   */
  add(value: unknown): boolean {
    const at = this.#at;
    const listCount = this.#lists.length;
    this.#seenCount = 0;
    this.#furtherSeen = undefined;
    if (this.#add(value, 0) && this.length <= this.#rules.maxBytes) return true;
    this.#at = at;
    while (this.#lists.length > listCount) this.#listWords -= this.#lists.pop()!.length;
    return false;
  }

  /** Writes the record with plain accesses: the caller publishes it. */
  moveTo(target: RecordMemory, start: number): void {
    this.#padTo(4);
    const { bytes, words } = this.#memory;
    const { words: into } = target;
    const first = start >> 2;
    const count = this.#at >> 2;
    if (count > MAX_LOOPED_WORDS) copyBytes(target.bytes, start, bytes, 0, 4 * count);
    else for (let i = 0; i < count; i++) into[first + i] = words[i];
    this.#writeKeyLists(into, first + count);
    this.release();
  }

  /** Returns the record's bytes as Latin-1, because a string is allocated in a tenth of an ArrayBuffer's time. */
  takeText(): string {
    this.#padTo(4);
    this.#reserve(4 * this.#listWords);
    this.#writeKeyLists(this.#memory.words, this.#at >> 2);
    this.release();
    return this.#memory.bytes.toString('latin1', 0, this.length);
  }

  release(): void {
    if (this.#memory.bytes.length <= MAX_SPARE_BYTES) spare = this.#memory;
  }

  #writeKeyLists(into: Int32Array, start: number): void {
    for (let list = this.#lists.length - 1, at = start; list >= 0; list--) {
      const words = this.#lists[list];
      for (let i = 0; i < words.length; i++) into[at++] = words[i];
    }
  }

  #add(value: unknown, depth: number): boolean {
    if (typeof value === 'string') return this.#addString(value);
    if (!this.#reserve(0)) return false;
    if (typeof value === 'number') this.#addNumber(value);
    else if (value === null) this.#addToken(OTHER, NULL);
    else if (typeof value === 'object') return this.#addObject(value, depth + 1);
    else if (typeof value === 'boolean') this.#addToken(OTHER, value ? TRUE : FALSE);
    else if (value === undefined) this.#addToken(OTHER, UNDEFINED);
    else return typeof value === 'bigint' && this.#addBigInt(value);
    return true;
  }

  /** Makes room for the head of a value and `length` more bytes. Returns false if the record would be too long. */
  #reserve(length: number): boolean {
    return this.#at + length <= this.#end || this.#grow(this.#at + length);
  }

  #grow(needed: number): boolean {
    const { maxBytes } = this.#rules;
    if (needed > maxBytes) return false;
    const { bytes } = this.#memory;
    this.#end = Math.min(needed + bytes.length, maxBytes);
    this.#memory = recordMemoryOf(Buffer.allocUnsafeSlow(this.#end + HEAD_BYTES));
    bytes.copy(this.#memory.bytes, 0, 0, this.#at);
    return true;
  }

  /** The zeros keep the bytes of earlier messages out of the record. */
  #padTo(alignment: number): void {
    while (this.#at & (alignment - 1)) this.#memory.bytes[this.#at++] = 0;
  }

  #addToken(tag: number, operand: number): void {
    const { bytes } = this.#memory;
    let at = this.#at;
    let token = (operand << TAG_BITS) | tag;
    for (; token > 0x7f; token >>= 7) bytes[at++] = token | 0x80;
    bytes[at] = token;
    this.#at = at + 1;
  }

  #addNumber(value: number): void {
    const isInteger = (value | 0) === value && Math.abs(value) <= MAX_INTEGER && !Object.is(value, -0);
    if (isInteger) this.#addToken(INTEGER, (value << 1) ^ (value >> 31));
    else this.#addFloat(FLOAT, value);
  }

  #addFloat(kind: number, value: number): void {
    this.#addToken(OTHER, kind);
    this.#memory.view.setFloat64(this.#at, value, true);
    this.#at += 8;
  }

  #addBigInt(value: bigint): boolean {
    if (value <= -MAX_BIGINT || value >= MAX_BIGINT) return false;
    this.#addToken(OTHER, BIGINT);
    return this.#addString(`${value}`);
  }

  #addString(text: string): boolean {
    const { length } = text;
    if (length > MAX_LOOPED_LENGTH) return this.#addLongString(text);
    if (!this.#reserve(length)) return false;
    const start = this.#at;
    this.#addToken(LATIN_1, length);
    const { bytes } = this.#memory;
    const at = this.#at;
    for (let i = 0; i < length; i++) {
      const code = text.charCodeAt(i);
      if (code > 0xff) {
        this.#at = start;
        return this.#addWideString(text);
      }
      bytes[at + i] = code;
    }
    this.#at = at + length;
    return true;
  }

  #addLongString(text: string): boolean {
    if (BEYOND_LATIN_1.test(text)) return this.#addWideString(text);
    if (!this.#reserve(text.length)) return false;
    this.#addToken(LATIN_1, text.length);
    this.#at += this.#memory.bytes.write(text, this.#at, 'latin1');
    return true;
  }

  #addWideString(text: string): boolean {
    const { length } = text;
    if (!this.#reserve(2 * length)) return false;
    this.#addToken(UTF_16, length);
    this.#padTo(2);
    const { bytes, view } = this.#memory;
    const at = this.#at;
    if (length > MAX_LOOPED_LENGTH) bytes.write(text, at, 'utf16le');
    else for (let i = 0; i < length; i++) view.setUint16(at + 2 * i, text.charCodeAt(i), true);
    this.#at = at + 2 * length;
    return true;
  }

  #addObject(object: object, depth: number): boolean {
    if (depth > MAX_DEPTH || !this.#isNew(object)) return false;
    if (!this.#rules.readsProxies && types.isProxy(object)) return false;
    if (Array.isArray(object)) return this.#addElements(object, depth);
    if (hasObjectPrototype(object)) return this.#addFields(object, depth);
    if (ArrayBuffer.isView(object)) return this.#addView(object);
    if (!types.isDate(object)) return isOrdinaryInstance(object) && this.#addFields(object, depth);
    this.#addFloat(DATE, readTime(object));
    return true;
  }

  #isNew(object: object): boolean {
    const seen = this.#seen;
    const count = this.#seenCount;
    if (count < MAX_SEARCHED) {
      for (let i = 0; i < count; i++) if (seen[i] === object) return false;
      seen[this.#seenCount++] = object;
      return true;
    }
    this.#furtherSeen ??= new Set(seen);
    return this.#furtherSeen.size < this.#furtherSeen.add(object).size;
  }

  #addElements(array: readonly unknown[], depth: number): boolean {
    const { length } = array;
    const { maxParts, maxBytes } = this.#rules;
    this.#parts += length;
    const partsBefore = this.#parts;
    if (partsBefore > maxParts || length > maxBytes || !isSimpleArray(array)) return false;
    this.#addToken(ARRAY, length);
    const start = this.#at;
    for (let i = 0; i < length; i++) {
      const element = elementAt.call(array, i);
      // A call of `#add` would box the number.
      if (typeof element === 'number' && this.#at <= this.#end) {
        this.#addNumber(element);
        continue;
      }
      if (element === undefined && !Object.hasOwn(array, i)) return false;
      if (!this.#add(element, depth)) return false;
      if (i > 0 || length < MIN_LIST_LENGTH) continue;
      if (partsBefore + length * (this.#parts - partsBefore) > maxParts) return false;
      if (start + length * (this.#at - start) > maxBytes) return false;
    }
    return true;
  }

  #addFields(object: object, depth: number): boolean {
    this.#addToken(OTHER, OBJECT);
    const placeAt = this.#at;
    this.#at += 2;
    let shape = Shape.empty();
    for (const key in object) {
      // biome-ignore lint/suspicious/noPrototypeBuiltins: V8 optimizes only this form away inside `for … in`
      if (!Object.prototype.hasOwnProperty.call(object, key)) continue;
      if (++this.#parts > this.#rules.maxParts || !this.#add(object[key as never], depth)) return false;
      shape = shape.followedBy(key);
    }
    if (shape.recordId !== this.#id && !this.#addKeyList(shape)) return false;
    this.#memory.view.setUint16(placeAt, shape.place, true);
    return true;
  }

  #addKeyList(shape: Shape): boolean {
    if (shape.words === undefined && !this.#encodeKeys(shape)) return false;
    const words = shape.words!;
    this.#lists.push(words);
    this.#listWords += words.length;
    shape.recordId = this.#id;
    shape.place = this.#listWords;
    return this.#listWords <= MAX_LIST_WORDS;
  }

  /** It borrows the memory after the values. */
  #encodeKeys(shape: Shape): boolean {
    const keys = shape.keys();
    const valuesEnd = this.#at;
    if (!this.#reserve(0)) return false;
    this.#padTo(4);
    const start = this.#at;
    this.#addToken(ARRAY, keys.length);
    for (let i = 0; i < keys.length; i++) if (!this.#addString(keys[i])) return false;
    this.#padTo(4);
    shape.keepList(this.#memory.words, start >> 2, this.#at >> 2);
    this.#at = valuesEnd;
    return true;
  }

  #addView(view: ArrayBufferView): boolean {
    const type = ARRAY_NAMES.indexOf(getName.call(view));
    if (type < 0) return false;
    const length = getByteLength.call(view);
    const buffer = getBuffer.call(view);
    // An empty one may be detached, which cloning reports.
    if (length === 0 || !(buffer instanceof ArrayBuffer) || buffer.resizable || !this.#isNew(buffer)) return false;
    if ((length < buffer.byteLength && !this.#rules.trimsViews) || !this.#reserve(length)) return false;
    this.#addToken(this.#rules.keepsBuffers && Buffer.isBuffer(view) ? BUFFER : TYPED_ARRAY, length);
    const { bytes } = this.#memory;
    bytes[this.#at++] = type;
    this.#padTo(ALIGNMENT);
    bytes.set(new Uint8Array(buffer, getByteOffset.call(view), length), this.#at);
    this.#at += length;
    return true;
  }
}

/** A subclass of a built-in class may look like any other instance. The getters of a shared object have effects. */
function isOrdinaryInstance(object: object): boolean {
  if (types.isMap(object) || types.isSet(object) || isError(object) || types.isAnyArrayBuffer(object)) return false;
  return !isHandle(object) && isOrdinary(object);
}
