/**
 * Rejects the views that structured clone would corrupt. V8 keeps only 32 bits of a view's offset and length, and checks
 * them against 32 bits of the buffer's size.
 */
import { types } from 'node:util';
import { rangeError } from '../memory/errors.ts';
import { typeName } from '../memory/quoted.ts';
import { bufferOf } from './buffers.ts';
import { cloneValue, loadV8 } from './clone.ts';

/** Every view of a smaller buffer is cloned correctly. */
const MIN_LARGE_BYTES = 2 ** 32;

export function isCloneableView(view: ArrayBufferView): boolean {
  return !hasLargeBuffer(view) || survivesCloning(view);
}

export function uncloneableView(view: ArrayBufferView): Error {
  return rangeError(
    `A ${typeName(view)} cannot be sent to another thread, because V8 cannot clone this view of a buffer of 4 GiB or more. Pass the buffer, the offset and the length, and create the view in that thread.`,
  );
}

export function hasLargeBuffer(view: ArrayBufferView): boolean {
  return bufferOf(view).byteLength >= MIN_LARGE_BYTES;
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
  const { Serializer, Deserializer } = loadV8();
  const serializer = new Serializer();
  serializer.writeHeader();
  serializer.transferArrayBuffer(0, buffer);
  serializer.writeValue(view);
  const deserializer = new Deserializer(serializer.releaseBuffer());
  deserializer.readHeader();
  deserializer.transferArrayBuffer(0, buffer);
  return deserializer.readValue();
}
