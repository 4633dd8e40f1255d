/**
 * The NUMA node of each page of shared memory, as reported by the kernel. A page has no node until a thread first
 * writes to it; then it is on that thread's node, unless mbind requested another. Measured threads load this, so it
 * imports nothing heavy; a query for a few pages costs about 10 µs.
 */
import { EFAULT, ENOENT, type MemoryCalls, memoryCalls, refusal, type View } from './memory/memory-calls.ts';

/** The smallest page size of any system; larger pages are touched more than once. */
const SMALLEST_PAGE_BYTES = 4_096;

/** The most pages per query; a larger range is sampled at this many evenly spaced pages. */
const MOST_PAGES = 65_536;

/** A part of a view, in bytes from its start. */
export interface ByteRange {
  readonly from: number;
  readonly bytes: number;
}

/** The placement of a piece of memory, as stored in a result file. */
export interface MemoryReport {
  /** `null`: no page has been written to, or unknown. */
  readonly node: number | 'several' | null;
  /** Pages queried: all pages of the memory, or 65,536 evenly spaced ones; `null`: unknown. */
  readonly pages: number | null;
  /** How many of these have been written to; `null`: unknown. */
  readonly touched: number | null;
  /** Whether the kernel answered; if not, `reason` says why in one sentence. */
  readonly verified: boolean;
  readonly reason: string | null;
}

/**
 * The NUMA node of each of the view's pages, in order. The first and last page may also hold other data. `null`: no
 * thread has touched the page yet; whether a read counts depends on the kernel. A range of more than 65,536 pages is
 * sampled. If the query fails, returns the reason, in one sentence.
 *
 * @throws RangeError if `range` is not inside the view.
 */
export function pageNodes(
  view: View,
  range: ByteRange = { from: 0, bytes: view.byteLength },
  calls: MemoryCalls | string = memoryCalls(),
): (number | null)[] | { readonly reason: string } {
  const { from, bytes } = range;
  if (!Number.isInteger(from) || !Number.isInteger(bytes) || from < 0 || bytes < 0 || from + bytes > view.byteLength)
    throw new RangeError(
      `Expected a range within the view's ${view.byteLength} bytes, found ${bytes} bytes at offset ${from}.`,
    );
  if (typeof calls === 'string') return { reason: calls };
  if (bytes === 0) return [];
  const addresses = pageAddresses(calls.address(view) + BigInt(from), bytes, calls.pageBytes);
  const status = new Int32Array(addresses.length);
  const errno = calls.queryPages(addresses, status);
  if (errno !== 0) return { reason: refusal('move_pages', errno) };
  // EFAULT: the zero page, which backs all pages that have been read but not written.
  const strange = status.find((node) => node < 0 && node !== -ENOENT && node !== -EFAULT);
  if (strange !== undefined) return { reason: refusal('move_pages for a page', -strange) };
  return Array.from(status, (node) => (node < 0 ? null : node));
}

/** Summarizes on which NUMA node the views' memory is. Never throws. */
export function whereIs(views: View | readonly View[], calls: MemoryCalls | string = memoryCalls()): MemoryReport {
  const answers = [views].flat().map((view) => pageNodes(view, undefined, calls));
  const failure = answers.find((answer) => 'reason' in answer);
  if (failure) return { node: null, pages: null, touched: null, verified: false, reason: failure.reason };
  const nodes = answers.filter((answer) => Array.isArray(answer)).flat();
  const touched = nodes.filter((node) => node !== null);
  const [node = null, ...others] = new Set(touched);
  return {
    node: others.length > 0 ? 'several' : node,
    pages: nodes.length,
    touched: touched.length,
    verified: true,
    reason: null,
  };
}

/** Whether the kernel reported every page, on this node or spread over several, as far as there are several pages. */
export function isOnNode(found: MemoryReport, node: number | 'several'): boolean {
  return (found.node === node || (node === 'several' && found.pages === 1)) && found.touched === found.pages;
}

/**
 * Writes to each of the view's pages, so that pages not yet written to are placed on the calling thread's NUMA node, or
 * on the node that mbind requested. Pages that are already placed stay. Costs about 2 µs per page, mostly in the
 * kernel.
 *
 * Safe on memory in use: it replaces 0 by 0 and leaves any other value alone. A plain store of 0 works in fresh memory
 * only. A plain load followed by a store of the same value could undo another thread's write in between, and it maps
 * the zero page first: two faults per page, and on many kernels no huge page.
 */
export function touch(view: View): void {
  const step = SMALLEST_PAGE_BYTES / view.BYTES_PER_ELEMENT;
  // [relaxed] only the kernel needs the write
  for (let i = 0; i < view.length; i += step) Atomics.compareExchange(view, i, 0, 0);
  // [relaxed] same: a view that starts in the middle of a page may end in a page that no step has reached
  if (view.length > 0) Atomics.compareExchange(view, view.length - 1, 0, 0);
}

/**
 * The address of each page, or of one in each of equal parts, including the first page. Its place in the part varies: a fixed stride
 * could meet only one node of interleaved memory.
 */
function pageAddresses(start: bigint, bytes: number, pageBytes: number): BigUint64Array {
  const into = Number(start % BigInt(pageBytes));
  const pages = Math.ceil((into + bytes) / pageBytes);
  const first = start - BigInt(into);
  const count = Math.min(pages, MOST_PAGES);
  const stride = Math.floor(pages / count);
  return BigUint64Array.from(
    { length: count },
    (_, i) => first + BigInt(Math.floor((i * pages) / count) + (i % stride)) * BigInt(pageBytes),
  );
}
