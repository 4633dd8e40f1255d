/**
 * Rejects the views that structured clone would corrupt. V8 keeps only 32 bits of a view's offset and length, and checks
 * them against 32 bits of the buffer's size.
 */
import { types } from 'node:util';
import { rangeError } from '../memory/errors.ts';
import { typeName } from '../memory/quoted.ts';
import { cloneValue } from '../threads/clone.ts';
import { getBuffer } from './pool-encoding.ts';
import { visitParts } from './pool-parts.ts';

/** Every view of a smaller buffer is cloned correctly. */
const MIN_LARGE_BYTES = 2 ** 32;

/** Checks all views in a value, except those that its getters return. */
export function requireCloneableViews(value: unknown): void {
  visitParts(value, { onSpecial: (part) => requireCloneableView(part) });
}

/**
 * Checks a value if it is a view, and does not look into any other.
 *
 * @param path - names the view in the error, if it is a part of a team's data.
 */
export function requireCloneableView(view: unknown, path?: string): void {
  if (ArrayBuffer.isView(view) && hasLargeBuffer(view) && !survivesCloning(view)) throw uncloneableView(view, path);
}

export function uncloneableView(view: ArrayBufferView, path?: string): Error {
  const name = path === undefined ? `A ${typeName(view)}` : `${path} (${typeName(view)})`;
  return rangeError(
    `${name} cannot be sent to another thread, because V8 cannot clone this view of a buffer of 4 GiB or more. Pass the buffer, the offset and the length, and create the view in that thread.`,
  );
}

export function hasLargeBuffer(view: ArrayBufferView): boolean {
  return bufferOf(view).byteLength >= MIN_LARGE_BYTES;
}

export function bufferOf(view: ArrayBufferView): ArrayBufferLike {
  return types.isTypedArray(view) ? getBuffer.call(view) : Reflect.get(DataView.prototype, 'buffer', view);
}

/** Only a trial can tell: a view that tracks the length of a growable buffer survives, and looks like any other. */
function survivesCloning(view: ArrayBufferView): boolean {
  // These are read first, because another thread may grow the buffer.
  const { byteOffset, byteLength } = view;
  try {
    const clone = cloneWithoutBytes(view);
    return clone.byteOffset === byteOffset && clone.byteLength >= byteLength;
  } catch {
    return false;
  }
}

/** Returns the view as it would arrive. A buffer that is not shared is treated as transferred, but stays attached. */
function cloneWithoutBytes(view: ArrayBufferView): ArrayBufferView {
  const buffer = bufferOf(view);
  if (types.isSharedArrayBuffer(buffer)) return cloneValue(view);
  // A static import would slow down the start of every thread.
  const { Serializer, Deserializer } = process.getBuiltinModule('node:v8');
  const serializer = new Serializer();
  serializer.writeHeader();
  serializer.transferArrayBuffer(0, buffer);
  serializer.writeValue(view);
  const deserializer = new Deserializer(serializer.releaseBuffer());
  deserializer.readHeader();
  deserializer.transferArrayBuffer(0, buffer);
  return deserializer.readValue();
}
