/** The files of folders, zip files and tar files, one after another: only one is in memory at a time. */

import { isUtf8 } from 'node:buffer';
import { readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { crc32 } from 'node:zlib';
import * as yauzl from 'yauzl';
import { MAX_DATA_BYTES, sizeAboveLimit } from '../../io/limits.ts';
import { readUserFile, UnreadableFile } from '../../io/user-file.ts';
import { sum } from '../../stats/sum.ts';
import { ArchiveBudget } from './archive-budget.ts';
import { isInside } from './paths.ts';
import { checkTar, type TarEntry, type TarHeader, tarEntries } from './tar-entries.ts';

/** A file that was handed in. `content`: its bytes, or why there are none. */
export interface HandedIn {
  /** For a file in an archive: the path of that, then the one inside. */
  readonly path: string;
  readonly content: Buffer | UnreadableFile;
}

/** What systems and tools leave beside the user's files. Starter repositories have a packed crosscore. */
const BY_MACHINE = /^(?:\.[^.].*|__MACOSX|node_modules|crosscore[-\d.]*\.tgz)$/;
/** Result files, also with what browsers and mail programs add to a name. */
const MAY_HOLD_RUNS = /\.json\b|\.(?:gz|zip|html?|txt)$|^[^.]+$/i;
/** Also with the number that browsers and course platforms add to a second copy. */
export const TAR: RegExp = /\.(?:tar|tgz|tar(?: ?\(\d+\)|-\d+)?\.gz)$/i;
const OTHER_ARCHIVE = /\.(?:7z|rar|tar\.\w+|bz2|xz|zst)$/i;

/** Returns the CRC-32 of a file's content, as a zip file stores it, or 0 if the file cannot be read. */
export type Checksum = () => number;

/** Receives files that are not wanted by their name, such as pictures, and empty folders, which end in `/`. */
type OnSkipped = (path: string, checksum?: Checksum) => void;

interface Selection {
  readonly onSkipped: OnSkipped;
  isWanted(path: string): boolean;
}

/** @param mayHold - selects files by their path. Archives are always opened. Default: result files. */
export async function* handedIn(
  path: string,
  onSkipped: OnSkipped = () => {},
  mayHold = (file: string): boolean => MAY_HOLD_RUNS.test(basename(file)),
): AsyncGenerator<HandedIn> {
  const isWanted = (file: string): boolean =>
    [/\.zip$/i, TAR, OTHER_ARCHIVE].some((name) => name.test(file)) || mayHold(file);
  const selection = { onSkipped, isWanted };
  let isFolder = false;
  try {
    isFolder = statSync(path).isDirectory();
  } catch {} // reading it says why
  if (isFolder) yield* inFolder(path, selection, { open: [] });
  else yield* inFile(path, selection);
}

/** The way from the named folder to a folder in it, as real paths. */
interface Trail {
  /** The folders that are being read. */
  readonly open: readonly string[];
  /** Within a linked folder, the targets of the links that were followed. Links to links could multiply the work otherwise. */
  readonly followed?: Set<string> | undefined;
}

async function* inFolder(path: string, selection: Selection, outer: Trail): AsyncGenerator<HandedIn> {
  let entries: ReturnType<typeof entriesOf>;
  let trail: Trail;
  try {
    entries = entriesOf(path);
    trail = { ...outer, open: [...outer.open, realpathSync(path)] };
  } catch (cause) {
    yield { path, content: new UnreadableFile('a folder that may not be read', { cause }) };
    return;
  }
  if (entries.length === 0) selection.onSkipped(`${path}/`);
  for (const entry of entries) {
    const inside = join(path, entry.name);
    if (entry.isDirectory()) yield* inFolder(inside, selection, trail);
    else if (entry.isSymbolicLink()) yield* inLink(inside, selection, trail);
    else yield* inFileIfWanted(inside, selection);
  }
}

async function* inLink(path: string, selection: Selection, trail: Trail): AsyncGenerator<HandedIn> {
  const { open, followed = new Set<string>() } = trail;
  let target: string;
  try {
    target = realpathSync(path);
  } catch (cause) {
    yield { path, content: new UnreadableFile('a link whose target is missing or may not be read', { cause }) };
    return;
  }
  if (!statSync(target).isDirectory()) yield* inFileIfWanted(path, selection);
  else if (open.some((folder) => isInside(folder, target)))
    yield { path, content: new UnreadableFile('a link to a folder that contains the link') };
  else if (followed.has(target)) yield { path, content: new UnreadableFile('a second link to one folder') };
  else yield* inFolder(path, selection, { open, followed: followed.add(target) });
}

async function* inFileIfWanted(path: string, selection: Selection): AsyncGenerator<HandedIn> {
  if (selection.isWanted(path)) yield* inFile(path, selection);
  else selection.onSkipped(path, fileChecksum(path));
}

/** Reads the file at most once, and only if it is asked to. */
function fileChecksum(path: string): Checksum {
  let checksum: number | undefined;
  return () => (checksum ??= contentChecksum(fileContent(path)));
}

export function contentChecksum(content: HandedIn['content']): number {
  return content instanceof UnreadableFile ? 0 : crc32(content);
}

function entriesOf(path: string) {
  return readdirSync(path, { withFileTypes: true })
    .filter(({ name }) => !BY_MACHINE.test(name))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}

async function* inFile(path: string, selection: Selection): AsyncGenerator<HandedIn> {
  if (/\.zip$/i.test(path) && statSync(path, { throwIfNoEntry: false })?.isFile())
    yield* inZip(path, () => yauzl.openPromise(path, ZIP_OPTIONS), null, selection);
  else yield* unpacked(path, fileContent(path), null, selection);
}

async function* unpacked(
  path: string,
  content: HandedIn['content'],
  outer: ArchiveBudget | null,
  selection: Selection,
): AsyncGenerator<HandedIn> {
  if (content instanceof UnreadableFile) yield { path, content };
  else if (content.toString('latin1', 0, 2) === 'PK')
    yield* inZip(path, () => yauzl.fromBufferPromise(content, ZIP_OPTIONS), outer, selection);
  else if (TAR.test(path)) yield* inTar(path, content, outer, selection);
  else if (OTHER_ARCHIVE.test(path))
    yield { path, content: new UnreadableFile('an archive of another kind', { fix: 'unpack it, or pack it as zip' }) };
  else yield { path, content };
}

async function* inTar(
  path: string,
  archive: Buffer,
  outer: ArchiveBudget | null,
  selection: Selection,
): AsyncGenerator<HandedIn> {
  const needsBytes = (header: TarHeader): boolean =>
    header.size <= MAX_DATA_BYTES && selection.isWanted(`${path}/${header.path}`);
  const emptyFolders = new Set([`${path}/`]);
  try {
    const budget = new ArchiveBudget(outer);
    // What follows a damaged entry would seem to be missing, so no file is used before all are checked.
    checkTar(archive, ({ size }) => budget.spend(1, size));
    for (const entry of tarEntries(archive, needsBytes)) {
      const inside = `${path}/${entry.path}`;
      if (entry.path.split('/').some((part) => BY_MACHINE.test(part))) continue;
      for (const { index } of inside.matchAll(/\//g)) emptyFolders.delete(inside.slice(0, index + 1));
      if (entry.type === 'Directory') emptyFolders.add(inside.replace(/\/*$/, '/'));
      else if (selection.isWanted(inside)) yield* unpacked(inside, tarContent(entry), budget, selection);
      else selection.onSkipped(inside, () => entry.checksum);
    }
    for (const folder of emptyFolders) selection.onSkipped(folder);
  } catch (cause) {
    yield { path, content: unreadableArchive('tar', cause) };
  }
}

function unreadableArchive(kind: string, cause: unknown): UnreadableFile {
  if (cause instanceof UnreadableFile) return cause;
  return new UnreadableFile(`a ${kind} file that is cut off or damaged`, { cause, fix: 'copy it again' });
}

function tarContent(entry: TarEntry): HandedIn['content'] {
  if (entry.type.endsWith('Link')) return new UnreadableFile('a link', { fix: 'unpack the archive first' });
  return entry.bytes ?? new UnreadableFile(sizeAboveLimit(entry.size, MAX_DATA_BYTES));
}

/** Names are decoded here: one that is not valid would end the whole file. */
const ZIP_OPTIONS = { decodeStrings: false, autoClose: false } as const;

async function* inZip(
  path: string,
  open: () => Promise<yauzl.ZipFile>,
  outer: ArchiveBudget | null,
  selection: Selection,
): AsyncGenerator<HandedIn> {
  let zip: yauzl.ZipFile | undefined;
  try {
    const budget = new ArchiveBudget(outer);
    zip = await open();
    budget.spend(zip.entryCount, 0);
    if (zip.entryCount === 0) selection.onSkipped(`${path}/`);
    const files: { inside: string; entry: yauzl.Entry; isWanted: boolean }[] = [];
    for await (const entry of zip.eachEntry()) {
      const name = nameOf(entry);
      if (name.endsWith('/') || name.split('/').some((part) => BY_MACHINE.test(part))) continue;
      const inside = `${path}/${name}`;
      files.push({ inside, entry, isWanted: selection.isWanted(inside) });
    }
    const sizes = files.map(({ entry, isWanted }) => (isWanted ? entry.uncompressedSize : 0));
    budget.spend(0, sum(sizes.filter((size) => size <= MAX_DATA_BYTES)));
    for (const { inside, entry, isWanted } of files) {
      const checksum = entry.crc32; // the caller keeps the function, which should not retain the entry
      if (isWanted) yield* unpacked(inside, await entryContent(zip, entry), budget, selection);
      else selection.onSkipped(inside, () => checksum);
    }
  } catch (cause) {
    yield { path, content: unreadableArchive('zip', cause) };
  } finally {
    zip?.close();
  }
}

/** Some programs write UTF-8 without saying so. */
function nameOf({ fileNameRaw, generalPurposeBitFlag, extraFields }: yauzl.Entry): string {
  if (isUtf8(fileNameRaw)) return fileNameRaw.toString().replaceAll('\\', '/');
  return yauzl.getFileNameLowLevel(generalPurposeBitFlag, fileNameRaw, extraFields, false);
}

/** Compression methods that yauzl cannot read, by their number in the zip format. */
const METHODS: Readonly<Record<number, string>> = {
  9: 'Deflate64',
  12: 'bzip2',
  14: 'LZMA',
  93: 'Zstandard',
  95: 'XZ',
  98: 'PPMd',
};

async function entryContent(zip: yauzl.ZipFile, entry: yauzl.Entry): Promise<HandedIn['content']> {
  if (entry.isEncrypted()) return new UnreadableFile('one with a password', { fix: 'pack it without' });
  if (!entry.canDecodeFileData()) {
    const method = METHODS[entry.compressionMethod] ?? `method ${entry.compressionMethod}`;
    return new UnreadableFile(`one compressed with ${method}`, { fix: 'unzip it first, or zip it with Deflate' });
  }
  if (entry.uncompressedSize > MAX_DATA_BYTES)
    return new UnreadableFile(sizeAboveLimit(entry.uncompressedSize, MAX_DATA_BYTES));
  try {
    const bytes = await buffer(await zip.openReadStreamPromise(entry)); // never more than the size checked above
    if (crc32(bytes) === entry.crc32) return bytes;
  } catch {}
  return new UnreadableFile('one that is damaged', { fix: 'copy the zip file again' });
}

function fileContent(path: string): HandedIn['content'] {
  try {
    return readUserFile(path, MAX_DATA_BYTES);
  } catch (error) {
    if (error instanceof UnreadableFile) return error;
    throw error;
  }
}
