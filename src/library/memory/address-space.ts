/**
 * How much of the process's address space the library may take for WebAssembly memories.
 *
 * V8 reserves gigabytes of addresses for each memory, however small, so that it needs no bounds checks. The library stops
 * when half of the address space is in use, and leaves the rest to the program.
 */
import { readFileSync } from 'node:fs';

/** A 32-bit process checks bounds, and reserves nothing. Newer versions of V8 reserve 8 GiB instead of 10. */
const RESERVED_BYTES = /^(?:arm|ia32)$/.test(process.arch) ? 0 : 10 * 2 ** 30;
/** The program keeps room for this many memories, even if that is more than half. Each thread that calls `fetch` needs one. */
const MIN_PROGRAM_MEMORIES = 5;
/** That of x64, macOS and Windows. More is of no use: each memory also takes two of Linux's 65,530 mappings. */
const MAX_SPACE_BYTES = 2 ** 47;
/** Linux may be built with 39-bit addresses on the other processors, as it is for a Raspberry Pi and for Android. */
const MIN_SPACE_BYTES = 2 ** 39;
/** In /proc/self/stat, counted from the field after the command's name. */
const STACK_FIELD = 25;

let budgetBytes: number | undefined;
let hasReport: boolean | undefined;

/**
 * Returns the share of the budget that is in use with one more memory. Above 1, that memory must not be created.
 *
 * @param countMemories - counts this thread's live memories. It is called only if the system does not report its addresses.
 */
export function budgetUse(countMemories: () => number): number {
  if (RESERVED_BYTES === 0) return 0;
  budgetBytes ??= budgetOf(Math.min(spaceBytes(), limitBytes()));
  const usedBytes = reportedBytes() ?? countMemories() * RESERVED_BYTES;
  return (usedBytes + RESERVED_BYTES) / budgetBytes;
}

function budgetOf(totalBytes: number): number {
  const programBytes = Math.max(totalBytes / 2, MIN_PROGRAM_MEMORIES * RESERVED_BYTES);
  return Math.max(totalBytes - programBytes, 0);
}

/** Whether the system reports the addresses that the process uses. */
export function reportsAddresses(): boolean {
  hasReport ??= reportedBytes() !== undefined;
  return hasReport;
}

/** Returns the addresses that the process uses, or undefined without /proc. */
function reportedBytes(): number | undefined {
  const kibibytes = /^VmSize:\s+(\d+)/m.exec(readProcess('status'))?.[1];
  return kibibytes === undefined ? undefined : Number(kibibytes) * 1024;
}

/** The main thread's stack lies at the top of the address space. */
function spaceBytes(): number {
  const stat = readProcess('stat');
  const stack = Number(stat.slice(stat.lastIndexOf(')') + 2).split(' ')[STACK_FIELD]);
  if (stack > 0) return Math.min(2 ** Math.ceil(Math.log2(stack)), MAX_SPACE_BYTES);
  const isLarge = process.arch === 'x64' || process.platform === 'darwin' || process.platform === 'win32';
  return isLarge ? MAX_SPACE_BYTES : MIN_SPACE_BYTES;
}

/** Returns the limit of `ulimit -v`, which some clusters set. */
function limitBytes(): number {
  return Number(/^Max address space +(\d+)/m.exec(readProcess('limits'))?.[1] ?? Number.POSITIVE_INFINITY);
}

/** Returns an empty text on systems other than Linux. */
function readProcess(file: string): string {
  try {
    return readFileSync(`/proc/self/${file}`, 'latin1');
  } catch {
    return '';
  }
}
