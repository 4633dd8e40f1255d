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
import { GRADESCOPE_METADATA, gradescopeNames } from './gradescope-names.ts';
import { areFromCanvas, platformName } from './platform-names.ts';
import { cannotRead, studentText } from './student-text.ts';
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
  /** Why a file with written answers has no text at all. */
  readonly fault?: UnreadableFile | undefined;
  /** It has the path of a handout or of another file of the teacher, but not its content. */
  readonly isEditedHandout?: boolean | undefined;
  /** For a file whose content is not kept. It shows whether a later submission has changed the file. */
  readonly checksum?: Checksum | undefined;
}

export interface Student {
  readonly name: string;
  /** The people who have handed it in, if the course platform names them apart from the folder. */
  readonly submitters?: readonly string[] | undefined;
  readonly files: readonly StudentFile[];
}

export interface ClassFiles {
  readonly students: readonly Student[];
  /** Files that belong to no student, or whose path leads out of their archive. */
  readonly ignored: readonly string[];
  /** Why the platform's list of names could not be used. */
  readonly warning?: string | undefined;
}

/** The folder or archive of a whole class cannot be read. The message is one sentence. */
class UnreadableClass extends Error {
  override name = 'UnreadableClass';
}

interface Entry extends Omit<StudentFile, 'path'> {
  /** An empty folder ends in ''. */
  readonly parts: readonly string[];
  /** The content of a file with the name of Gradescope's metadata. */
  readonly metadata?: Buffer | UnreadableFile;
}

const ARCHIVE = new RegExp(`${TAR.source}|\\.(?:zip|7z|rar|tar\\.\\w+)$`, 'i');

/**
 * @param isSingle - all files are one student's. That is also so if the top looks like a submission.
 * @throws UnreadableClass
 */
export async function classFiles(
  root: string,
  exercises: readonly FoundExercise[],
  isSingle: boolean,
): Promise<ClassFiles> {
  const all = await entriesIn(root, exercises, isSingle);
  const ignored = all.filter(({ parts }) => parts.includes('..')).map(({ origin }) => origin);
  const inside = all.filter(({ parts }) => !parts.includes('..'));
  const byStudent = new Map<string, StudentFile[]>();
  const add = (name: string, parts: readonly string[], { parts: _, metadata: __, ...file }: Entry): void => {
    const key = name.normalize(); // macOS decomposes accents
    if (!byStudent.has(key)) byStudent.set(key, []);
    byStudent.get(key)?.push({ ...file, path: parts.join('/') });
  };
  let roster: Entry | undefined;
  if (isSingle || (isSubmission(inside, exercises) && !isClass(inside, exercises))) {
    const name = basename(root).replace(ARCHIVE, '');
    byStudent.set(name.normalize(), []);
    for (const entry of inside) add(name, entry.parts, entry);
  } else {
    const entries = unwrapped(inside, exercises) ?? inside;
    const isCanvas = areFromCanvas(
      new Set(entries.filter(({ content, written }) => content || written).map(({ parts }) => parts[0])),
    );
    roster = entries.find(isRoster);
    for (const entry of entries) {
      if (entry === roster) continue;
      const [top, ...below] = entry.parts;
      const { student, file } = platformName(top, isCanvas) ?? {};
      if (student) add(student, file ? [file, ...below] : below, entry);
      else if (below.length > 0) add(top.replace(ARCHIVE, ''), below, entry);
      else if (ARCHIVE.test(top)) add(top.replace(ARCHIVE, ''), [top], entry);
      else if (SOURCE.test(top) && withoutExercise(top, exercises)) add(withoutExercise(top, exercises), [top], entry);
      else if (top !== '') ignored.push(entry.origin);
    }
  }
  const { names, warning } = namesIn(roster);
  const students = [...byStudent].map(([name, files]) => ({ name, submitters: names?.get(name), files }));
  students.sort((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  return { students, ignored, warning };
}

/** Only the file beside the students' folders is Gradescope's. A student could hand in one of the same name. */
function isRoster({ parts, metadata }: Entry): boolean {
  return parts.length === 1 && metadata !== undefined;
}

function namesIn(roster: Entry | undefined): { names?: ReadonlyMap<string, string[]>; warning?: string } {
  if (roster?.metadata === undefined) return {};
  const names = gradescopeNames(roster.metadata);
  if (names instanceof UnreadableFile)
    return { warning: `Gradescope's names are missing. ${cannotRead(roster.origin, names)}` };
  return { names };
}

/** Nothing is unpacked to the disk, so the names in an archive can do no harm. */
async function entriesIn(root: string, exercises: readonly FoundExercise[], isSingle: boolean): Promise<Entry[]> {
  const entries: Entry[] = [];
  const isFile = statSync(root).isFile();
  const partsOf = (path: string): string[] => {
    const below = path.slice(root.length).replaceAll(sep, '/').split('/');
    const parts = below.filter((part, at) => part !== '.' && (part !== '' || (at > 0 && at === below.length - 1)));
    return isFile && parts.length === 0 ? [basename(root)] : parts;
  };
  const add = (path: string, content: Entry['content'], more?: Pick<Entry, 'written' | 'fault' | 'metadata'>): void => {
    const parts = partsOf(path);
    entries.push({ parts, origin: parts.join('/'), content, ...more });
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
    isSource(path) ||
    basename(path) === GRADESCOPE_METADATA ||
    isWrittenFile(basename(path)) ||
    HANDOUT.test(path) ||
    originalOf(path) !== undefined;
  /** By the innermost archive: a small one can unpack to any size. */
  const unpackedBytes = new Map<string, number>();
  for await (const { path, content } of handedIn(root, addDocument, isWanted)) {
    if (path === root && !isSingle && content instanceof UnreadableFile)
      throw new UnreadableClass(cannotRead(basename(root), content));
    if (basename(path) === GRADESCOPE_METADATA) {
      add(path, null, { metadata: content });
      continue;
    }
    if (HANDOUT.test(path)) {
      addHandout(path, content, isEditedHandout(partsOf(path).join('/'), content, exercises));
      continue;
    }
    if (isWrittenFile(basename(path))) {
      const text = studentText(content);
      if (text instanceof UnreadableFile) add(path, null, { written: null, fault: text });
      else add(path, null, { written: readWritten(basename(path), text) });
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
  if (entries.some(isRoster)) return entries;
  const owned = entries.filter(({ parts, content }) => parts.length > 1 || content || platformName(parts[0]));
  const tops = new Set(owned.map(({ parts }) => parts[0]));
  if (tops.size > 1 || [...tops].some((top) => platformName(top))) return entries;
  const below = owned.filter(({ parts }) => parts.length > 1).map((one) => ({ ...one, parts: one.parts.slice(1) }));
  if (below.length === 0 || (isSubmission(below, exercises) && !isClass(below, exercises))) return null;
  return unwrapped(below, exercises);
}
