/**
 * How messages lie in the records of a channel: cells, which only a batch has (message-batches.ts), then text, the bytes
 * of a typed array, or values in the library's format or V8's. The record's form says which; message-records.ts stores it.
 *
 * Text takes one byte per character if all are Latin-1 and two if not, which preserves every string. Its length is known
 * before it is written.
 */

import { types } from 'node:util';
import type { i32 } from '../../contract.ts';
import { typeName } from '../memory/quoted.ts';
import { ARRAY_NAMES, arrayFrom, BEYOND_LATIN_1 } from '../payloads.ts';
import type { Copy } from '../values/copy.ts';
import { Decoder } from '../values/decoder.ts';
import { Encoder, encodeValue } from '../values/encoder.ts';
import type { RecordMemory } from '../values/encoding.ts';
import { copyMessage, deserialize, ENCODER_RULES, serialize, Unsendable } from './message-values.ts';

/** The flags of a form. Without TEXT, the upper four bits are the typed array's index in ARRAY_NAMES, or all set for SERIALIZED. */
export const TEXT: i32 = 1;
/** With TEXT: the characters are the bytes of a record of values/encoding.ts. */
export const VALUES: i32 = 2;
export const WIDE: i32 = 4;
export const BATCH: i32 = 8;
const ARRAY_SHIFT: i32 = 4;
export const SERIALIZED: i32 = 15 << ARRAY_SHIFT;

export const CELL_BYTES: i32 = 8;
export const NO_CELLS: readonly number[] = [];

/** What one record holds. */
export interface Encoded {
  readonly form: i32;
  /** The first is the number of messages. */
  readonly cells: readonly number[];
  /** An encoder can be written or copied only once. */
  readonly content: string | Uint8Array | Encoder;
  /** Whether the bytes are no longer those of the sender's array. */
  readonly isCopy?: true;
}

/** @throws TypeError if the message is none. */
export function encode(message: unknown): Encoded {
  if (typeof message === 'string') return encodeText(TEXT, message);
  if (ArrayBuffer.isView(message) && types.isTypedArray(message)) return encodeArray(message);
  const content = message === undefined ? undefined : encodeValue(message, ENCODER_RULES);
  return content === undefined
    ? encodeCopies([copyMessage(message)])
    : { form: TEXT | VALUES, cells: NO_CELLS, content };
}

export function encodeCopies(copies: readonly Copy[]): Encoded {
  const content = serialize(copies);
  if (copies.length === 1) return { form: SERIALIZED, cells: NO_CELLS, content, isCopy: true };
  return { form: SERIALIZED | BATCH, cells: [copies.length], content, isCopy: true };
}

export function encodeText(form: i32, content: string, cells = NO_CELLS): Encoded {
  return { form: BEYOND_LATIN_1.test(content) ? form | WIDE : form, cells, content };
}

/** It does not copy the elements. */
export function encodeArray(array: NodeJS.TypedArray): Encoded {
  const index = ARRAY_NAMES.indexOf(array[Symbol.toStringTag]);
  if (index < 0) throw new Unsendable(typeName(array), 'use postMessage');
  return { form: index << ARRAY_SHIFT, cells: NO_CELLS, content: bytesOf(array) };
}

/** Returns a record that no longer refers to the sender's typed array or to an encoder. Text and cells never refer to the message. */
export function copyEncoded(encoded: Encoded): Encoded {
  const { form, cells, content } = encoded;
  if (typeof content === 'string' || encoded.isCopy) return encoded;
  if (content instanceof Encoder) return { form, cells, content: content.takeText() };
  return { form, cells, content: new Uint8Array(content), isCopy: true };
}

/** For a record that will not be sent. */
export function discard({ content }: Encoded): void {
  if (content instanceof Encoder) content.release();
}

export function bytesOf(array: ArrayBufferView): Uint8Array {
  return types.isUint8Array(array) ? array : new Uint8Array(array.buffer, array.byteOffset, array.byteLength);
}

export function encodedBytes({ form, cells, content }: Encoded): i32 {
  return CELL_BYTES * cells.length + (form & WIDE ? 2 : 1) * content.length;
}

export function messageCount({ form, cells }: Encoded): number {
  return form & BATCH ? cells[0] : 1;
}

export function encodingOf(form: i32): BufferEncoding {
  return form & WIDE ? 'utf16le' : 'latin1';
}

/** `Float32Array`, or undefined if the record holds no typed array. */
export function arrayNameOf(form: i32): string | undefined {
  return form & TEXT ? undefined : ARRAY_NAMES[form >> ARRAY_SHIFT];
}

/** The message of a record that is no batch. Nothing in it refers to the record. */
export function decode(form: i32, memory: RecordMemory, at: i32, end: i32): unknown {
  if (form === (TEXT | VALUES)) return new Decoder(memory, at, end).next();
  const { bytes } = memory;
  if (form & TEXT) return bytes.toString(encodingOf(form), at, end);
  if (form === SERIALIZED) return deserialize(bytes.subarray(at, end), 1)[0];
  return arrayFrom(form >> ARRAY_SHIFT, bytes, at, end - at);
}
