/** Limits on the files that users bring. They are far above real use, and docs/reference/limits.md states each of them. */
const MIB = 2 ** 20;

/**
 * A result file, a recorded machine or an archive's entry, also when it is decompressed. A machine of 1,024 CPUs, every pair
 * toured, writes some 100 MiB. JavaScript holds no text of more than 512 MiB.
 */
export const MAX_DATA_BYTES = 256 * MIB;
/** A table, a list, a handout or a module. */
export const MAX_TEXT_BYTES = 32 * MIB;
/** An algorithm in the dialect, or the answer to an exercise. */
export const MAX_SOURCE_BYTES = MIB;
/** The progress and the written answers in a download of the course's page. */
export const MAX_PAGE_STATE_BYTES = 16 * MIB;

/** Code that walks a value recursively overflows the stack at a few thousand levels. */
export const MAX_JSON_DEPTH = 100;
/** Objects and arrays together. An empty one has two bytes in a file, and about 60 in memory. */
export const MAX_JSON_CONTAINERS = 10_000_000;
/** Of one array or object. Validation makes an error object for each one that is wrong. */
export const MAX_JSON_ENTRIES = 1_000_000;

/** A course platform packs what students have packed. A file that holds itself would go on forever. */
export const MAX_ARCHIVE_DEPTH = 4;
export const MAX_ARCHIVE_ENTRIES = 1_000_000;
/** With the archives in it, which have a lower limit so that one student's cannot use up that of the class. */
export const MAX_UNPACKED_BYTES = 4096 * MIB;
export const MAX_INNER_UNPACKED_BYTES = 1024 * MIB;

/** Completes "Expected …, found …". */
export function sizeAboveLimit(bytes: number, maxBytes: number): string {
  return `${Math.ceil(bytes / MIB)} MiB where the limit is ${maxBytes / MIB} MiB`;
}

/** Completes "Expected …, found …" where the whole count is not known. */
export function countAboveLimit(max: number, things: string): string {
  return `more than the limit of ${max.toLocaleString('en-US')} ${things}`;
}
