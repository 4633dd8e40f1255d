import type { Words } from '../contract.ts';
import { withCode } from './errors.ts';
import { reserveBuffer } from './memories.ts';

/** Two cache lines, which processors fetch in pairs. The first two of each buffer stay zero, for pause.wasm.ts. */
const LINE_BYTES = 128;
/** Anything larger has a buffer of its own. */
const MOST_SHARED_BYTES = 2 ** 19;
/** The engine frees a block when no thread refers to any of its words, so one forgotten lock keeps at most this much. */
const BLOCK_BYTES = 2 ** 22;

/** The block that this thread is filling. */
let block: SharedArrayBuffer | undefined;
let usedBytes = 0;

/**
 * Zeroed shared words that start on a 128-byte boundary and share no 128 bytes with any other allocation.
 *
 * Their buffer is larger, and `byteOffset` says where they start. Small ones share a buffer.
 *
 * @param spareWords - words to leave free after them, from the next 128-byte boundary on.
 * @throws RangeError if the memory cannot be allocated.
 */
export function allocateWords(sizeWords: number, spareWords = 0): Words {
  const lines = Math.ceil((4 * sizeWords) / LINE_BYTES) + Math.ceil((4 * spareWords) / LINE_BYTES);
  const sizeBytes = lines * LINE_BYTES;
  if (sizeBytes > MOST_SHARED_BYTES)
    return new Int32Array(allocateBuffer(LINE_BYTES + sizeBytes), LINE_BYTES, sizeWords);
  if (block === undefined || usedBytes + sizeBytes > BLOCK_BYTES) {
    block = allocateBuffer(BLOCK_BYTES);
    usedBytes = LINE_BYTES;
  }
  const words = new Int32Array(block, usedBytes, sizeWords);
  usedBytes += sizeBytes;
  return words;
}

/** A view of the spare words behind `words`, from the next 128-byte boundary on. */
export function wordsAfter(words: Words, sizeWords: number): Words {
  const start = Math.ceil((words.byteOffset + words.byteLength) / LINE_BYTES) * LINE_BYTES;
  return new Int32Array(words.buffer, start, sizeWords);
}

/**
 * Growable buffers, like those of memories, are page-aligned and lazily backed, although these never grow. Others start
 * 16 bytes into a page or inside the heap.
 */
function allocateBuffer(sizeBytes: number): SharedArrayBuffer {
  try {
    return reserveBuffer(sizeBytes) ?? new SharedArrayBuffer(sizeBytes, { maxByteLength: sizeBytes });
  } catch (cause) {
    throw allocationError(sizeBytes, cause);
  }
}

export function allocationError(sizeBytes: number, cause: unknown): RangeError {
  return withCode(
    'ERR_CROSSCORE_OUT_OF_MEMORY',
    new RangeError(
      `Cannot allocate ${sizeBytes / 2 ** 20} MiB of shared memory (${(cause as Error).message}). Ask for less.`,
      { cause },
    ),
  );
}
