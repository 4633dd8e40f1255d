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
  type RecordMemory,
  recordMemoryOf,
  TAG_BITS,
  TRUE,
  TYPED_ARRAY,
  UTF_16,
} from './encoding.ts';
import { readKeyList } from './key-lists.ts';

/**
 * Reading text costs a call into Node.js, so short strings are slices of a window of this many bytes. A string may keep its
 * whole window in memory.
 */
const WINDOW_BYTES = 512;
/** A string up to this length is not worth a new window. */
const MAX_JOINED_LENGTH = 8;

/** Decodes a record that has not travelled, as `takeText` has returned it. */
export function decoderOf(record: string): Decoder {
  return new Decoder(recordMemoryOf(Buffer.from(record, 'latin1')), 0, record.length);
}

export class Decoder {
  readonly #memory: RecordMemory;
  readonly #end: number;
  #at: number;
  #window = '';
  #windowAt = 0;
  #wideWindow = '';
  #wideWindowAt = 0;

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
    switch (token & ((1 << TAG_BITS) - 1)) {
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
    let token = 0;
    for (let shift = 0; ; shift += 7) {
      const byte = bytes[this.#at++];
      token |= (byte & 0x7f) << shift;
      if (byte <= 0x7f) return token;
    }
  }

  #nextFloat(): number {
    this.#at += 8;
    return this.#memory.view.getFloat64(this.#at - 8, true);
  }

  #nextLatin1(length: number): string {
    const at = this.#at;
    this.#at += length;
    if (this.#at > this.#windowAt + this.#window.length) {
      if (length <= MAX_JOINED_LENGTH) return joinCharacters(this.#memory.bytes, at, this.#at);
      this.#window = this.#readWindow(at, 'latin1');
      this.#windowAt = at;
    }
    return this.#window.slice(at - this.#windowAt, this.#at - this.#windowAt);
  }

  #nextUtf16(length: number): string {
    const at = alignedTo(2, this.#at);
    this.#at = at + 2 * length;
    if (this.#at > this.#wideWindowAt + 2 * this.#wideWindow.length) {
      this.#wideWindow = this.#readWindow(at, 'utf16le');
      this.#wideWindowAt = at;
    }
    const start = (at - this.#wideWindowAt) >> 1;
    return this.#wideWindow.slice(start, start + length);
  }

  /** The window begins with the string that has just been skipped, and has all of it. */
  #readWindow(start: number, encoding: BufferEncoding): string {
    const end = Math.max(this.#at, Math.min(this.#end, start + WINDOW_BYTES));
    return this.#memory.bytes.toString(encoding, start, end);
  }

  #nextArray(length: number): unknown[] {
    const array: unknown[] = [];
    while (array.length < length) array.push(this.next());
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
    return readKeyList(this.#memory, (this.#end >> 2) - place).createObject(this);
  }
}

function joinCharacters(bytes: Uint8Array, start: number, end: number): string {
  let text = '';
  let at = start;
  for (; at + 4 <= end; at += 4) text += String.fromCharCode(bytes[at], bytes[at + 1], bytes[at + 2], bytes[at + 3]);
  for (; at < end; at++) text += String.fromCharCode(bytes[at]);
  return text;
}
