import { createWriteStream, renameSync, rmSync } from 'node:fs';
import { pipeline } from 'node:stream/promises';
import { ZipFile } from 'yazl';
import { writeFailed } from '../../src/io/write.ts';
import type { Entry } from './contents.ts';

/** Programs, whatever the system on which the pack is written says of them. */
const PROGRAM = /(?:^|\/)\.?bin\/|^start\./;

/**
 * Writes a zip file with everything in one folder. Until it is whole, it has another name.
 *
 * @throws WriteFailed when the disk is full.
 */
export async function writeArchive(
  path: string,
  folder: string,
  entries: readonly Entry[],
  signal?: AbortSignal,
): Promise<void> {
  const zip = new ZipFile();
  const written = pipeline(zip.outputStream, createWriteStream(`${path}.part`), { signal });
  zip.on('error', (error) => zip.outputStream.emit('error', error)); // a file that cannot be read
  for (const entry of entries) {
    const name = `${folder}/${entry.name}`;
    const options = { mode: PROGRAM.test(entry.name) ? 0o100755 : 0o100644 };
    if ('path' in entry) zip.addFile(entry.path, name, options);
    else zip.addBuffer(Buffer.from(entry.text), name, options);
  }
  zip.end();
  try {
    await written;
    renameSync(`${path}.part`, path);
  } catch (error) {
    const { syscall } = error as NodeJS.ErrnoException;
    throw syscall === 'write' ? writeFailed(path, error as Error) : error;
  } finally {
    rmSync(`${path}.part`, { force: true });
  }
}
