/** Node.js cuts small Buffers from a common slab, which cannot be transferred, and whose clone has the bytes of all others. */
import { types } from 'node:util';
import workerThreads from 'node:worker_threads';
import { cloneValue } from '../values/clone.ts';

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
