/** Finds the students of a class that has a folder, an archive or a file for each. */
import { basename } from 'node:path';
import { type Member, studentsAmong } from './namesakes.ts';
import { chosenParts, type Origin, originOf, platformStudent, REPORTS_FOLDER } from './origin.ts';

type Parts = readonly string[];

/** A run that was handed in. */
export interface RunFile {
  readonly path: string;
  readonly lab: string;
  readonly runId: string;
  /** Equal for the runs of one machine. */
  readonly host: string;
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
  const withinClass = (parts: Parts): string => withoutStart(parts, wrapper).join('/');
  const findMember = (origin: Origin): Member | undefined => {
    const { student } = origin;
    if (student !== null) return { group: withinClass(downloadFolder(origin, labs)), entry: student.name, student };
    const { folders, parts } = chosenPath(origin, labs);
    const depth = startsOf(parts).findIndex((start) => !groups.has(start)) + 1;
    const entry = depth === 0 ? parts : parts.slice(0, depth);
    // A folder without runs belongs to someone who has handed in nothing usable.
    const isFolder = depth > 0 && depth <= folders.length;
    const name = names.get(entry.join('/')) ?? (isFolder ? withinClass(entry) : undefined);
    if (!name) return undefined;
    return { group: withinClass(entry.slice(0, -1)), entry: entry[entry.length - 1], student: { name, id: '' } };
  };
  const identify = studentsAmong(
    runFiles.flatMap((run, at) => {
      const member = findMember(origins[at]);
      return member ? { ...run, member } : [];
    }),
  );
  return {
    isOnePerson,
    originOf(path) {
      const origin = originOf(path, root);
      const member = findMember(origin);
      return member ? { ...origin, student: identify(member) } : origin;
    },
  };
}

/** Returns the folder or archive in which a course platform has named a file or its folder. */
function downloadFolder({ file }: Origin, labs: readonly string[]): Parts {
  const parts = file.split('/');
  const named = parts.findIndex((part) => platformStudent(part) !== null);
  return chosenParts(parts.slice(0, Math.max(0, named)), labs);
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
 * Returns the students' names by the paths of their entries. A name is the path that all the student's runs share, because
 * the entry may be a group with one student, as in `late/eva`. It leaves out what several students have inside their entries.
 */
function nameEntries(entries: readonly Entry[], wrapperDepth: number): Map<string, string> {
  const innerParts = entries.flatMap(({ parts, runs }) => [
    ...new Set(runs.flatMap((run) => run.parts.slice(parts.length))),
  ]);
  const uses = Map.groupBy(innerParts, (part) => part);
  return new Map(
    entries.map(({ parts, runs }) => {
      const shared = sharedStart(runs.map((run) => run.parts)).slice(parts.length);
      const own = shared.filter((part) => uses.get(part)?.length === 1 && !parts.includes(part));
      return [parts.join('/'), [...parts.slice(wrapperDepth), ...new Set(own)].join('/')];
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
