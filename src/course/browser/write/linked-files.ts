/** Decides which of the files that a handout links to are added to the course's page. */
import { basename, dirname, posix, sep } from 'node:path';
import { PROJECT, pathWithin } from '../../../io/paths.mjs';
import { KINDS } from '../../../kernel/kinds.ts';
import { isFile } from '../../grader-files.ts';

export interface LinkRules {
  readonly hasSolutions: boolean;
  /** Which of crosscore's source files a link adds. */
  readonly linksSources: 'all' | 'no-algorithms' | 'none';
  /** The paths of the files in the handout's own folder that a link adds. */
  readonly files?: readonly string[];
}

const MANUAL_OR_NOTE = /^(?:docs|labs\/notes)\/.*\.md$/;
const SOURCE = /^(?:src|bench)\/.*\.(?:ts|mjs)$/;
/** Many exercises ask for one of the algorithms or protocols in these folders. */
const ALGORITHM_FOLDERS = [...Object.values(KINDS).flatMap(({ folders }) => folders), 'src/replication/protocols'];
/** The mistakes in a grader quote the solution. */
const SOLUTION_FILES = ['solution.ts', 'exercise.ts'];

/** Whether it is a page of crosscore's manual, a note of the course, or a source file of crosscore that may be shown. */
export function isSharedDocument(path: string, { linksSources }: LinkRules): boolean {
  const inside = pathWithin(PROJECT, path)?.replaceAll(sep, '/');
  if (inside === undefined || !isFile(path)) return false;
  if (MANUAL_OR_NOTE.test(inside)) return true;
  if (linksSources === 'none' || !SOURCE.test(inside)) return false;
  return linksSources === 'all' || !ALGORITHM_FOLDERS.includes(posix.dirname(inside));
}

/** Whether it is a file of the handout's folder that is handed out. Another handout is in the page only if it is named. */
export function isListedFile(path: string, handout: string, { hasSolutions, files = [] }: LinkRules): boolean {
  // Some file systems ignore the case of a link.
  const name = basename(path).toLowerCase();
  if (SOLUTION_FILES.includes(name)) return hasSolutions && dirname(path) === dirname(handout) && isFile(path);
  return files.includes(path);
}
