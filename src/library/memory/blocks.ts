/**
 * Allocates shared words in blocks. The engine frees a block when no thread refers to any of its words, and space is never
 * used twice, as no thread can know that the others have dropped it.
 *
 * The size of a block is a trade-off. A small one limits what a surviving object retains, and what Node.js 26 counts toward
 * a full collection whenever an object arrives in a message. A large one saves address space (address-space.ts), and
 * makes calls faster: V8 inlines a compiled function only where a call always goes to the same memory.
 */
import type { Words } from '../../contract.ts';
import { withCode } from './errors.ts';
import { addressUse, reserveBuffer } from './memories.ts';

/** Two cache lines, which processors fetch in pairs. The first two of each buffer stay zero, for pause.wasm.ts. */
const LINE_BYTES = 128;
/** The sizes of blocks. An allocation goes to the smallest class that has room for MIN_SHARERS like it. */
const CLASS_BYTES = [2 ** 17, 2 ** 20];
const MIN_SHARERS = 4;
/** A thread's first block serves all classes, so that most programs have one memory in each thread. */
const FIRST_BLOCK_BYTES = 2 ** 20;
/** Blocks double in size this many times while the address budget fills, so that it lasts. */
const DOUBLINGS = 12;
const MAX_BLOCK_BYTES = 2 ** 28;
/** The garbage collector is told of this much of a block up to MAX_DISCOUNTED_BYTES, and pressure.ts adds what handles really use. */
const COUNTED_BYTES = 2 ** 17;
const MAX_DISCOUNTED_BYTES = 2 ** 21;
/** For blocks without a memory. The engine collects garbage before it refuses a memory, so it must be asked seldom. */
const PLAIN_BLOCK_BYTES = 2 ** 20;

interface Block {
  readonly buffer: SharedArrayBuffer;
  usedBytes: number;
}

/** The block that this thread is filling for each class. It is empty before the first allocation. */
let openBlocks: Block[] = [];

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
  const block = blockFor(sizeBytes);
  const words = new Int32Array(block.buffer, block.usedBytes, sizeWords);
  block.usedBytes += sizeBytes;
  return words;
}

/** Later allocations share no page with earlier ones, and are laid out as in a new thread. */
export function closeBlocks(): void {
  openBlocks = [];
}

function blockFor(sizeBytes: number): Block {
  const minBlockBytes = MIN_SHARERS * sizeBytes;
  const fitting = CLASS_BYTES.findIndex((bytes) => bytes >= minBlockBytes);
  const sizeClass = fitting < 0 ? CLASS_BYTES.length - 1 : fitting;
  const open = openBlocks.at(sizeClass);
  if (open && open.buffer.byteLength >= minBlockBytes && roomIn(open) >= sizeBytes) return open;

  const block = createBlock(sizeBytes, open ? CLASS_BYTES[sizeClass] : FIRST_BLOCK_BYTES);
  if (block.buffer.byteLength < minBlockBytes) return block; // too full to share
  if (open) openBlocks[sizeClass] = block;
  else openBlocks = CLASS_BYTES.map(() => block);
  return block;
}

function roomIn({ buffer, usedBytes }: Block): number {
  return buffer.byteLength - usedBytes;
}

/** Returns a block with room for `sizeBytes`, which has no more than that if it would be too small to share. */
function createBlock(sizeBytes: number, classBytes: number): Block {
  const orOwn = (bytes: number): number => (bytes >= MIN_SHARERS * sizeBytes ? bytes : LINE_BYTES + sizeBytes);
  const use = addressUse();
  const doublings = Math.floor(use * DOUBLINGS);
  const blockBytes = orOwn(Math.min(classBytes * 2 ** doublings, MAX_BLOCK_BYTES));
  // Counting whole blocks costs a full collection for every 64 idle channels, which only scarce addresses justify.
  const countedBytes = doublings > 0 || blockBytes > MAX_DISCOUNTED_BYTES ? blockBytes : COUNTED_BYTES;
  const reserved = use <= 1 ? reserveBuffer(blockBytes, countedBytes) : undefined;
  return { buffer: reserved ?? plainBuffer(orOwn(PLAIN_BLOCK_BYTES)), usedBytes: LINE_BYTES };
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
function plainBuffer(sizeBytes: number): SharedArrayBuffer {
  try {
    return new SharedArrayBuffer(sizeBytes, { maxByteLength: sizeBytes });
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
