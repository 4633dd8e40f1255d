/**
 * The library's own format for trees of plain data, which is faster than V8's and needs no native serializer.
 *
 * A record has one or more values, padded to whole words, and then the key lists of their objects (key-lists.ts). So it can
 * be decoded by itself.
 *
 * A value begins with a token: a tag in the low bits, and an operand above them. A token takes seven bits from each of its
 * bytes, the lowest first, and the top bit says that another byte follows. What comes after it depends on the tag.
 */

export const TAG_BITS = 3;
/** The operand is twice a small integer, or the complement of that if the integer is negative. */
export const INTEGER = 0;
/** The operand is the length, and the characters follow in one byte each, or in two from the next even offset on. */
export const LATIN_1 = 1;
export const UTF_16 = 2;
/** The operand is the length, and the elements follow. */
export const ARRAY = 3;
/** The operand is the length in bytes. A byte with an index of ARRAY_NAMES follows, and then the aligned elements. */
export const TYPED_ARRAY = 4;
export const BUFFER = 5;
/** The operand is one of the following. */
export const OTHER = 6;

export const UNDEFINED = 0;
export const NULL = 1;
export const FALSE = 2;
export const TRUE = 3;
/** A 64-bit float follows. */
export const FLOAT = 4;
export const DATE = 5;
/** A string with its digits follows. */
export const BIGINT = 6;
/** Two bytes say how many words before the record's end its key list begins. The values of the fields follow. */
export const OBJECT = 7;

/** A token then has at most 31 bits. */
export const MAX_OPERAND = 2 ** 28 - 1;

/** Of records and their typed arrays, because V8 copies shared memory byte by byte unless it is aligned. */
export const ALIGNMENT = 8;

/** Rounds up to a multiple of a power of two. */
export function alignedTo(alignment: number, at: number): number {
  return (at + alignment - 1) & -alignment;
}

/** Views of the memory in which records lie. */
export interface RecordMemory {
  readonly bytes: Buffer;
  readonly words: Int32Array;
  readonly view: DataView;
}

export function recordMemoryOf({ buffer, byteOffset, byteLength }: ArrayBufferView): RecordMemory {
  return {
    bytes: Buffer.from(buffer, byteOffset, byteLength),
    words: new Int32Array(buffer, byteOffset, byteLength >> 2),
    view: new DataView(buffer, byteOffset, byteLength),
  };
}
