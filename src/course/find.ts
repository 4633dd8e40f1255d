import { globSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ContractError, PROJECT } from '../kernel/registry.ts';
import type { Exercise } from './exercise.ts';

export interface FoundExercise {
  readonly exercise: Exercise;
  /** The folder with its files. */
  readonly folder: string;
  /** The folder's name, `3.1-reliable-link`: also that of the learner's file. */
  readonly name: string;
  readonly solution: string;
  readonly handout: string;
}

/** The folders of all exercises, in the order of the syllabus. */
export function exerciseFolders(): string[] {
  return globSync('labs/*/exercises/*/exercise.ts', { cwd: PROJECT })
    .map((file) => join(PROJECT, dirname(file)))
    .sort((a, b) => basename(a).localeCompare(basename(b), 'en', { numeric: true }));
}

export async function exerciseIn(folder: string): Promise<FoundExercise> {
  const path = join(folder, 'exercise.ts');
  const name = basename(folder);
  const { default: exercise } = (await import(pathToFileURL(path).href)) as { default?: Exercise };
  if (!exercise || !name.startsWith(`${exercise.id}-`))
    throw new ContractError(
      `${path}: expected the id with which its folder begins, found '${exercise?.id}': correct it.`,
    );
  return { exercise, folder, name, solution: join(folder, 'solution.ts'), handout: join(folder, 'README.md') };
}

export function findExercises(): Promise<FoundExercise[]> {
  return Promise.all(exerciseFolders().map(exerciseIn));
}
