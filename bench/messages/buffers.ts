/** The typed arrays and ArrayBuffers in a message. */
import type { FieldPath, MessageShape, MessageWay } from '../../src/contract.ts';

type Binary = NodeJS.TypedArray | ArrayBuffer;

export function binaryAt(message: unknown, path: FieldPath): Binary {
  let value = message;
  for (const key of path) value = (value as Record<string, unknown>)[key];
  return value as Binary;
}

export function bufferAt(message: unknown, path: FieldPath): ArrayBuffer {
  const binary = binaryAt(message, path);
  return ArrayBuffer.isView(binary) ? (binary.buffer as ArrayBuffer) : binary;
}

/** Returns the mean size of a single message on its way. A port holds the whole buffer behind a view. */
export function queuedBytes({ isUnbounded }: MessageWay, { meanBytes, meanSurplusBytes = 0 }: MessageShape): number {
  return isUnbounded ? meanBytes + meanSurplusBytes : meanBytes;
}

/** Copies the buffer at the end of the path, and the objects that lead to it. */
export function withNewBuffer(value: unknown, [key, ...rest]: FieldPath): unknown {
  if (key === undefined) return copyOf(value as Binary);
  const inner = withNewBuffer((value as Record<string, unknown>)[key], rest);
  return Array.isArray(value) ? value.with(Number(key), inner) : { ...(value as object), [key]: inner };
}

/** The `slice` of a Buffer would return a view. */
export function copyOf(binary: Binary): Binary {
  return Buffer.isBuffer(binary) ? new Uint8Array(binary) : binary.slice();
}
