/** The entries of a tar file, which may be gzip-compressed. Nothing is written to the disk. */
import { createRequire } from 'node:module';
import { crc32 } from 'node:zlib';

export interface TarHeader {
  readonly path: string;
  /** `File`, `Directory`, `SymbolicLink` and so on. */
  readonly type: string;
  readonly size: number;
}

export interface TarEntry extends TarHeader {
  /** `null` if it was not asked for. */
  readonly bytes: Buffer | null;
  /** The CRC-32 of its content. */
  readonly checksum: number;
}

const require = createRequire(import.meta.url);
const BLOCK_BYTES = 512;
/** gzip expands this to at most 16 MiB. */
const CHUNK_BYTES = 16 * 1024;

/**
 * Yields one entry after another, so that only one large entry is in memory at a time.
 *
 * @param needsBytes - whether to keep the content of an entry. It is asked before that is unpacked, and may throw.
 * @throws an error where the archive is cut off or damaged.
 */
export function* tarEntries(archive: Buffer, needsBytes: (header: TarHeader) => boolean): Generator<TarEntry> {
  // The library does not notice an end within a header.
  const isPlain = archive.toString('latin1', 257, 262) === 'ustar';
  if (isPlain && archive.length % BLOCK_BYTES !== 0) throw new Error('The last block is incomplete.');

  const { Parser }: typeof import('tar') = require('tar'); // most commands meet no tar file
  const finished: TarEntry[] = [];
  const errors: unknown[] = [];
  const parser = new Parser({
    strict: true,
    maxDecompressionRatio: Number.POSITIVE_INFINITY, // the caller limits the size, and names its limit
    onReadEntry(entry) {
      const header = { path: entry.path, type: entry.type, size: entry.size };
      try {
        const bytes = needsBytes(header) ? Buffer.alloc(entry.size) : null;
        let length = 0;
        let checksum = 0;
        entry.on('end', () => finished.push({ ...header, bytes, checksum }));
        entry.on('data', (part) => {
          checksum = crc32(part, checksum);
          if (bytes) length += part.copy(bytes, length);
        });
      } catch (error) {
        errors.push(error);
      }
    },
  }).on('error', (error) => errors.push(error));
  for (let at = 0; at < archive.length + CHUNK_BYTES; at += CHUNK_BYTES) {
    // Both calls are synchronous.
    if (at < archive.length) parser.write(archive.subarray(at, at + CHUNK_BYTES));
    else parser.end();
    if (errors.length > 0) throw errors[0];
    yield* finished.splice(0);
  }
}

/** Reads all of an archive, and keeps nothing. @throws as `tarEntries`, and what `onHeader` throws. */
export function checkTar(archive: Buffer, onHeader: (header: TarHeader) => void): void {
  const needsBytes = (header: TarHeader): boolean => {
    onHeader(header);
    return false;
  };
  tarEntries(archive, needsBytes).forEach(() => {});
}
