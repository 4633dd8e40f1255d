import { existsSync, globSync, readFileSync, realpathSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { ContractError, PROJECT } from '../kernel/registry.ts';
import type { Exercise } from './exercise.ts';
import { malformed } from './malformed.ts';

const FILES = ['exercise.ts', 'solution.ts', 'README.md'];

export interface FoundExercise {
  readonly exercise: Exercise;
  /** The folder with its files. */
  readonly folder: string;
  /** The folder's name, `3.1-reliable-link`: also that of the learner's file. */
  readonly name: string;
  readonly solution: string;
  /** Where students get no solution, the file at `solution` has open holes and cannot run. */
  readonly withheld?: Withheld;
  readonly handout: string;
}

/** In the folder of an exercise that was handed out without its solution. */
export const WITHHELD_FILE = 'withheld.json';

/** What the solution uses besides its arguments, which a learner's file may use too. */
export interface Withheld {
  /** Global names and modules of Node.js. */
  readonly names: readonly string[];
  /** Sources of crosscore, relative to its folder and with `/`. */
  readonly sources: readonly string[];
}

/** The folders of all exercises, in the order of the syllabus. */
export function exerciseFolders(): string[] {
  return globSync('labs/**/exercises/*/exercise.ts', { cwd: PROJECT })
    .map((file) => join(PROJECT, dirname(file)))
    .sort((a, b) => basename(a).localeCompare(basename(b), 'en', { numeric: true }));
}

/** @throws ContractError if a file is missing, or `exercise.ts` cannot be loaded or is malformed. */
export async function exerciseIn(folder: string): Promise<FoundExercise> {
  const [path, solution, handout] = FILES.map((file) => join(folder, file));
  const name = basename(folder);
  const missing = FILES.find((file) => !existsSync(join(folder, file)));
  if (missing) throw new ContractError(`${folder} has no ${missing}. An exercise needs ${FILES.join(', ')}.`);
  const { default: exported } = await import(pathToFileURL(path).href).catch((error: unknown) => {
    throw new ContractError(`${path} cannot be loaded: ${placed(error, folder)}`, { cause: error });
  });
  const exercise: Exercise = exported?.rungs ? { mistakes: [], ...exported } : exported;
  const wrong = malformed(exercise, name);
  if (wrong) throw new ContractError(`${path}: ${wrong}.`);
  const found = { exercise, folder, name, solution, handout };
  const withheld = join(folder, WITHHELD_FILE);
  return existsSync(withheld) ? { ...found, withheld: JSON.parse(readFileSync(withheld, 'utf8')) } : found;
}

/** An error in one line, with the first place in `folder` that its stack names. */
export function placed(error: unknown, folder: string): string {
  const stack = error instanceof Error ? String(error.stack) : '';
  const real = realpathSync(folder); // as Node.js names modules
  const after = [`${pathToFileURL(real).href}/`, real + sep].flatMap((start) => stack.split(start).slice(1));
  const place = after.map((rest) => /^[^\s:]+:\d+/.exec(rest)?.[0]).find(Boolean);
  return `${String(error).split('\n')[0]}${place ? ` (${place})` : ''}`;
}

export function findExercises(): Promise<FoundExercise[]> {
  return Promise.all(exerciseFolders().map(exerciseIn));
}

/** The exercise without its other stages. */
export function withStages(found: FoundExercise, names: readonly string[]): FoundExercise {
  const rungs = found.exercise.rungs.filter(({ name }) => names.includes(name));
  return { ...found, exercise: { ...found.exercise, rungs } };
}
