/** Node.js cuts small Buffers from a common slab, which cannot be transferred, and whose clone has the bytes of all others. */
import { types } from 'node:util';
import workerThreads from 'node:worker_threads';
import { typeName } from '../memory/quoted.ts';
import { cloneValue } from '../threads/clone.ts';
import { classOf, isNumericArray } from './pool-arrays.ts';

/** Also true for what a program has passed to `markAsUntransferable`. */
export function isSlab(value: unknown): value is ArrayBuffer {
  if (!types.isArrayBuffer(value)) return false;
  if (workerThreads.isMarkedAsUntransferable) return workerThreads.isMarkedAsUntransferable(value);
  if (value.byteLength !== Buffer.poolSize) return false;
  // Node.js 20 skips a slab in a transfer list, and rejects any other duplicate before it moves anything.
  try {
    cloneValue(undefined, [value, value]);
    return true;
  } catch {
    return false;
  }
}

/** A value that clones like `value`, except that each view of one of `slabs` has a buffer with its own bytes only. */
export function withoutSlabs(value: unknown, slabs: ReadonlySet<unknown>): unknown {
  const copies = new Map<object, object>();
  const remember = <T extends object>(original: object, copy: T): T => {
    copies.set(original, copy);
    return copy;
  };
  function copyOf(part: unknown): unknown {
    if (typeof part !== 'object' || part === null || types.isProxy(part)) return part;
    if (copies.has(part)) return copies.get(part);
    if (ArrayBuffer.isView(part)) return slabs.has(part.buffer) ? remember(part, trimmed(part)) : part;
    if (types.isMap(part)) {
      const map = remember(part, new Map());
      for (const [key, entry] of part) map.set(copyOf(key), copyOf(entry));
      return map;
    }
    if (types.isSet(part)) {
      const set = remember(part, new Set());
      for (const entry of part) set.add(copyOf(entry));
      return set;
    }
    const keys = Object.keys(part);
    // Objects of Node.js that clone in their own way have another type name, or no fields.
    if (keys.length === 0 || !(Array.isArray(part) || typeName(part) === 'Object')) return part;
    const copy = remember(part, Array.isArray(part) ? new Array(part.length) : Object.create(null));
    for (const key of keys) copy[key] = copyOf(Reflect.get(part, key));
    return copy;
  }
  return copyOf(value);
}

function trimmed(view: ArrayBufferView): ArrayBufferView {
  const bytes = view.buffer.slice(view.byteOffset, view.byteOffset + view.byteLength);
  if (Buffer.isBuffer(view)) return Buffer.from(bytes);
  return isNumericArray(view) ? new (classOf(view))(bytes, 0, view.length) : new DataView(bytes);
}
