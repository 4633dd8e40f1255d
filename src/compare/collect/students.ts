/** Finds the students of a class that has a folder, an archive or a file for each. */
import { basename, dirname } from 'node:path';
import { chosenParts, type Origin, originOf, REPORTS_FOLDER } from './origin.ts';

const ARCHIVE = /\.(?:zip|tar|t?gz)$/i;

type Parts = readonly string[];

/** A run that was handed in. */
export interface RunFile {
  readonly path: string;
  readonly lab: string;
  readonly runId: string;
}

/** What people have named in the path of a file. */
interface ChosenPath {
  readonly folders: Parts;
  /** The folders, and then the file itself unless crosscore named it. */
  readonly parts: Parts;
}

type PlacedRun = RunFile & ChosenPath;

/** A folder, archive or file that is one student's. */
interface Entry {
  readonly parts: Parts;
  /** At least one. */
  readonly runs: readonly PlacedRun[];
}

export interface Layout {
  /** All runs are in one person's `reports` folder. */
  readonly isOnePerson: boolean;
  /** A file without runs, such as a list of grades, is not a student, but it may lie in a student's folder. */
  originOf(path: string): Origin;
}

/** @param root - the folder that contains all files. */
export function layoutOf(runFiles: readonly RunFile[], root: string): Layout {
  const labs = [...new Set(runFiles.map(({ lab }) => lab))];
  const origins = runFiles.map(({ path }) => originOf(path, root));
  const runs = runFiles.map((run, at) => ({ ...run, ...chosenPath(origins[at], labs) }));
  const entries = findEntries(runs, 0);
  const isOnePerson = isReportsFolder(origins, labs, root);
  if (isOnePerson || entries.length < 2) return { isOnePerson, originOf: (path) => originOf(path, root) };

  const wrapper = sharedStart(entries.map(({ parts }) => parts));
  const names = nameEntries(entries, wrapper.length);
  const groups = new Set(entries.flatMap(({ parts }) => startsOf(parts).slice(0, -1)));
  const findStudent = ({ folders, parts }: ChosenPath): string | undefined => {
    const depth = startsOf(parts).findIndex((start) => !groups.has(start)) + 1;
    const entry = depth === 0 ? parts : parts.slice(0, depth);
    // A folder without runs belongs to someone who has handed in nothing usable.
    const isFolder = depth > 0 && depth <= folders.length;
    return names.get(entry.join('/')) ?? (isFolder ? withoutStart(entry, wrapper).join('/') : undefined);
  };
  return {
    isOnePerson,
    originOf(path) {
      const origin = originOf(path, root);
      const name = origin.student === null ? findStudent(chosenPath(origin, labs)) : undefined;
      return name ? { ...origin, student: { name, id: '' } } : origin;
    },
  };
}

/** Each entry of a folder is one student, unless it has runs of one lab under two names. Then each of its parts is judged in the same way. */
function findEntries(runs: readonly PlacedRun[], depth: number): Entry[] {
  return [...Map.groupBy(runs, ({ parts }) => parts.at(depth))].flatMap(([name, own]) =>
    name !== undefined && hasLabUnderTwoNames(own)
      ? findEntries(own, depth + 1)
      : { parts: own[0].parts.slice(0, depth + 1), runs: own },
  );
}

/** The names may differ at any depth, since a group can lie within further folders. A copy of a run is no second run. */
function hasLabUnderTwoNames(runs: readonly PlacedRun[]): boolean {
  return [...Map.groupBy(runs, ({ lab }) => lab).values()].some((own) => {
    const paths = new Set(own.map(({ parts }) => parts.join('/')));
    return paths.size > 1 && own.some(({ runId }) => runId !== own[0].runId);
  });
}

/**
 * Returns the students' names by the paths of their entries. A name continues below its entry while all the student's runs
 * share a part that nobody else has, because the entry may be a group with one student, as in `late/eva`.
 */
function nameEntries(entries: readonly Entry[], wrapperDepth: number): Map<string, string> {
  const files = entries.filter(({ parts, runs }) => runs.some(({ folders }) => folders.length < parts.length));
  // A file's own name is taken for a student's only where most students are files, and not if it is packed by itself.
  const namingParts = ({ path, folders, parts }: PlacedRun): Parts =>
    2 * files.length > entries.length && !ARCHIVE.test(dirname(path)) ? parts : folders;
  const owners = Map.groupBy(
    entries.flatMap(({ runs }) => [...new Set(runs.flatMap(({ parts }) => parts))]),
    (part) => part,
  );
  return new Map(
    entries.map(({ parts, runs }) => {
      const shared = sharedStart(runs.map(namingParts));
      const telling = shared
        .slice(parts.length)
        .filter((part) => owners.get(part)?.length === 1 && !parts.includes(part));
      return [parts.join('/'), [...parts.slice(wrapperDepth), ...telling].join('/')];
    }),
  );
}

function chosenPath({ file }: Origin, labs: readonly string[]): ChosenPath {
  const parts = file.split('/');
  const folders = chosenParts(parts.slice(0, -1), labs);
  // The path of an empty folder ends in a slash.
  return { folders, parts: parts.at(-1) === '' ? folders : chosenParts(parts, labs) };
}

/** Returns `a`, `a/b` and `a/b/c` for the parts of `a/b/c`. */
function startsOf(parts: Parts): string[] {
  return parts.map((_, at) => parts.slice(0, at + 1).join('/'));
}

/** Returns the parts that all paths begin with. */
function sharedStart(paths: readonly Parts[]): Parts {
  const first = paths.at(0) ?? [];
  const end = first.findIndex((part, at) => paths.some((parts) => parts[at] !== part));
  return end === -1 ? first : first.slice(0, end);
}

function withoutStart(parts: Parts, start: Parts): Parts {
  return parts.slice(sharedStart([parts, start]).length);
}

/** A teacher may also call a folder `reports`, so it counts only if a lab has written to it. */
function isReportsFolder(origins: readonly Origin[], labs: readonly string[], root: string): boolean {
  const paths = origins.map(({ file }) => [basename(root), ...file.split('/')]);
  const depth = sharedStart(paths.map((parts) => parts.slice(0, -1))).lastIndexOf(REPORTS_FOLDER);
  const isFromLab = (parts: Parts): boolean => parts.length === 2 && chosenParts(parts, labs).length === 0;
  return depth !== -1 && paths.some((parts) => isFromLab(parts.slice(depth + 1)));
}
