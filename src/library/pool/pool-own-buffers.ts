/** Cloning copies a buffer twice: into the message and out of it. A copy that is then transferred takes half the time. */
import { types } from 'node:util';
import { getByteLength, getName, isPlain, lookUpGetter, wholeBufferOf } from './pool-encoding.ts';
import { Posted } from './pool-values.ts';

/** A larger tree is cloned faster than it is rebuilt. */
const MAX_FIELDS = 32;

/** Returns a value that arrives as `posted` would, but transfers copies of its typed arrays; or else `posted` itself. */
export function withOwnBuffers(posted: Posted): Posted {
  if (posted.transfer.length > 0 || !isSmallTree(posted.value)) return posted;
  const transfer: ArrayBuffer[] = [];
  const kept = posted.notes?.buffers;
  const buffers: Uint8Array[] = [];

  function copyOf(part: unknown): unknown {
    if (typeof part !== 'object' || part === null) return part;
    if (types.isTypedArray(part)) {
      const copy = new (Reflect.get(globalThis, getName.call(part)))(part);
      transfer.push(copy.buffer);
      if (kept?.includes(part as Uint8Array)) buffers.push(copy);
      return copy;
    }
    const copy = Array.isArray(part) ? new Array(part.length) : {};
    for (const [key, field] of Object.entries(part))
      Object.defineProperty(copy, key, { value: copyOf(field), enumerable: true });
    return copy;
  }

  return new Posted(copyOf(posted.value), transfer, kept && { buffers });
}

/** Whether it has only plain objects, arrays and typed arrays that span their buffer, each once and behind no getter. */
function isSmallTree(value: unknown): boolean {
  const seen = new Set<object>();
  let fields = 0;

  function isTree(part: unknown): boolean {
    if (typeof part !== 'object' || part === null) return true;
    if (types.isTypedArray(part)) {
      const buffer = wholeBufferOf(part, getByteLength.call(part));
      if (!buffer || seen.has(buffer)) return false;
      seen.add(buffer);
      return true;
    }
    if (seen.has(part) || !isPlain(part, MAX_FIELDS)) return false;
    seen.add(part);
    const keys = Object.keys(part);
    fields += keys.length;
    return fields <= MAX_FIELDS && keys.every((key) => !lookUpGetter.call(part, key) && isTree(part[key as never]));
  }

  return isTree(value);
}
