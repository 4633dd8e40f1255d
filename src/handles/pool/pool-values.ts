/**
 * The forms in which a value travels between a pool and its threads. Small ones lie in a ring; all others are posted.
 *
 * A value is encoded only if decoding gives exactly what `structuredClone` would: primitives, and trees of plain objects
 * and dense arrays. Trying it runs none of the value's getters.
 */
import { types } from 'node:util';
import type { Transferable } from 'node:worker_threads';
import type { i32, Words } from '../../contract.ts';
import { typeName } from '../../memory/quoted.ts';
import { buffersIn } from './pool-buffers.ts';
import { takeTransfer } from './transfer.ts';

export type Parcel = number | Encoded | Posted;

/** A value that travels by structured clone. */
export class Posted {
  readonly value: unknown;
  readonly transfer: readonly Transferable[];
  /** The Buffers in the value that are to arrive as Buffers. */
  readonly buffers: readonly Uint8Array[];

  constructor(value: unknown, transfer: readonly Transferable[] = [], buffers: readonly Uint8Array[] = []) {
    this.value = value;
    this.transfer = transfer;
    this.buffers = buffers;
  }

  /** The value as it is now, whatever its owner does with it later. */
  snapshot(): Posted {
    const { value, transfer, buffers } = structuredClone({ ...this }, { transfer: this.transfer as never });
    return new Posted(value, transfer, buffers);
  }
}

/** How a function's values travel. */
export interface Encoding {
  /** Whether Buffers arrive as Buffers, as the types of `module()` say. Otherwise they arrive as Uint8Arrays. */
  readonly keepsBuffers: boolean;
}

/** An argument, a result or a chunk of `target`. */
export function postedFor(target: Encoding, value: unknown, transfer?: readonly Transferable[]): Posted {
  return new Posted(value, transfer, target.keepsBuffers ? buffersIn(value) : undefined);
}

/** A token is a tag, plus a length above its bits. The two words of a number follow their token. */
const [NUMBER, STRING, BIGINT, ARRAY, OBJECT, CONSTANT] = [0, 1, 2, 3, 4, 5];
const TAG_BITS = 3;
const CONSTANTS: readonly unknown[] = [undefined, null, false, true];

const MAX_TOKEN_WORDS = 128;
const MAX_CHARACTERS = 512;
const MAX_BIGINT = 2n ** 128n;
/** What `byteLengthOf` returns for a number, and at most. */
export const NUMBER_BYTES = 16;
export const MAX_VALUE_BYTES = 4 * (1 + MAX_TOKEN_WORDS) + 2 * MAX_CHARACTERS;

const float = new Float64Array(1);
const floatWords = new Int32Array(float.buffer);

/** A small value: its tokens in depth-first order, and all its strings joined. */
class Encoded {
  readonly tokens: i32[] = [];
  text = '';

  /** `false`: the value must be posted. `seen` has the objects so far, as a tree cannot refer to one twice. */
  add(value: unknown, seen: object[]): boolean {
    if (this.tokens.length + 3 > MAX_TOKEN_WORDS) return false;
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
        if (typeof value === 'object' && value !== null) return this.#addObject(value, seen);
        this.tokens.push(CONSTANT | (CONSTANTS.indexOf(value) << TAG_BITS));
        return true;
    }
  }

  #addText(tag: i32, text: string): boolean {
    if (this.text.length + text.length > MAX_CHARACTERS) return false;
    this.tokens.push(tag | (text.length << TAG_BITS));
    this.text += text;
    return true;
  }

  #addObject(object: object, seen: object[]): boolean {
    if (types.isProxy(object) || seen.includes(object)) return false;
    seen.push(object);
    const isArray = Array.isArray(object);
    if (Object.getPrototypeOf(object) !== (isArray ? Array.prototype : Object.prototype)) return false;
    if (isArray ? object.length > MAX_TOKEN_WORDS : typeName(object) !== 'Object') return false;
    const keys = Object.keys(object);
    // Indices come first among the keys, so this excludes holes and named fields.
    if (isArray && (keys.length !== object.length || (keys.length > 0 && keys.at(-1) !== String(keys.length - 1))))
      return false;
    this.tokens.push((isArray ? ARRAY : OBJECT) | (keys.length << TAG_BITS));
    for (const key of keys) {
      // Assigning an inherited key, such as __proto__, may not create a field.
      if (!isArray && (key in Object.prototype || !this.add(key, seen))) return false;
      const field = Object.getOwnPropertyDescriptor(object, key)!;
      if (!('value' in field && this.add(field.value, seen))) return false;
    }
    return true;
  }
}

export function parcelOf(value: unknown, target: Encoding): Parcel {
  if (typeof value === 'number') return value;
  const moved = takeTransfer(value);
  if (moved) return postedFor(target, ...moved);
  const encoded = new Encoded();
  return encoded.add(value, []) ? encoded : postedFor(target, value);
}

/** In a ring, a value is the number of its token words, these words, and its text in UTF-16, which keeps any string. */
export function byteLengthOf(value: number | Encoded): i32 {
  return typeof value === 'number' ? NUMBER_BYTES : 4 * (1 + value.tokens.length) + 2 * value.text.length;
}

/** The value itself, for the port. */
export function postedOf(parcel: Encoded | Posted): Posted {
  return parcel instanceof Posted ? parcel : new Posted(new Decoder(parcel.tokens, 0, parcel.text).next());
}

/** Reads and writes values in the records of one ring. All accesses are plain: the ring orders them. */
export class ValueCodec {
  readonly #words: Words;
  readonly #bytes: Buffer;

  constructor(words: Words) {
    this.#words = words;
    this.#bytes = Buffer.from(words.buffer, words.byteOffset, words.byteLength);
  }

  write(value: number | Encoded, at: i32): void {
    const words = this.#words;
    if (typeof value === 'number') {
      float[0] = value;
      words[at] = 3;
      words[at + 1] = NUMBER;
      words[at + 2] = floatWords[0];
      words[at + 3] = floatWords[1];
      return;
    }
    const { tokens, text } = value;
    words[at] = tokens.length;
    for (let i = 0; i < tokens.length; i++) words[at + 1 + i] = tokens[i];
    if (text !== '') this.#bytes.write(text, 4 * (at + 1 + tokens.length), 'utf16le');
  }

  read(at: i32, byteLength: i32): unknown {
    if (this.#words[at + 1] === NUMBER) return numberAt(this.#words, at + 2);
    const textStart = 4 * (at + 1 + this.#words[at]);
    const textEnd = 4 * at + byteLength;
    const text = textStart < textEnd ? this.#bytes.toString('utf16le', textStart, textEnd) : '';
    return new Decoder(this.#words, at + 1, text).next();
  }
}

function numberAt(words: ArrayLike<i32>, at: number): number {
  floatWords[0] = words[at];
  floatWords[1] = words[at + 1];
  return float[0];
}

class Decoder {
  readonly #words: ArrayLike<i32>;
  readonly #text: string;
  #at: number;
  #textAt = 0;

  constructor(words: ArrayLike<i32>, at: number, text: string) {
    this.#words = words;
    this.#at = at;
    this.#text = text;
  }

  next(): unknown {
    const token = this.#words[this.#at++];
    const length = token >> TAG_BITS;
    switch (token & ((1 << TAG_BITS) - 1)) {
      case NUMBER:
        this.#at += 2;
        return numberAt(this.#words, this.#at - 2);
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
        for (let i = 0; i < length; i++) object[this.next() as string] = this.next();
        return object;
      }
      default:
        return CONSTANTS[length];
    }
  }

  #nextText(length: number): string {
    this.#textAt += length;
    return this.#text.slice(this.#textAt - length, this.#textAt);
  }
}
