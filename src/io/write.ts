/**
 * Every file that a command writes goes through this module. The rule is that only a file which crosscore wrote, and
 * which nobody has edited, is replaced. Any other file is first copied to `NAME-earlier-N.EXT`, unless it equals the new
 * one. A file that lacks its format's `mark` stays where it is, and the write fails.
 */
import { randomBytes } from 'node:crypto';
import { closeSync, fsyncSync, mkdirSync, openSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { backUp, haveSameContent, originOf } from './earlier-file.ts';
import { type FileFormat, withChecksum } from './file-formats.ts';
import { removeIfPossible, replaceFile } from './replace-file.ts';

/** A file that could not be written. The message is one sentence. */
export class WriteFailed extends Error {
  override name = 'WriteFailed';
}

/** Another program's file, or the user's, has the name. */
export class ForeignFile extends WriteFailed {}

type Content = string | Buffer | Iterable<string | Buffer>;

interface Replacing {
  /** The format whose checksum shows that the earlier file is unedited. */
  readonly format?: FileFormat;
  /** The new content continues the earlier file, which therefore needs no backup. */
  readonly isUpdate?: boolean;
}

/**
 * A file that is written in parts, and that readers see whole or not at all: temporary name in the same folder, fsync,
 * rename. Missing folders are made. On failure the old file, if any, is untouched and no temporary file stays behind.
 */
export class AtomicFile {
  readonly #path: string;
  readonly #temporary: string;
  readonly #replacing: Replacing;
  #descriptor: number | null = null;
  #failure: WriteFailed | null = null;

  constructor(path: string, replacing: Replacing = {}) {
    this.#path = path;
    this.#replacing = replacing;
    this.#temporary = join(dirname(path), `.${basename(path)}.${randomBytes(4).toString('hex')}.tmp`);
    try {
      mkdirSync(dirname(path), { recursive: true });
      this.#descriptor = openSync(this.#temporary, 'wx');
      process.on('exit', this.discard); // process.exit() runs no `finally`
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Appends a part. Only `commit` reports a failure, so that the caller can finish its work and print it first. */
  write(part: string | Buffer): void {
    if (this.#descriptor === null) return;
    try {
      writeFileSync(this.#descriptor, part);
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @throws WriteFailed with the path, the reason and what to do. */
  commit(): void {
    try {
      if (this.#descriptor !== null) {
        fsyncSync(this.#descriptor);
        this.#close();
        if (!this.#replacing.isUpdate) this.#protectEarlier();
        replaceFile(this.#temporary, this.#path);
      }
    } catch (error) {
      removeIfPossible(this.#temporary);
      this.#fail(error);
    }
    if (this.#failure) throw this.#failure;
  }

  /** Removes what was written. Does nothing after `commit`. */
  readonly discard = (): void => {
    if (this.#descriptor === null) return;
    try {
      this.#close();
    } catch {} // the content is not wanted
    removeIfPossible(this.#temporary);
  };

  #protectEarlier(): void {
    const origin = originOf(this.#path, this.#replacing.format);
    if (origin === 'foreign') throw foreignFile(this.#path);
    if (origin === 'unknown' && !haveSameContent(this.#path, this.#temporary)) backUp(this.#path);
  }

  #close(): void {
    const descriptor = this.#descriptor;
    this.#descriptor = null;
    process.off('exit', this.discard);
    if (descriptor !== null) closeSync(descriptor);
  }

  #fail(error: unknown): void {
    this.#failure = error instanceof WriteFailed ? error : writeFailed(this.#path, error as NodeJS.ErrnoException);
    this.discard();
  }
}

/**
 * Writes an `AtomicFile` at once. It suits a new name, and a format without room for a checksum, such as CSV.
 *
 * @param content - whole, or in parts that need not be in memory together.
 * @throws WriteFailed with the path, the reason and what to do.
 */
export function writeWhole(path: string, content: Content): void {
  writeAll(new AtomicFile(path), content);
}

/** Writes a file with a checksum, so that a later command replaces it without a backup. @throws ForeignFile, WriteFailed. */
export function writeMarked(path: string, content: string | Buffer, format: FileFormat): void {
  writeAll(new AtomicFile(path, { format }), withChecksum(Buffer.from(content), format));
}

/** Writes the next state of a file that this command has created, or whose content it has just read. @throws WriteFailed */
export function updateFile(path: string, content: Content): void {
  writeAll(new AtomicFile(path, { isUpdate: true }), content);
}

/** Removes an outdated file, if there is one, and keeps its backup. @throws WriteFailed */
export function setAside(path: string): void {
  try {
    if (originOf(path) !== 'unknown') return;
    backUp(path);
    rmSync(path);
  } catch (error) {
    throw writeFailed(path, error as NodeJS.ErrnoException);
  }
}

/** For a command that would otherwise find out after long work. @throws ForeignFile */
export function rejectForeign(path: string, format: FileFormat): void {
  if (originOf(path, format) === 'foreign') throw foreignFile(path);
}

function foreignFile(path: string): ForeignFile {
  if (statSync(path, { throwIfNoEntry: false })?.isDirectory())
    return new ForeignFile(`Cannot write ${path}: ${FAULTS.EISDIR.join('; ')}.`);
  return new ForeignFile(
    `Cannot write ${path}: a file that is not from crosscore is there. Move it or choose another path.`,
  );
}

function writeAll(file: AtomicFile, content: Content): void {
  try {
    for (const part of typeof content === 'string' || Buffer.isBuffer(content) ? [content] : content) file.write(part);
    file.commit();
  } finally {
    file.discard();
  }
}

/**
 * Saves measurements before they are analysed, so that no later failure costs them. A failure to write is left to the
 * final write, which comes after the results have been computed for the terminal.
 */
export function writeBeforeAnalysis(path: string, content: string): void {
  try {
    updateFile(path, content);
  } catch (error) {
    if (!(error instanceof WriteFailed)) throw error;
  }
}

export function writeFailed(path: string, error: NodeJS.ErrnoException): WriteFailed {
  const [reason, cure] = FAULTS[error.code ?? ''] ?? [error.message, 'choose another folder'];
  return new WriteFailed(`Cannot write ${path}: ${reason}; ${cure}.`, { cause: error });
}

const FAULTS: Readonly<Record<string, readonly [string, string]>> = {
  EACCES: ['its folder may not be written to', 'change its permissions or choose another folder'],
  EPERM: ['its folder may not be written to', 'change its permissions or choose another folder'],
  EBUSY: ['another program is using it', 'close that program or choose another name'],
  EROFS: ['the file system is read-only', 'choose another folder'],
  ENOSPC: ['the disk is full', 'free some space or choose another folder'],
  EDQUOT: ['the disk quota is used up', 'free some space or choose another folder'],
  ENOTDIR: ['a part of the path is a file, not a folder', 'choose another folder'],
  EEXIST: ['a part of the path is a file, not a folder', 'choose another folder'],
  EISDIR: ['there is a folder of that name', 'remove it or choose another name'],
};
