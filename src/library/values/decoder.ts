/** Reads values in the format of encoding.ts. All its reads are plain: the caller has acquired the record. */
import { arrayFrom } from '../payloads.ts';
import { createDate } from './dates.ts';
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
  NULL,
  OBJECT,
  OTHER,
  type RecordMemory,
  recordMemoryOf,
  TAG_BITS,
  TRUE,
  TYPED_ARRAY,
  UTF_16,
} from './encoding.ts';
import { addLayout, createDictionary, findLayout, needsLayout } from './layouts.ts';
import { readKey, readLatin1, readUtf16 } from './texts.ts';

const TAG_MASK = (1 << TAG_BITS) - 1;
/** The one byte of a float's token, and the length of both. */
const FLOAT_TOKEN = (FLOAT << TAG_BITS) | OTHER;
const FLOAT_BYTES = 9;

/** Decodes a record that has not travelled, as `takeText` has returned it. */
export function decoderOf(record: string): Decoder {
  return new Decoder(recordMemoryOf(Buffer.from(record, 'latin1')), 0, record.length);
}

export class Decoder {
  readonly #memory: RecordMemory;
  readonly #end: number;
  #at: number;

  /**
   * @param at - where one of the record's values begins.
   * @param end - where the record ends.
   */
  constructor(memory: RecordMemory, at: number, end: number) {
    this.#memory = memory;
    this.#at = at;
    this.#end = end;
  }

  /** Nothing in the value refers to the record. */
  next(): unknown {
    const token = this.#nextToken();
    const operand = token >> TAG_BITS;
    switch (token & TAG_MASK) {
      case INTEGER:
        return (operand >> 1) ^ -(operand & 1);
      case LATIN_1:
        return this.#nextLatin1(operand);
      case UTF_16:
        return this.#nextUtf16(operand);
      case ARRAY:
        return this.#nextArray(operand);
      case TYPED_ARRAY:
        return this.#nextTypedArray(operand);
      case BUFFER:
        return Buffer.from(this.#nextTypedArray(operand).buffer);
      default:
        return this.#nextOther(operand);
    }
  }

  #nextOther(kind: number): unknown {
    switch (kind) {
      case OBJECT:
        return this.#nextObject();
      case FLOAT:
        return this.#nextFloat();
      case DATE:
        return createDate(this.#nextFloat());
      case BIGINT:
        return BigInt(this.next() as string);
      case TRUE:
        return true;
      case FALSE:
        return false;
      case NULL:
        return null;
      default:
        return undefined;
    }
  }

  #nextToken(): number {
    const { bytes } = this.#memory;
    let byte = bytes[this.#at++];
    let token = byte & 0x7f;
    for (let shift = 7; byte > 0x7f; shift += 7) {
      byte = bytes[this.#at++];
      token |= (byte & 0x7f) << shift;
    }
    return token;
  }

  #nextFloat(): number {
    this.#at += 8;
    return this.#memory.view.getFloat64(this.#at - 8, true);
  }

  #nextLatin1(length: number): string {
    this.#at += length;
    return readLatin1(this.#memory.bytes, this.#at - length, length);
  }

  #nextUtf16(length: number): string {
    const at = alignedTo(2, this.#at);
    this.#at = at + 2 * length;
    return readUtf16(this.#memory.bytes, at, length);
  }

  /** An array that grows by `push` would keep room for at least 16 more elements. */
  #nextArray(length: number): unknown[] {
    if (this.#areFloats(length)) return this.#nextFloats(length);
    const array = new Array<unknown>(length);
    for (let i = 0; i < length; i++) array[i] = this.next();
    return array;
  }

  #areFloats(count: number): boolean {
    const { bytes } = this.#memory;
    const end = this.#at + count * FLOAT_BYTES;
    for (let at = this.#at; at < end; at += FLOAT_BYTES) if (bytes[at] !== FLOAT_TOKEN) return false;
    return true;
  }

  /** V8 does not box the numbers, because this code sees no other elements. */
  #nextFloats(length: number): number[] {
    const { view } = this.#memory;
    const first = this.#at + 1;
    const array = new Array<number>(length);
    for (let i = 0; i < length; i++) array[i] = view.getFloat64(first + i * FLOAT_BYTES, true);
    this.#at += length * FLOAT_BYTES;
    return array;
  }

  #nextTypedArray(length: number): NodeJS.TypedArray {
    const { bytes } = this.#memory;
    const type = bytes[this.#at];
    const at = alignedTo(ALIGNMENT, this.#at + 1);
    this.#at = at + length;
    return arrayFrom(type, bytes, at, length);
  }

  #nextObject(): object {
    const place = this.#memory.view.getUint16(this.#at, true);
    this.#at += 2;
    const listAt = (this.#end >> 2) - place;
    return findLayout(this.#memory.words, listAt)?.createObject(this) ?? this.#nextUnfamiliar(listAt);
  }

  #nextUnfamiliar(listAt: number): object {
    const { words } = this.#memory;
    const valuesAt = this.#at;
    this.#at = 4 * (listAt + 1);
    const keys = new Array<string>(this.#nextToken() >> TAG_BITS);
    for (let i = 0; i < keys.length; i++) keys[i] = this.#nextKey();
    const listEnd = alignedTo(4, this.#at) >> 2;
    this.#at = valuesAt;
    if (!needsLayout(words[listAt], keys.length)) return createDictionary(keys, this);
    return addLayout(keys, words, listAt, listEnd).createObject(this);
  }

  #nextKey(): string {
    const token = this.#nextToken();
    const length = token >> TAG_BITS;
    if ((token & TAG_MASK) === UTF_16) return this.#nextUtf16(length);
    this.#at += length;
    return readKey(this.#memory.bytes, this.#at - length, length);
  }
}
