/** Reads files that users bring, in the encodings in which editors, shells and mail programs save them. */
import { closeSync, constants, fstatSync, openSync, readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { legacyHookDecode } from '@exodus/bytes/encoding-lite.js';

/** A file that cannot be read. The message completes "Expected …, found …"; `fix` says what to do, if that is known. */
export class UnreadableFile extends Error {
  override name = 'UnreadableFile';
  readonly fix: string | null;

  constructor(found: string, options: ErrorOptions & { readonly fix?: string } = {}) {
    super(found, options);
    this.fix = options.fix ?? null;
  }
}

/**
 * The limit for a file and for what it holds when unpacked. A machine of 1,024 CPUs, every pair toured, writes some
 * 100 MiB. JavaScript holds no text of more than 512 MiB.
 */
export const MOST_BYTES = 256 * 2 ** 20;
const MOST = `${MOST_BYTES / 2 ** 20} MiB`;

/**
 * The bytes of a file. Pipes, devices and files over the limit are refused before anything is read: they may never end.
 *
 * @throws UnreadableFile with what is there instead.
 */
export function readUserFile(path: string): Buffer {
  let file: number;
  try {
    file = openSync(path, constants.O_RDONLY | (constants.O_NONBLOCK ?? 0)); // opening a pipe would wait for a writer
  } catch (cause) {
    const { code = '', message } = cause as NodeJS.ErrnoException;
    throw new UnreadableFile(REASONS[code] ?? message, { cause });
  }
  try {
    const stats = fstatSync(file);
    if (stats.isDirectory()) throw new UnreadableFile('a folder');
    if (!stats.isFile()) throw new UnreadableFile('a pipe or a device');
    if (stats.size > MOST_BYTES)
      throw new UnreadableFile(`${Math.ceil(stats.size / 2 ** 20)} MiB where the limit is ${MOST}`);
    return stats.size === 0 ? Buffer.alloc(0) : readFileSync(file); // as long as it was then, even if it grows
  } finally {
    closeSync(file);
  }
}

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'none',
  ENOTDIR: 'none, as a part of the path is a file',
  ELOOP: 'a link that leads back to itself',
  ENAMETOOLONG: 'a path that is too long',
  EACCES: 'one that may not be read',
  EPERM: 'one that may not be read',
  ENXIO: 'a pipe or a device',
};

/**
 * The text of a file's bytes, which may be packed with gzip. It is UTF-8 unless a byte-order mark says UTF-16.
 *
 * @throws UnreadableFile if it cannot be unpacked.
 */
export function decodeText(bytes: Buffer): string {
  return legacyHookDecode(bytes[0] === 0x1f && bytes[1] === 0x8b ? unpack(bytes) : bytes);
}

function unpack(bytes: Buffer): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: MOST_BYTES });
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ERR_BUFFER_TOO_LARGE') throw new UnreadableFile(`more than ${MOST} when unpacked`, { cause });
    throw new UnreadableFile('a gzip file that is cut off or damaged', { cause, fix: 'copy it again' });
  }
}
