import { types } from 'node:util';
import { collectionEntries, prototypeChain } from '../../io/own-data.ts';

/**
 * The shared memory in a value: a buffer, a view, or an object that has some, such as a ring. For each buffer, the range
 * from its first view to its last.
 *
 * @param isOpaque - selects objects that are not searched.
 */
export function sharedRanges(value: unknown, isOpaque?: (part: object) => boolean): Uint8Array[] {
  const parts = [...reachable(value, new Set(), isOpaque)];
  const views = parts
    .map((part) => (types.isSharedArrayBuffer(part) ? new Uint8Array(part) : part))
    .filter((part): part is ArrayBufferView => ArrayBuffer.isView(part) && types.isSharedArrayBuffer(part.buffer));
  // Beside views, a memory is the block that they were allocated from, and holds other objects too.
  const memories = parts.filter((part): part is WebAssembly.Memory =>
    prototypeChain(part).includes(WebAssembly.Memory.prototype),
  );
  if (views.length === 0) return memories.flatMap(({ buffer }) => sharedRanges(buffer));
  return [...new Set(views.map(({ buffer }) => buffer))].map((buffer) => {
    const own = views.filter((view) => view.buffer === buffer);
    const from = own.reduce((first, { byteOffset }) => Math.min(first, byteOffset), buffer.byteLength);
    const to = own.reduce((last, { byteOffset, byteLength }) => Math.max(last, byteOffset + byteLength), 0);
    return new Uint8Array(buffer, from, to - from);
  });
}

/** It calls no getter or iterator. */
function reachable(value: unknown, seen: Set<object>, isOpaque?: (part: object) => boolean): Set<object> {
  if (typeof value !== 'object' || value === null || seen.has(value) || isOpaque?.(value)) return seen;
  seen.add(value);
  if (ArrayBuffer.isView(value)) return seen;
  const fields = Object.keys(value).map((key) => Object.getOwnPropertyDescriptor(value, key)?.value);
  const parts = types.isMap(value) || types.isSet(value) ? [...collectionEntries(value)].flat() : fields;
  for (const part of parts) reachable(part, seen, isOpaque);
  return seen;
}
