/** What is known about the file that a write would replace, and its backup. */
import { existsSync, lstatSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join } from 'node:path';
import { escapeRegExp } from './escape-regexp.ts';
import { checksumOf, type FileFormat, isUnedited } from './file-formats.ts';
import { MAX_DATA_BYTES } from './limits.ts';
import { printable } from './printable.ts';
import { removeIfPossible } from './replace-file.ts';

/** `unknown`: it may contain the user's work. `foreign`: it is certainly not from crosscore. */
type Origin = 'none' | 'unedited' | 'unknown' | 'foreign';

/** @param format - `undefined` for a format without room for a checksum, such as CSV. */
export function originOf(path: string, format?: FileFormat): Origin {
  const stats = lstatSync(path, { throwIfNoEntry: false });
  if (stats === undefined) return 'none';
  if (!stats.isFile()) return 'foreign';
  if (format === undefined) return 'unknown';
  const bytes = stats.size > MAX_DATA_BYTES ? Buffer.alloc(0) : readFileSync(path);
  if (isUnedited(bytes, format)) return 'unedited';
  return format.mark === undefined || format.mark.test(bytes.toString('latin1')) ? 'unknown' : 'foreign';
}

/** Whether a page has the checksum of a file whose own format has no room for one. The file is then unedited. */
export function hasChecksumIn(path: string, page: string): boolean {
  const isReadable = (file: string): boolean => originOf(file) === 'unknown' && statSync(file).size <= MAX_DATA_BYTES;
  return isReadable(path) && isReadable(page) && readFileSync(page).includes(checksumOf(readFileSync(path)));
}

export function haveSameContent(one: string, other: string): boolean {
  const { size } = statSync(one);
  return size === statSync(other).size && size <= MAX_DATA_BYTES && readFileSync(one).equals(readFileSync(other));
}

/** Returns the paths of the copies that `backUp` has made of a file. */
export function backupsOf(path: string): string[] {
  const folder = dirname(path);
  if (!existsSync(folder) || !statSync(folder).isDirectory()) return [];
  const extension = extname(path);
  const backup = new RegExp(`^${escapeRegExp(basename(path, extension))}-earlier-\\d+${escapeRegExp(extension)}$`);
  return readdirSync(folder)
    .filter((name) => backup.test(name))
    .map((name) => join(folder, name));
}

/** Copies `NAME.EXT` to the first free `NAME-earlier-N.EXT`, and tells the user. */
export function backUp(path: string): void {
  const extension = extname(path);
  const stem = path.slice(0, path.length - extension.length);
  const content = readFileSync(path);
  const { mode } = statSync(path);
  for (let number = 1; ; number++) {
    const backup = `${stem}-earlier-${number}${extension}`;
    try {
      // `copyFile` would also call `fchmod`, which some file systems refuse.
      writeFileSync(backup, content, { flag: 'wx', mode });
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'EEXIST') continue;
      removeIfPossible(backup);
      throw error;
    }
    process.stderr.write(`${printable(`The earlier ${basename(path)} is kept as ${basename(backup)}.`)}\n`);
    return;
  }
}
