import { types } from 'node:util';

/**
 * The shared memory in a value: a buffer, a view, or an object that has some, such as a ring. For each buffer, the range
 * from its first view to its last.
 */
export function sharedRanges(value: unknown): Uint8Array[] {
  const parts = [...reachable(value, new Set())];
  const views = parts
    .map((part) => (types.isSharedArrayBuffer(part) ? new Uint8Array(part) : part))
    .filter((part): part is ArrayBufferView => ArrayBuffer.isView(part) && types.isSharedArrayBuffer(part.buffer));
  // Beside views, a memory is the block that they were allocated from, and holds other objects too.
  const memories = parts.filter((part) => part instanceof WebAssembly.Memory);
  if (views.length === 0) return memories.flatMap(({ buffer }) => sharedRanges(buffer));
  return [...new Set(views.map(({ buffer }) => buffer))].map((buffer) => {
    const own = views.filter((view) => view.buffer === buffer);
    const from = own.reduce((first, { byteOffset }) => Math.min(first, byteOffset), buffer.byteLength);
    const to = own.reduce((last, { byteOffset, byteLength }) => Math.max(last, byteOffset + byteLength), 0);
    return new Uint8Array(buffer, from, to - from);
  });
}

/** It calls no getter. */
function reachable(value: unknown, seen: Set<object>): Set<object> {
  if (typeof value !== 'object' || value === null || seen.has(value)) return seen;
  seen.add(value);
  if (ArrayBuffer.isView(value)) return seen;
  const fields = Object.keys(value).map((key) => Object.getOwnPropertyDescriptor(value, key)?.value);
  for (const part of value instanceof Map || value instanceof Set ? value : fields) reachable(part, seen);
  return seen;
}
