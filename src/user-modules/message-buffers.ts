/** The buffers that `postMessage` could transfer instead of copying them. */
import { types } from 'node:util';
import type { BufferField, FieldPath, MessageShape } from '../contract.ts';
import { ownEntries } from '../io/own-data.ts';
import { sum } from '../stats/sum.ts';

/** Buffers that lie deeper are copied. */
const MAX_DEPTH = 3;

interface Found extends BufferField {
  readonly binary: NodeJS.TypedArray | ArrayBuffer;
}

interface Buffers extends Pick<MessageShape, 'buffers' | 'hasBuffer'> {
  readonly whyNoTransfer?: string;
}

export function commonBuffers(messages: readonly unknown[]): Buffers {
  const found = messages.map((message) => buffersIn(message, []));
  if (found.every(({ length }) => length === 0))
    return { buffers: [], hasBuffer: false, whyNoTransfer: 'it has no buffer' };
  const places = found.map((own) => own.map(({ path, isTypedArray }): BufferField => ({ path, isTypedArray })));
  if (new Set(places.map((own) => JSON.stringify(own))).size > 1)
    return { buffers: [], hasBuffer: true, whyNoTransfer: 'the messages do not all have the same buffers' };

  const common = { buffers: places[0], hasBuffer: true };
  const binaries = found.flat().map(({ binary }) => binary);
  if (!binaries.every(ownsBuffer)) return { ...common, whyNoTransfer: 'a typed array in it has no buffer of its own' };
  if (new Set(binaries.map(bufferOf)).size < binaries.length)
    return { ...common, whyNoTransfer: 'the same buffer is used again' };
  return common;
}

/** Returns how many bytes a structured clone copies outside the message's typed arrays, because it takes their whole buffers. */
export function surplusBytesOf(message: unknown): number {
  const copied = buffersIn(message, [])
    .map(({ binary }) => binary)
    .filter((binary) => types.isArrayBuffer(bufferOf(binary)));
  const lengthOf = (all: readonly { byteLength: number }[]): number => sum(all.map(({ byteLength }) => byteLength));
  return Math.max(0, lengthOf([...new Set(copied.map(bufferOf))]) - lengthOf(copied));
}

function buffersIn(value: unknown, path: FieldPath): Found[] {
  if (types.isTypedArray(value)) return [{ path, isTypedArray: true, binary: value }];
  if (types.isArrayBuffer(value)) return [{ path, isTypedArray: false, binary: value }];
  if (typeof value !== 'object' || value === null || path.length === MAX_DEPTH) return [];
  return ownEntries(value).flatMap(([key, inner]) => buffersIn(inner, [...path, key]));
}

function bufferOf(binary: Found['binary']): ArrayBufferLike {
  return ArrayBuffer.isView(binary) ? binary.buffer : binary;
}

/** A small Buffer is a part of Node's pool, and shared memory cannot be transferred. */
function ownsBuffer(binary: Found['binary']): boolean {
  const buffer = bufferOf(binary);
  return types.isArrayBuffer(buffer) && buffer.byteLength === binary.byteLength;
}
