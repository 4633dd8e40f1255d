/** Sorts the files of a folder or archive by student, in the layouts in which teachers receive them. */

import { existsSync, statSync } from 'node:fs';
import { basename, join, sep } from 'node:path';
import { type Checksum, contentChecksum, handedIn, TAR } from '../../compare/collect/handed-in.ts';
import { countAboveLimit, MAX_DATA_BYTES, MAX_SOURCE_BYTES, sizeAboveLimit } from '../../io/limits.ts';
import { PROJECT } from '../../io/paths.mjs';
import { UnreadableFile } from '../../io/user-file.ts';
import type { FoundExercise } from '../find.ts';
import type { Written } from '../written-answers.ts';
import { HANDOUT, isEditedCopy, isEditedHandout, teachersPath } from './edited-handouts.ts';
import { isNamedFor, SOURCE, withoutExercise } from './file-names.ts';
import { areFromCanvas, platformName } from './platform-names.ts';
import { isWrittenFile, readWritten } from './written-files.ts';

export interface StudentFile {
  /** Below the student's folder, with `/`. An archive counts as a folder. */
  readonly path: string;
  /** Where it is below the folder of the class. */
  readonly origin: string;
  /** `null`: it is no source file, and was not read. */
  readonly content: Buffer | UnreadableFile | null;
  /** Only for a file with written answers. `null`: it is damaged. */
  readonly written?: Written | null | undefined;
  /** It has the path of a handout or of another file of the teacher, but not its content. */
  readonly isEditedHandout?: boolean | undefined;
  /** For a file whose content is not kept. It shows whether a later submission has changed the file. */
  readonly checksum?: Checksum | undefined;
}

export interface Student {
  readonly name: string;
  readonly files: readonly StudentFile[];
}

export interface ClassFiles {
  readonly students: readonly Student[];
  /** Files that belong to no student, or whose path leads out of their archive. */
  readonly ignored: readonly string[];
}

interface Entry extends Omit<StudentFile, 'path'> {
  /** An empty folder ends in ''. */
  readonly parts: readonly string[];
}

const ARCHIVE = new RegExp(`${TAR.source}|\\.(?:zip|7z|rar|tar\\.\\w+)$`, 'i');

/** @param isSingle - all files are one student's. That is also so if the top looks like a submission. */
export async function classFiles(
  root: string,
  exercises: readonly FoundExercise[],
  isSingle: boolean,
): Promise<ClassFiles> {
  const all = await entriesIn(root, exercises);
  const ignored = all.filter(({ parts }) => parts.includes('..')).map(({ origin }) => origin);
  const inside = all.filter(({ parts }) => !parts.includes('..'));
  const byStudent = new Map<string, StudentFile[]>();
  const add = (name: string, parts: readonly string[], { parts: _, ...file }: Entry): void => {
    const key = name.normalize(); // macOS decomposes accents
    if (!byStudent.has(key)) byStudent.set(key, []);
    byStudent.get(key)?.push({ ...file, path: parts.join('/') });
  };
  if (isSingle || (isSubmission(inside, exercises) && !isClass(inside, exercises))) {
    const name = basename(root).replace(ARCHIVE, '');
    byStudent.set(name.normalize(), []);
    for (const entry of inside) add(name, entry.parts, entry);
  } else {
    const entries = unwrapped(inside, exercises) ?? inside;
    const isCanvas = areFromCanvas(
      new Set(entries.filter(({ content, written }) => content || written).map(({ parts }) => parts[0])),
    );
    for (const entry of entries) {
      const [top, ...below] = entry.parts;
      const { student, file } = platformName(top, isCanvas) ?? {};
      if (student) add(student, file ? [file, ...below] : below, entry);
      else if (below.length > 0) add(top.replace(ARCHIVE, ''), below, entry);
      else if (ARCHIVE.test(top)) add(top.replace(ARCHIVE, ''), [top], entry);
      else if (SOURCE.test(top) && withoutExercise(top, exercises)) add(withoutExercise(top, exercises), [top], entry);
      else if (top !== '') ignored.push(entry.origin);
    }
  }
  const students = [...byStudent].map(([name, files]) => ({ name, files }));
  return { students: students.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })), ignored };
}

/** Nothing is unpacked to the disk, so the names in an archive can do no harm. */
async function entriesIn(root: string, exercises: readonly FoundExercise[]): Promise<Entry[]> {
  const entries: Entry[] = [];
  const isFile = statSync(root).isFile();
  const partsOf = (path: string): string[] => {
    const below = path.slice(root.length).replaceAll(sep, '/').split('/');
    const parts = below.filter((part, at) => part !== '.' && (part !== '' || (at > 0 && at === below.length - 1)));
    return isFile && parts.length === 0 ? [basename(root)] : parts;
  };
  const add = (path: string, content: Entry['content'], written?: Entry['written']): void => {
    const parts = partsOf(path);
    entries.push({ parts, origin: parts.join('/'), content, written });
  };
  const addDocument = (path: string, checksum?: Checksum, isEditedHandout?: boolean): void => {
    const parts = partsOf(path);
    entries.push({ parts, origin: parts.join('/'), content: null, checksum, isEditedHandout });
  };
  const addHandout = (path: string, content: Buffer | UnreadableFile, isEdited: boolean): void => {
    const checksum = contentChecksum(content);
    addDocument(path, () => checksum, isEdited);
  };
  const isSource = (path: string): boolean => SOURCE.test(path) && !isPartOfCrosscore(partsOf(path));
  const originalOf = (path: string): string | undefined =>
    isSource(path) ? undefined : teachersPath(partsOf(path).join('/'), exercises);
  const isWanted = (path: string): boolean =>
    isSource(path) || isWrittenFile(basename(path)) || HANDOUT.test(path) || originalOf(path) !== undefined;
  /** By the innermost archive: a small one can unpack to any size. */
  const unpackedBytes = new Map<string, number>();
  for await (const { path, content } of handedIn(root, addDocument, isWanted)) {
    if (HANDOUT.test(path)) {
      addHandout(path, content, isEditedHandout(partsOf(path).join('/'), content, exercises));
      continue;
    }
    if (isWrittenFile(basename(path))) {
      add(path, null, readWritten(basename(path), content));
      continue;
    }
    const original = originalOf(path);
    if (original !== undefined) {
      addHandout(path, content, isEditedCopy(content, original));
      continue;
    }
    const [zip = path] = /^.*\.(?:zip|tar|t?gz)(?=\/)/i.exec(path) ?? [];
    const bytes = content instanceof UnreadableFile ? 0 : content.length;
    unpackedBytes.set(zip, (unpackedBytes.get(zip) ?? 0) + Math.min(bytes, MAX_SOURCE_BYTES));
    if (bytes > MAX_SOURCE_BYTES) add(path, new UnreadableFile(sizeAboveLimit(bytes, MAX_SOURCE_BYTES)));
    else if (Number(unpackedBytes.get(zip)) > MAX_DATA_BYTES)
      add(path, new UnreadableFile(countAboveLimit(MAX_DATA_BYTES / 2 ** 20, 'MiB of sources in one archive')));
    else if (content instanceof UnreadableFile || !ARCHIVE.test(path)) add(path, content);
    else add(path, new UnreadableFile('a file that is no zip file', { fix: 'ask for it again' }));
  }
  return entries;
}

/** Students hand in their whole checkout, with the reference solutions and perhaps a changed grader. */
function isPartOfCrosscore(parts: readonly string[]): boolean {
  return parts.some(
    (part, at) => /^(?:src|labs|bench|dist|scripts|test)$/.test(part) && existsSync(join(PROJECT, ...parts.slice(at))),
  );
}

/** Whether there is a workspace at the top, or a file with just the name of an exercise. */
function isSubmission(entries: readonly Entry[], exercises: readonly FoundExercise[]): boolean {
  return entries.some(
    ({ parts: [top, ...below] }) =>
      top === 'workspace' || (below.length === 0 && SOURCE.test(top) && withoutExercise(top, exercises) === ''),
  );
}

/** Whether several things at the top hold the same exercise: the teacher may keep a file beside them. */
function isClass(entries: readonly Entry[], exercises: readonly FoundExercise[]): boolean {
  if (entries.some(({ parts }) => parts[0] === 'workspace')) return false;
  return exercises.some((found) => {
    const named = entries.filter(({ parts, content }) => content && isNamedFor(found, parts[parts.length - 1]));
    return new Set(named.filter(({ parts }) => parts.length > 1).map(({ parts }) => parts[0])).size > 1;
  });
}

/** The entries below the folders and zip files that only wrap the class. `null`: there is just one student. */
function unwrapped(entries: readonly Entry[], exercises: readonly FoundExercise[]): readonly Entry[] | null {
  const owned = entries.filter(({ parts, content }) => parts.length > 1 || content || platformName(parts[0]));
  const tops = new Set(owned.map(({ parts }) => parts[0]));
  if (tops.size > 1 || [...tops].some((top) => platformName(top))) return entries;
  const below = owned.filter(({ parts }) => parts.length > 1).map((one) => ({ ...one, parts: one.parts.slice(1) }));
  if (below.length === 0 || (isSubmission(below, exercises) && !isClass(below, exercises))) return null;
  return unwrapped(below, exercises);
}
