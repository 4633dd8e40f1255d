import { randomBytes } from 'node:crypto';
import { closeSync, fsyncSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** A file that could not be written. The message is one sentence. */
export class WriteFailed extends Error {
  override name = 'WriteFailed';
}

/**
 * Write a file so that readers see all of it or nothing: temporary name in the same folder, fsync, rename.
 * Missing folders are made. On failure the old file, if any, is untouched and no temporary file stays behind.
 *
 * @param content - whole, or in parts that need not be in memory together.
 * @throws WriteFailed with the path, the reason and what to do.
 */
export function writeWhole(path: string, content: string | Buffer | Iterable<string | Buffer>): void {
  const parts = typeof content === 'string' || Buffer.isBuffer(content) ? [content] : content;
  const folder = dirname(path);
  const temporary = join(folder, `.${basename(path)}.${randomBytes(4).toString('hex')}.tmp`);
  let created = false;
  try {
    mkdirSync(folder, { recursive: true });
    const file = openSync(temporary, 'wx');
    created = true;
    try {
      for (const part of parts) writeFileSync(file, part);
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
    renameSync(temporary, path);
  } catch (error) {
    if (created) rmSync(temporary, { force: true });
    throw writeFailed(path, error as NodeJS.ErrnoException);
  }
}

/**
 * Saves measurements before they are analysed, so that no later failure costs them. A failure to write is left to the
 * final write, which comes after the results have been computed for the terminal.
 */
export function writeBeforeAnalysis(path: string, content: string): void {
  try {
    writeWhole(path, content);
  } catch (error) {
    if (!(error instanceof WriteFailed)) throw error;
  }
}

export function writeFailed(path: string, error: NodeJS.ErrnoException): WriteFailed {
  const [reason, cure] = FAULTS[error.code ?? ''] ?? [error.message, 'choose another folder'];
  return new WriteFailed(`Expected to write ${path}, but ${reason}; ${cure}.`, { cause: error });
}

const FAULTS: Readonly<Record<string, readonly [string, string]>> = {
  EACCES: ['its folder may not be written to', 'change its permissions or choose another folder'],
  EPERM: ['its folder may not be written to', 'change its permissions or choose another folder'],
  EROFS: ['the file system is read-only', 'choose another folder'],
  ENOSPC: ['the disk is full', 'free some space or choose another folder'],
  EDQUOT: ['the disk quota is used up', 'free some space or choose another folder'],
  ENOTDIR: ['a part of the path is a file, not a folder', 'choose another folder'],
  EEXIST: ['a part of the path is a file, not a folder', 'choose another folder'],
  EISDIR: ['there is a folder of that name', 'remove it or choose another name'],
};
