/** Transfer lists for the arguments and results of a pool's calls. */
import { types } from 'node:util';
import type { Transferable } from 'node:worker_threads';
import { typeError } from '../memory/errors.ts';
import { quoted, typeName } from '../memory/quoted.ts';
import { perThread } from '../threads/host.ts';
import { Copy } from '../values/copy.ts';
import { unpack } from '../values/notes.ts';
import { isSlab } from './pool-slabs.ts';

/** The function that a pool calls may import another copy of the package. */
const lists = /* @__PURE__ */ perThread('transfers', () => new WeakMap<object, readonly Transferable[]>());

/**
 * Mark `value` so that a pool moves the buffers or ports in `list` to the other thread instead of copying them, and
 * return it. They are unusable in this thread afterwards. A small `Buffer` shares its `ArrayBuffer` with others, so only its
 * own bytes are copied and it stays usable. Shared memory stays shared.
 *
 * It applies to the argument of `run`, and to what the function returns to `run`, `map` or `broadcast`. The argument of
 * `broadcast` and the items of `map` are always copied, as they may be sent to several threads.
 *
 * @example
 * const small = await workers.run(transfer(pixels, [pixels.buffer]), url); // and there: return transfer(out, [out.buffer])
 */
export function transfer<T extends object>(value: T, list: readonly Transferable[]): T {
  if (typeof value !== 'object' || value === null)
    throw typeError(`Expected an object to transfer, found ${quoted(value)}: pass other values as they are.`);
  if (!Array.isArray(list))
    throw typeError(
      `Expected an array as transfer list, found ${typeName(list)}: write transfer(bytes, [bytes.buffer]).`,
    );
  lists.set(value, [...list]);
  return value;
}

/** Removes the mark of `transfer` from a value. Returns what to post in its place, and the part of its list that can be moved. */
export function takeTransfer(value: unknown): [value: unknown, list: readonly Transferable[]] | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  const list = lists.get(value);
  if (!list) return undefined;
  lists.delete(value);
  const slabs = new Set<unknown>(list.filter(isSlab));
  // Two views may name one buffer, and Node.js rejects duplicates.
  const movable = [...new Set(list)].filter((entry) => !slabs.has(entry) && !types.isSharedArrayBuffer(entry));
  if (slabs.size === 0) return [value, movable];
  const copy = Copy.of(value, { keepsBuffers: true, transfer: movable, trims: (buffer) => slabs.has(buffer) });
  return [unpack(copy), movable];
}
