/**
 * How a message holds what JSON lacks. Such a value is replaced by a tag, `{ [TAG]: [kind, ...parts] }`, and the message
 * becomes `{ [TAG]: [root, ...buffers] }`, with the bytes of its ArrayBuffers in base64. All other messages are plain JSON.
 *
 * Objects are numbered in breadth-first order, so that a tag can refer to an object that has occurred before.
 *
 * `v8.serialize` is no alternative: it turns a URL, a Blob or a DOMException into an empty object without an error.
 */

/** It takes one byte in JSON. If an object has this key itself, its value becomes `['field', value]`. */
export const TAG = '\x7f';

/** `entries` are keys and values in turn. */
export type Parts =
  | [kind: 'undefined']
  | [kind: 'number' | 'bigint', text: string]
  | [kind: 'field', value: unknown]
  | [kind: 'reference', objectNumber: number]
  | [kind: 'Date', time: number | null]
  | [kind: 'RegExp', source: string, flags: string]
  | [kind: 'boxed', type: string, text: string]
  | [kind: 'ArrayBuffer', bufferNumber: number]
  | ViewParts
  | [kind: 'Map' | 'Set', ...entries: unknown[]]
  | [kind: 'Array', length: number, ...entries: unknown[]]
  | [kind: 'Error', className: string, enumerableKeys: string[], ...entries: unknown[]];

export type ViewParts = [kind: 'view', className: string, bufferNumber: number, byteOffset: number, byteLength: number];

export const ERROR_CLASSES: readonly string[] = [
  'AggregateError',
  'DOMException',
  'EvalError',
  'RangeError',
  'ReferenceError',
  'SyntaxError',
  'TypeError',
  'URIError',
];
