/** What a starter repository and an autograder archive have in common. */
import { globSync, statSync } from 'node:fs';
import { join, sep } from 'node:path';
import { PROJECT } from '../io/paths.mjs';
import type { FoundExercise } from './find.ts';

/** By their paths, with `/`. */
export type Files = Map<string, string | Buffer>;

export function isOfCourse({ folder }: FoundExercise): boolean {
  return folder.startsWith(join(PROJECT, 'labs', sep));
}

/** Returns the paths of all files below a folder, relative to it. */
export function folderFiles(folder: string): string[] {
  const paths = globSync('**', { cwd: folder, exclude: (path) => path.endsWith('node_modules') });
  return paths.filter((path) => statSync(join(folder, path)).isFile()).sort();
}

export function json(value: object): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}
