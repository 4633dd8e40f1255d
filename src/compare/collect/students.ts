/** Who has handed in a file. Each entry of a folder or archive that the teacher names is one student. */
import { basename } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import type { ResultFile } from '../../results/format/read-result.ts';
import { handedIn, TAR } from './handed-in.ts';
import { commonRoot, partsBelow } from './paths.ts';

/** A file among those that were handed in. */
export interface Origin {
  readonly path: string;
  /** Below the folder that contains all files, with `/`. */
  readonly file: string;
  readonly student: string;
  /** It is an entry by itself, and no platform has named it. It may be the teacher's own, such as a list of grades. */
  readonly isLoose: boolean;
}

interface Entry extends Pick<Origin, 'student' | 'isLoose'> {
  /** The platform's number, which tells namesakes apart. Empty without one. */
  readonly id: string;
}

const ARCHIVE = new RegExp(`${TAR.source}|\\.(?:zip|7z|rar)$`, 'i');
const EXTENSIONS = new RegExp(`${TAR.source}|(?:\\.(?:json|gz|zip|7z|rar|txt|html?))+$`, 'i');
/** What a browser adds to a file's name. */
const SECOND_DOWNLOAD = / ?\(\d+\)$/;

/** A folder, or the start of a file name: Anna Müller_4711_assignsubmission_file. The default group has no number. */
const MOODLE = /^(.+?)(?:_(\d+))?_assignsubmission_/;
const CANVAS = [
  // With anonymous grading: LATE_anon_Xy3k9_80123_run.json
  /^(?:LATE_)?(anon_([A-Za-z\d]{5}))_(?:\d+_|(?:text|link)\.html$)/,
  // mulleranna_LATE_4711_80123_run.json, and mulleranna_4711_text.html for a text entry. A name may contain _.
  /^(.+?)_(?:LATE_)?(\d{3,})_(?:\d{3,}_|(?:text|link)\.html$)/i,
];
/** The folder in which Gradescope's export has a folder `submission_<id>` for each student. */
const GRADESCOPE_EXPORT = /^assignment_\d+_export$/;

/**
 * Returns a function for the origin of a file below one of the named paths. Names that differ at most in case are one
 * student, who keeps the first spelling. A platform's number stays on a name that it has given to several people in one download.
 */
export async function findOrigins(
  paths: readonly string[],
  signal: AbortSignal,
): Promise<(path: string, named: string, content?: ResultFile) => Origin> {
  const root = commonRoot(paths);
  const namesakes = new Set<string>();
  const ids = new Map<string, string>();
  for (const named of paths) {
    const note = (path: string): void => {
      const { student, id } = entryOf(path, named, root);
      if (id === '') return;
      // Files that are named one by one count as one download.
      const key = JSON.stringify([path === named ? root : named, student.toLowerCase()]);
      if ((ids.get(key) ?? id) !== id) namesakes.add(student.toLowerCase());
      ids.set(key, id);
    };
    for await (const { path } of handedIn(named, note, () => false)) note(path);
    await setImmediate(undefined, { signal });
  }
  const spellings = new Map<string, string>();
  return (path, named, content) => {
    const { student, id, isLoose } = entryOf(path, named, root);
    const numbered = namesakes.has(student.toLowerCase()) ? `${student} ${id}`.trimEnd() : student;
    const name = (isLoose && content ? labelAsName(path, content) : undefined) ?? numbered;
    const spelling = spellings.get(name.toLowerCase()) ?? name;
    spellings.set(name.toLowerCase(), spelling);
    return { path, file: partsBelow(path, root).join('/'), student: spelling, isLoose };
  };
}

function entryOf(path: string, named: string, root: string): Entry {
  const [name, ...below] = path === named ? [basename(path)] : withoutWrapper(partsBelow(path, named), named);
  // Canvas has no folders, and that of a course may look like one of its files.
  const isFile = below.length === 0 || ARCHIVE.test(name);
  const match = [MOODLE, ...(isFile ? CANVAS : [])].map((form) => form.exec(name)).find(Boolean);
  // macOS decomposes accents.
  if (match) return { student: match[1].normalize(), id: match[2] ?? '', isLoose: false };
  // Files that are named themselves may have one name in different folders.
  const student = (path === named ? partsBelow(path, root).join('/') : name).replace(EXTENSIONS, '').normalize();
  return { student, id: '', isLoose: below.length === 0 && !ARCHIVE.test(name) };
}

/** A folder in an archive cannot be named, so `class.zip` stands for the folder `class` in it. */
function withoutWrapper(parts: readonly string[], named: string): readonly string[] {
  const below = (path: readonly string[], isWrapper: (name: string) => boolean): readonly string[] =>
    path.length > 1 && isWrapper(path[0].normalize()) ? path.slice(1) : path;
  const packed = ARCHIVE.test(named) ? basename(named).replace(EXTENSIONS, '').normalize() : undefined;
  const inArchive = below(parts, (name) => name === packed || name === packed?.replace(SECOND_DOWNLOAD, ''));
  return below(inArchive, (name) => GRADESCOPE_EXPORT.test(name));
}

/** A file that still has its run's id as its name says nothing about its owner, so its `--label` names the student. */
function labelAsName(path: string, { runs: [{ runId, machine }], suite }: ResultFile): string | undefined {
  const name = basename(path).replace(EXTENSIONS, '').replace(SECOND_DOWNLOAD, '');
  return name === (suite?.suiteId ?? runId) ? machine.label?.normalize() : undefined;
}
