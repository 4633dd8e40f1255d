/** Shared buffers for compiled functions: those of WebAssembly memories. */
import type { Words } from '../../contract.ts';
import { budgetUse, reportsAddresses } from './address-space.ts';
import { attachMemory, isAttached, type Memory, type SharedMemory, unwrapMemory } from './shared-memory.ts';
import { uniqueId } from './unique-id.ts';
import { WeakValues } from './weak-values.ts';

/** The unit of a memory's size. */
export const WASM_PAGE_BYTES = 2 ** 16;

/** What this thread has made. */
const byBuffer = new WeakMap<ArrayBufferLike, SharedMemory>();
/** The memories that this thread has handles in, by id. Without /proc, it also has all that this thread has made. */
const known = new WeakValues<number, SharedMemory>();

/** Returns the share of the address budget that is in use with one more memory: see address-space.ts. */
export function addressUse(): number {
  return budgetUse(() => known.count());
}

/** Node.js has none with `--jitless`. */
export function hasWebAssembly(): boolean {
  return typeof WebAssembly !== 'undefined';
}

/**
 * Returns the buffer of a new memory, or undefined if the engine refuses it or has no WebAssembly.
 *
 * @param countedBytes - how much of it counts toward the next full collection. V8 counts the initial size, but no growth.
 */
export function reserveBuffer(sizeBytes: number, countedBytes: number): SharedArrayBuffer | undefined {
  const pages = Math.ceil(sizeBytes / WASM_PAGE_BYTES);
  const initial = Math.min(Math.ceil(countedBytes / WASM_PAGE_BYTES), pages);
  let memory: Memory;
  try {
    memory = new WebAssembly.Memory({ initial, maximum: pages, shared: true });
    if (initial < pages) memory.grow(pages - initial);
  } catch {
    return undefined;
  }
  const buffer = memory.buffer as unknown as SharedArrayBuffer;
  const shared = attachMemory({ id: uniqueId() }, memory);
  byBuffer.set(buffer, shared);
  // A weak reference keeps its target until the end of the job, so only the count justifies one.
  if (!reportsAddresses()) known.set(shared.id, shared);
  return buffer;
}

/** The memory of words that this thread has allocated. Undefined: they are in another buffer. */
export function memoryOf({ buffer }: Words): SharedMemory | undefined {
  return byBuffer.get(buffer);
}

/** The object by which this thread knows a memory: of several that have arrived, the first one. */
export function knownMemory(arrived: SharedMemory): SharedMemory {
  const { id } = arrived;
  const first = known.get(id);
  if (first) return first;
  const memory = unwrapMemory(arrived);
  // A getter of the program has made this clone during `cloneOmitting`. Only its own handle has to run in JavaScript.
  if (memory === undefined) return arrived;
  const shared = isAttached(arrived) ? arrived : attachMemory({ id }, memory); // what has arrived may be frozen
  known.set(id, shared);
  return shared;
}
