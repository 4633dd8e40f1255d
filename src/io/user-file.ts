/** Reads files that users bring, in the encodings in which editors, shells and mail programs save them. */
import { isUtf8 } from 'node:buffer';
import { closeSync, constants, fstatSync, openSync, readFileSync, statSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { getBOMEncoding, TextDecoder } from '@exodus/bytes/encoding-browser.js';
import { countAboveLimit, MAX_TEXT_BYTES, sizeAboveLimit } from './limits.ts';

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
 * The bytes of a file. Pipes, devices and files over the limit are refused before anything is read: they may never end.
 *
 * @throws UnreadableFile with what is there instead.
 */
export function readUserFile(path: string, maxBytes: number = MAX_TEXT_BYTES): Buffer {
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
    if (stats.size > maxBytes) throw new UnreadableFile(sizeAboveLimit(stats.size, maxBytes));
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

interface DecodeOptions {
  /** Excel saves CSV files in this encoding, without a mark. A teacher also cannot ask a class to save its files again. */
  readonly allowsWindows1252?: boolean;
  /** The limit for the bytes, also after they are decompressed. */
  readonly maxBytes?: number;
}

const SAVE_AS_UTF_8 = 'save it as UTF-8';

/**
 * The text of a file's bytes, which may be packed with gzip. It is UTF-8 unless a byte-order mark says UTF-16.
 *
 * @throws UnreadableFile if it cannot be unpacked, or is no valid text.
 */
export function decodeText(bytes: Uint8Array, options: DecodeOptions = {}): string {
  const { allowsWindows1252 = false, maxBytes = MAX_TEXT_BYTES } = options;
  if (bytes.length > maxBytes) throw new UnreadableFile(sizeAboveLimit(bytes.length, maxBytes));
  const plain = bytes[0] === 0x1f && bytes[1] === 0x8b ? unpack(bytes, maxBytes) : bytes;
  const encoding = getBOMEncoding(plain) ?? (allowsWindows1252 && !isUtf8(plain) ? 'windows-1252' : 'utf-8');
  let text: string;
  try {
    text = new TextDecoder(encoding, { fatal: true }).decode(plain);
  } catch (cause) {
    throw new UnreadableFile(`bytes that are not valid ${encoding.toUpperCase()}`, { cause, fix: SAVE_AS_UTF_8 });
  }
  if (text.includes('\0'))
    throw new UnreadableFile('binary data, or UTF-16 without a byte-order mark', { fix: SAVE_AS_UTF_8 });
  return text;
}

/** A file that ends a command. The message is one sentence that begins with its path. */
class InvalidText extends Error {
  override name = 'InvalidText';
}

/** The text of a file without which a command cannot go on. @throws InvalidText */
export function readText(path: string): string {
  try {
    return decodeText(readUserFile(path));
  } catch (cause) {
    if (!(cause instanceof UnreadableFile)) throw cause;
    throw new InvalidText(`${path}: expected a text, found ${cause.message}: ${cause.fix ?? 'correct it'}.`, { cause });
  }
}

function unpack(bytes: Uint8Array, maxBytes: number): Buffer {
  try {
    return gunzipSync(bytes, { maxOutputLength: maxBytes });
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    if (code === 'ERR_BUFFER_TOO_LARGE')
      throw new UnreadableFile(countAboveLimit(maxBytes / 2 ** 20, 'MiB when unpacked'), { cause });
    throw new UnreadableFile('a gzip file that is cut off or damaged', { cause, fix: 'copy it again' });
  }
}

/** For a file that Node.js or a compiler will read. @throws InvalidText */
export function requireSize(path: string, maxBytes: number): void {
  const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
  if (size > maxBytes) throw new InvalidText(`${path}: the file has ${sizeAboveLimit(size, maxBytes)}.`);
}
