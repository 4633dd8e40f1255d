/**
 * How messages lie in the records of a channel: cells, which only a batch has (message-batches.ts), then text or the bytes
 * of a typed array. The record's form says which; message-records.ts stores it.
 *
 * Text takes one byte per character if all are Latin-1 and two if not, which preserves every string. Its length is known
 * before it is written.
 */

import { types } from 'node:util';
import type { i32 } from '../../contract.ts';
import { typeName } from '../../memory/quoted.ts';
import { ARRAY_NAMES, arrayFrom, BEYOND_LATIN_1 } from '../payloads.ts';
import { isHandle } from '../shared.ts';
import { CHECKS_ALL } from '../waiting/limits.ts';

/** The flags of a form. Without TEXT, the upper four bits are the typed array's index in ARRAY_NAMES. */
export const TEXT: i32 = 1;
export const JSON_TEXT: i32 = 2;
export const WIDE: i32 = 4;
export const BATCH: i32 = 8;
const ARRAY_SHIFT: i32 = 4;

export const CELL_BYTES: i32 = 8;
const NO_CELLS: readonly number[] = [];

/** What one record holds. */
export interface Encoded {
  readonly form: i32;
  /** The first is the number of messages. */
  readonly cells: readonly number[];
  readonly content: string | Uint8Array;
}

/** @throws TypeError if the message is none. */
export function encode(message: unknown): Encoded {
  if (typeof message === 'string') return encodeText(TEXT, message);
  return types.isTypedArray(message) ? encodeArray(message) : encodeText(TEXT | JSON_TEXT, toJson(message));
}

export function encodeText(form: i32, content: string, cells = NO_CELLS): Encoded {
  return { form: BEYOND_LATIN_1.test(content) ? form | WIDE : form, cells, content };
}

/** It does not copy the elements. */
export function encodeArray(array: NodeJS.TypedArray): Encoded {
  const index = ARRAY_NAMES.indexOf(array[Symbol.toStringTag]);
  if (index < 0) throw new Unsendable(typeName(array));
  return { form: index << ARRAY_SHIFT, cells: NO_CELLS, content: bytesOf(array) };
}

/** Returns a record that no longer refers to the sender's typed array. Text and cells never refer to the message. */
export function copyEncoded(encoded: Encoded): Encoded {
  const { form, cells, content } = encoded;
  return typeof content === 'string' ? encoded : { form, cells, content: new Uint8Array(content) };
}

export function bytesOf(array: NodeJS.TypedArray): Uint8Array {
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
export function decode(form: i32, from: Buffer, at: i32, end: i32): unknown {
  if (form & TEXT) {
    const text = from.toString(encodingOf(form), at, end);
    return form & JSON_TEXT ? JSON.parse(text) : text;
  }
  return arrayFrom(form >> ARRAY_SHIFT, from, at, end - at);
}

/** @throws TypeError if JSON cannot represent the message as a whole. */
export function toJson(message: unknown): string {
  const lost = lossOf(message);
  if (lost !== undefined) throw new Unsendable(lost);
  let json: string | undefined;
  try {
    json = CHECKS_ALL ? JSON.stringify(message, refuseLoss) : JSON.stringify(message);
  } catch (cause) {
    if (cause instanceof Unsendable) throw cause;
    throw new Unsendable(`an object that it refuses (${(cause as Error).message.split('\n', 1)[0]})`, { cause });
  }
  if (json === undefined) throw new Unsendable('an object whose toJSON() returns nothing');
  return json;
}

class Unsendable extends TypeError {
  readonly code = 'ERR_CROSSCORE_INVALID_ARGUMENT';

  constructor(found: string, options?: ErrorOptions) {
    super(`Expected a string, a typed array or a JSON value, found ${found}: convert it first.`, options);
  }
}

/** Other objects, such as a Map or a promise, would silently become {}. */
const HELD = new Set(['Object', 'Array', 'String', 'Number', 'Boolean'].map((name) => `[object ${name}]`));

/** A replacer for JSON.stringify that replaces nothing. Fields that are undefined may be left out. */
function refuseLoss(this: object, key: string, value: unknown): unknown {
  const original: unknown = this[key as never]; // `value` is what its toJSON() has returned
  const lost = original === undefined && !Array.isArray(this) ? undefined : lossOf(original);
  if (lost !== undefined) throw new Unsendable(`${lost} in '${key}'`);
  return value;
}

/** What JSON cannot hold. */
function lossOf(value: unknown): string | undefined {
  if (value === null || (typeof value === 'number' && Number.isFinite(value))) return undefined;
  if (typeof value === 'number' || value === undefined) return String(value);
  if (isHandle(value)) return value.kind; // its toJSON() is for logs, as that of a Buffer
  if (HELD.has(Object.prototype.toString.call(value))) return undefined;
  const hasToJson = typeof (value as { toJSON?: unknown }).toJSON === 'function';
  return hasToJson && !types.isUint8Array(value) ? undefined : typeName(value);
}
