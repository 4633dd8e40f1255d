/** Finds the students of a class that has a folder, an archive or a file for each. */
import { basename } from 'node:path';
import { chosenParts, type Origin, originOf, REPORTS_FOLDER } from './origin.ts';

/** What people have named in the path of a file. */
interface ChosenPath {
  readonly folders: readonly string[];
  /** The folders, and then the file itself unless crosscore named it. */
  readonly parts: readonly string[];
}

export interface Layout {
  /** All runs are in one person's `reports` folder. */
  readonly isOnePerson: boolean;
  /** A file without runs, such as a list of grades, is not a student, but it may lie in a student's folder. */
  originOf(path: string, hasRuns: boolean): Origin;
}

/**
 * @param runFiles - the paths of all files that contain runs.
 * @param labs - the labs of these runs, whose folders crosscore has named.
 * @param root - the folder that contains all files.
 */
export function layoutOf(runFiles: readonly string[], labs: readonly string[], root: string): Layout {
  const origins = runFiles.map((path) => originOf(path, root));
  const paths = origins.filter(({ student }) => student === null).map((origin) => chosenPath(origin, labs));
  const shared = sharedFolders(paths.map(({ folders }) => folders));
  const end = shared.length + (areGroups(paths, shared.length) ? 2 : 1);
  const nameIn = (parts: readonly string[]): string => {
    const outside = shared.findIndex((folder, at) => parts[at] !== folder);
    return outside === -1 ? parts.slice(shared.length, end).join('/') : (parts[outside] ?? '');
  };
  const isOnePerson = isReportsFolder(origins, labs, root);
  const isClass = !isOnePerson && new Set(paths.map(({ parts }) => nameIn(parts))).size > 1;
  return {
    isOnePerson,
    originOf(path, hasRuns) {
      const origin = originOf(path, root);
      if (origin.student !== null || !isClass) return origin;
      const { folders, parts } = chosenPath(origin, labs);
      const name = nameIn(parts);
      const isStudent = name !== '' && (hasRuns || name === nameIn(folders));
      return isStudent ? { ...origin, student: { name, id: '' } } : origin;
    },
  };
}

function chosenPath({ file }: Origin, labs: readonly string[]): ChosenPath {
  const parts = file.split('/');
  return { folders: chosenParts(parts.slice(0, -1), labs), parts: chosenParts(parts, labs) };
}

/** Returns the folders and archives that all paths begin with. */
function sharedFolders(paths: readonly (readonly string[])[]): readonly string[] {
  const first = paths.at(0) ?? [];
  const end = first.findIndex((folder, at) => paths.some((folders) => folders[at] !== folder));
  return end === -1 ? first : first.slice(0, end);
}

/** Returns whether each folder at this depth has its runs in several further folders, as `monday/anna` and `monday/ben`. */
function areGroups(paths: readonly ChosenPath[], depth: number): boolean {
  if (paths.some(({ folders }) => folders.length < depth + 2)) return false;
  const groups = Map.groupBy(paths, ({ folders }) => folders[depth]);
  return groups.values().every((group) => new Set(group.map(({ folders }) => folders[depth + 1])).size > 1);
}

/** A teacher may also call a folder `reports`, so it counts only if a lab has written to it. */
function isReportsFolder(origins: readonly Origin[], labs: readonly string[], root: string): boolean {
  const paths = origins.map(({ file }) => [basename(root), ...file.split('/')]);
  const depth = sharedFolders(paths.map((parts) => parts.slice(0, -1))).lastIndexOf(REPORTS_FOLDER);
  const isFromLab = (parts: readonly string[]): boolean => parts.length === 2 && chosenParts(parts, labs).length === 0;
  return depth !== -1 && paths.some((parts) => isFromLab(parts.slice(depth + 1)));
}
