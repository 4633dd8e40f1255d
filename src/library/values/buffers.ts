/** Decides which bytes of its buffers a copy has. A structured clone of a view has the view's whole buffer. */
import { types } from 'node:util';
import { cloneValue } from './clone.ts';

export type Binary = ArrayBufferView | ArrayBufferLike;

export interface BufferRules {
  /** Whether the copy must outlast changes to the value. Otherwise it may refer to the value's buffers. */
  readonly isKept?: boolean;
  /** What is moved instead of copied. */
  readonly transfer?: readonly unknown[];
  /** Whether the parts that refer to a buffer get only the bytes that they cover. Those that overlap go on sharing them. */
  readonly trims?: ((buffer: ArrayBuffer, parts: readonly Binary[]) => boolean) | undefined;
}

/** A range of a buffer's bytes, and the parts that lie in it. */
interface Region {
  start: number;
  end: number;
  readonly parts: Binary[];
}

/** A subclass or an own field may hide the built-in getters, which structured clone does not run either. */
const builtIn = <T>(key: PropertyKey): (() => T) =>
  Object.getOwnPropertyDescriptor(Object.getPrototypeOf(Int8Array.prototype), key)!.get!;
export const getBuffer = /* @__PURE__ */ builtIn<ArrayBufferLike>('buffer');
export const getByteLength = /* @__PURE__ */ builtIn<number>('byteLength');
export const getByteOffset = /* @__PURE__ */ builtIn<number>('byteOffset');
export const getName = /* @__PURE__ */ builtIn<string>(Symbol.toStringTag);

export function isBinary(value: unknown): value is Binary {
  return ArrayBuffer.isView(value) || types.isAnyArrayBuffer(value);
}

export function bufferOf(part: Binary): ArrayBufferLike {
  if (!ArrayBuffer.isView(part)) return part;
  return getName.call(part) ? getBuffer.call(part) : Reflect.get(DataView.prototype, 'buffer', part);
}

/** Node.js 20 lacks the property `detached`. */
export function isDetached(buffer: ArrayBuffer): boolean {
  try {
    if (buffer.byteLength === 0) new Uint8Array(buffer);
    return false;
  } catch {
    return true;
  }
}

/** Returns what takes the place of those parts that the copy does not borrow, and the new buffers under them. */
export function replaceBuffers(
  binaries: readonly Binary[],
  { isKept, transfer, trims }: BufferRules,
): { replacements: Map<Binary, Binary>; ownBuffers: ArrayBuffer[] } {
  const replacements = new Map<Binary, Binary>();
  const ownBuffers: ArrayBuffer[] = [];
  if (!isKept && !trims) return { replacements, ownBuffers };
  for (const [buffer, parts] of sortByBuffer(binaries)) {
    if (types.isSharedArrayBuffer(buffer) || transfer?.includes(buffer)) continue;
    const { byteLength } = buffer;
    for (const region of trims?.(buffer, parts) ? findRegions(parts) : [{ start: 0, end: byteLength, parts }]) {
      const isWhole = region.end - region.start === byteLength;
      if (isWhole && !isKept) continue;
      // Only a clone keeps a buffer resizable.
      const copies = isWhole && buffer.resizable ? cloneValue(region.parts) : copyRegion(buffer, region);
      for (let at = 0; at < copies.length; at++) replacements.set(region.parts[at], copies[at]);
      ownBuffers.push(bufferOf(copies[0]) as ArrayBuffer);
    }
  }
  return { replacements, ownBuffers };
}

function sortByBuffer(binaries: readonly Binary[]): Map<ArrayBuffer, Binary[]> {
  const groups = new Map<ArrayBuffer, Binary[]>();
  for (const part of new Set(binaries)) {
    const buffer = bufferOf(part) as ArrayBuffer;
    if (!groups.get(buffer)?.push(part)) groups.set(buffer, [part]);
  }
  return groups;
}

/** Parts that overlap are in one region, in which each keeps its alignment. */
function findRegions(parts: readonly Binary[]): Region[] {
  const regions: Region[] = [];
  for (const part of parts.toSorted((a, b) => offsetOf(a) - offsetOf(b))) {
    const start = offsetOf(part);
    const end = start + part.byteLength;
    const last = regions.at(-1);
    if (last && start <= last.end && (start < last.end || start === end || last.start === last.end)) {
      last.parts.push(part);
      last.start -= last.start % alignmentOf(part);
      last.end = Math.max(last.end, end);
    } else regions.push({ start, end, parts: [part] });
  }
  return regions;
}

function copyRegion(buffer: ArrayBuffer, { start, end, parts }: Region): Binary[] {
  // Unlike `slice`, this does not first fill the new buffer with zeros.
  const copy = new Uint8Array(new Uint8Array(buffer, start, end - start)).buffer;
  return parts.map((part) => {
    if (!ArrayBuffer.isView(part)) return copy;
    const View = Reflect.get(globalThis, getName.call(part) ?? 'DataView');
    return new View(copy, part.byteOffset - start, part.byteLength / elementBytesOf(part));
  });
}

function offsetOf(part: Binary): number {
  return ArrayBuffer.isView(part) ? part.byteOffset : 0;
}

/** Programs read bytes through views of wider elements, so bytes have the alignment of the widest that can begin there. */
function alignmentOf(part: Binary): number {
  if (elementBytesOf(part) > 1) return elementBytesOf(part);
  return [8, 4, 2].find((bytes) => offsetOf(part) % bytes === 0) ?? 1;
}

function elementBytesOf(part: Binary): number {
  return (part as Partial<Uint8Array>).BYTES_PER_ELEMENT ?? 1;
}
