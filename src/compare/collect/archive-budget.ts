/** Keeps what is unpacked from an archive within the limits. */
import {
  countAboveLimit,
  MAX_ARCHIVE_DEPTH,
  MAX_ARCHIVE_ENTRIES,
  MAX_INNER_UNPACKED_BYTES,
  MAX_UNPACKED_BYTES,
} from '../../io/limits.ts';
import { UnreadableFile } from '../../io/user-file.ts';

const FIX = 'pack only the files that are needed';

export class ArchiveBudget {
  readonly #outer: ArchiveBudget | null;
  readonly #depth: number;
  #entries = 0;
  #bytes = 0;

  /** @param outer - that of the archive which contains this one. @throws UnreadableFile */
  constructor(outer: ArchiveBudget | null) {
    this.#outer = outer;
    this.#depth = outer === null ? 1 : outer.#depth + 1;
    if (this.#depth > MAX_ARCHIVE_DEPTH)
      throw new UnreadableFile(countAboveLimit(MAX_ARCHIVE_DEPTH, 'archives in each other'));
  }

  /** Call it before the entries are unpacked. @throws UnreadableFile */
  spend(entries: number, bytes: number): void {
    const maxBytes = this.#outer === null ? MAX_UNPACKED_BYTES : MAX_INNER_UNPACKED_BYTES;
    if (this.#entries + entries > MAX_ARCHIVE_ENTRIES) throw tooLarge(MAX_ARCHIVE_ENTRIES, 'files');
    if (this.#bytes + bytes > maxBytes) throw tooLarge(maxBytes / 2 ** 30, 'GiB when unpacked');
    this.#outer?.spend(entries, bytes);
    this.#entries += entries;
    this.#bytes += bytes;
  }
}

function tooLarge(max: number, things: string): UnreadableFile {
  return new UnreadableFile(`an archive with ${countAboveLimit(max, things)}`, { fix: FIX });
}
