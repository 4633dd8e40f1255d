/**
 * Values in the records of a link's ring. All accesses are plain: the ring orders them.
 *
 * A number is its eight bytes. Any other value has a header, its tokens, a word for each key, the characters of its new
 * keys, its text and its binary data, which is aligned for a faster copy.
 *
 * Writer and reader keep the same table of keys, as the reader reads every record, in order. A key's word is its index in
 * that table or, for a new key, the complement of its length.
 */
import type { i32, Words } from '../../contract.ts';
import { Decoder, type Encoded, MAX_ENCODED_BYTES } from './pool-encoding.ts';

/** The words of the header. TEXT_BYTES is negative for UTF-16. */
const [TOKENS, KEYS, KEY_BYTES, TEXT_BYTES, HEADER_WORDS] = [0, 1, 2, 3, 4];

const ALIGNMENT = 8;
const aligned = (at: i32): i32 => (at + ALIGNMENT - 1) & -ALIGNMENT;

/** What `byteLengthOf` returns for a number, and at most. */
export const NUMBER_BYTES = 8;
export const MAX_VALUE_BYTES = 4 * HEADER_WORDS + MAX_ENCODED_BYTES + ALIGNMENT;

/** A full table is emptied. */
const MAX_KEYS = 256;

const float = new Float64Array(1);
const floatWords = new Int32Array(float.buffer);

export function byteLengthOf(value: number | Encoded): i32 {
  return typeof value === 'number' ? NUMBER_BYTES : 4 * HEADER_WORDS + value.byteLength + ALIGNMENT;
}

const bytesOf = (words: Words): Buffer => Buffer.from(words.buffer, words.byteOffset, words.byteLength);

export class ValueWriter {
  readonly #words: Words;
  readonly #bytes: Buffer;
  readonly #table = new Map<string, i32>();

  constructor(words: Words) {
    this.#words = words;
    this.#bytes = bytesOf(words);
  }

  write(value: number | Encoded, at: i32): void {
    const words = this.#words;
    if (typeof value === 'number') {
      float[0] = value;
      words[at] = floatWords[0];
      words[at + 1] = floatWords[1];
      return;
    }
    const { tokens, keys, text, isWide, binary } = value;
    for (let i = 0; i < tokens.length; i++) words[at + HEADER_WORDS + i] = tokens[i];
    const keysAt = at + HEADER_WORDS + tokens.length;
    const contentAt = 4 * (keysAt + keys.length);
    const keyBytes = this.#writeText(this.#writeKeys(keys, keysAt), contentAt, 'utf16le');
    const textBytes = this.#writeText(text, contentAt + keyBytes, isWide ? 'utf16le' : 'latin1');
    this.#writeText(binary, aligned(contentAt + keyBytes + textBytes), 'latin1');
    words[at + TOKENS] = tokens.length;
    words[at + KEYS] = keys.length;
    words[at + KEY_BYTES] = keyBytes;
    words[at + TEXT_BYTES] = isWide ? -textBytes : textBytes;
  }

  /** Returns the new ones, joined. */
  #writeKeys(keys: readonly string[], at: i32): string {
    let added = '';
    for (let i = 0; i < keys.length; i++) {
      const key = keys[i];
      const index = this.#table.get(key);
      this.#words[at + i] = index ?? ~key.length;
      if (index !== undefined) continue;
      if (this.#table.size === MAX_KEYS) this.#table.clear();
      this.#table.set(key, this.#table.size);
      added += key;
    }
    return added;
  }

  /** Returns the number of bytes. */
  #writeText(text: string, at: i32, encoding: BufferEncoding): i32 {
    return text === '' ? 0 : this.#bytes.write(text, at, encoding);
  }
}

export class ValueReader {
  readonly #words: Words;
  readonly #bytes: Buffer;
  readonly #table: string[] = [];
  /** It starts with the keys of the last value. */
  readonly #keys: string[] = [];

  constructor(words: Words) {
    this.#words = words;
    this.#bytes = bytesOf(words);
  }

  read(at: i32, byteLength: i32): unknown {
    const words = this.#words;
    if (byteLength === NUMBER_BYTES) {
      floatWords[0] = words[at];
      floatWords[1] = words[at + 1];
      return float[0];
    }
    const keysAt = at + HEADER_WORDS + words[at + TOKENS];
    const contentAt = 4 * (keysAt + words[at + KEYS]);
    const textAt = contentAt + words[at + KEY_BYTES];
    const textEnd = textAt + Math.abs(words[at + TEXT_BYTES]);
    this.#readKeys(keysAt, words[at + KEYS], this.#readText(contentAt, textAt, 'utf16le'));
    const text = this.#readText(textAt, textEnd, words[at + TEXT_BYTES] < 0 ? 'utf16le' : 'latin1');
    return new Decoder(words, at + HEADER_WORDS, this.#keys, text, this.#bytes, aligned(textEnd)).next();
  }

  #readKeys(at: i32, count: i32, added: string): void {
    for (let i = 0, start = 0; i < count; i++) {
      const word = this.#words[at + i];
      this.#keys[i] = word >= 0 ? this.#table[word] : added.slice(start, start + ~word);
      if (word >= 0) continue;
      if (this.#table.length === MAX_KEYS) this.#table.length = 0;
      this.#table.push(this.#keys[i]);
      start += ~word;
    }
  }

  #readText(start: i32, end: i32, encoding: BufferEncoding): string {
    return start === end ? '' : this.#bytes.toString(encoding, start, end);
  }
}
