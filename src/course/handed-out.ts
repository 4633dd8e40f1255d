/** What a starter repository, an autograder archive and the course's page have in common. */
import { globSync, statSync } from 'node:fs';
import { extname, join, sep } from 'node:path';
import { PROJECT } from '../io/paths.mjs';
import type { FoundExercise } from './find.ts';

/** By their paths, with `/`. */
export type Files = Map<string, string | Buffer>;

const IMAGE_TYPES: Readonly<Record<string, string>> = {
  '.png': 'image/png',
  '.jpg': 'image/jpeg',
  '.jpeg': 'image/jpeg',
  '.gif': 'image/gif',
  '.webp': 'image/webp',
  '.svg': 'image/svg+xml',
};

/** Returns the media type of an image that a handout can show. */
export function imageType(path: string): string | undefined {
  return IMAGE_TYPES[extname(path).toLowerCase()];
}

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
