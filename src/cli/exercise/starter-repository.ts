/** What differs for a student who works in a starter repository. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { FoundExercise } from '../../course/find.ts';
import { decodeText, readUserFile } from '../../io/user-file.ts';
import { WORK_FOLDER } from '../terminal/caller-folder.ts';

/** `"crosscore": { "solutions": false }` in package.json turns off --solution, and the searches on a page of puzzles. */
export function showsSolutions(): boolean {
  try {
    return JSON.parse(decodeText(readUserFile(join(WORK_FOLDER, 'package.json')))).crosscore?.solutions !== false;
  } catch {
    return true; // the commands need no package.json
  }
}

/** The repository's copy, which has no answers, or else the exercise's own. */
export function handoutOf({ name, handout }: Pick<FoundExercise, 'name' | 'handout'>): string {
  const copy = join(WORK_FOLDER, 'handouts', `${name}.md`);
  return existsSync(copy) ? copy : handout;
}
