/**
 * Page slots for the words of a subject whose threads move from CPU to CPU: each move uses untouched pages, since a page
 * stays on the node that touched it, and another cache line of the first page.
 */
import { systemPageBytes } from '../../machine/memory/page-size.ts';

/** Offsets are stored in Int32 words and passed to WebAssembly as i32, so a cell's memory ends here. */
export const MAX_CELL_BYTES = 2 ** 31;

/** Addresses for the slots of one visit; the rest is for the cell's other regions, which come first. */
const MOST_BYTES = MAX_CELL_BYTES - 2 ** 26;

/** The distance between the lines of successive moves: two pairs of cache lines. */
const LINE_STEP_BYTES = 256;
const LINES = 16;

/** Bytes to reserve for a structure of `sizeWords`: whole pages, wherever in the first page it starts. */
export function slotBytes(sizeWords: number, pageBytes: number): number {
  return (Math.ceil((sizeWords * 4) / pageBytes) + 1) * pageBytes;
}

/** The most moves per visit. Default: of one structure that fits in a page of this system. */
export function mostMoves(bytesEach = slotBytes(1, systemPageBytes() ?? 4096)): number {
  return Math.floor(MOST_BYTES / bytesEach);
}

/** Byte offset within the first page. */
export function slotLine(move: number): number {
  return (move % LINES) * LINE_STEP_BYTES;
}
