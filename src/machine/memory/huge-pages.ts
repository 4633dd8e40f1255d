/** Advice to the kernel on page sizes. Measured threads load this, so it imports nothing heavy. */
import { EINVAL, MADV_HUGEPAGE, MADV_NOHUGEPAGE, type MemoryCalls, memoryCalls, refusal } from './memory-calls.ts';

/**
 * Asks the kernel to use small pages for this memory, whatever its setting for transparent huge pages: with `always`,
 * the first write to any byte places 2 MiB at once, including neighbouring data. Affects only pages not yet touched.
 *
 * @returns `null`, or why it failed, in one sentence. Never throws.
 */
export function adviseNoHugePages(buffer: ArrayBufferLike, calls: MemoryCalls | string = memoryCalls()): string | null {
  return advise(buffer, MADV_NOHUGEPAGE, calls);
}

/**
 * Asks the kernel to use huge pages for the parts of this memory that are aligned to them: fewer TLB misses, but each 2
 * MiB is placed as a whole, by the first thread that touches it.
 *
 * @returns `null`, or why it failed, in one sentence. Success is no guarantee: the kernel may have no free huge pages.
 */
export function adviseHugePages(buffer: ArrayBufferLike, calls: MemoryCalls | string = memoryCalls()): string | null {
  return advise(buffer, MADV_HUGEPAGE, calls);
}

/**
 * Why this buffer cannot be placed as a whole; `null`: it can. A small SharedArrayBuffer is part of the heap, on pages
 * that were touched long ago, and a large one starts 16 bytes into a page.
 */
export function cannotBePlaced(buffer: ArrayBufferLike, calls: MemoryCalls | string = memoryCalls()): string | null {
  if (typeof calls === 'string') return calls;
  const into = calls.address(new Uint8Array(buffer)) % BigInt(calls.pageBytes);
  if (into === 0n) return null;
  return (
    `Expected memory that starts at a page boundary, found a buffer that starts ${into} bytes into a page: ` +
    'use allocate(), a WebAssembly.Memory or a growable SharedArrayBuffer.'
  );
}

function advise(buffer: ArrayBufferLike, advice: number, calls: MemoryCalls | string): string | null {
  const obstacle = cannotBePlaced(buffer, calls);
  if (obstacle !== null || typeof calls === 'string') return obstacle;
  const errno = calls.advise(calls.address(new Uint8Array(buffer)), buffer.byteLength, advice);
  // A kernel without huge pages rejects both advices, but uses small pages anyway.
  if (errno === 0 || (errno === EINVAL && advice === MADV_NOHUGEPAGE)) return null;
  return refusal('madvise', errno);
}
