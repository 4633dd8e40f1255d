/** The exercises that a command line can name: those of the course, and a teacher's own. */
import { existsSync, globSync, realpathSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { inSuggestedOrder } from '../../course/core-path.ts';
import { exerciseFolders, type FoundExercise } from '../../course/find.ts';
import { commandLine } from '../../io/command-line.ts';
import { listed } from '../../io/counted.ts';
import { shellWord } from '../../io/shell-word.ts';
import { type Arguments, unknown } from '../terminal/arguments.ts';
import { fromCaller, toCaller, WORK_FOLDER } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';

export const EXERCISES_FLAG = {
  type: 'string',
  what: 'add your own exercises from this folder; those in exercises/ are found without it',
} as const;

/** The folders of all exercises, by number. An own exercise replaces one of the course with the same number. */
export function knownFolders(args?: Arguments): string[] {
  const typed = args?.text('exercises');
  const added = typed === undefined ? [] : foldersIn(fromCaller(typed));
  if (typed !== undefined && added.length === 0)
    throw new UsageError(
      `There is no exercise in ${typed}. Each needs a folder such as 20.1-name with an exercise.ts.`,
    );
  return withFolders(exerciseFolders(), [...foldersIn(join(WORK_FOLDER, 'exercises')), ...added]);
}

export function withFolders(folders: readonly string[], added: readonly string[]): string[] {
  const byId = new Map([...folders, ...added].map((folder) => [idOf(folder), folder]));
  return [...byId.values()].sort((a, b) => basename(a).localeCompare(basename(b), 'en', { numeric: true }));
}

/** The exercise that is suggested after this one. */
export function folderAfter(folder: string, folders: readonly string[]): string | undefined {
  const ordered = inSuggestedOrder(folders, idOf);
  return ordered.includes(folder) ? ordered[ordered.indexOf(folder) + 1] : undefined;
}

function foldersIn(path: string): string[] {
  const files = ['exercise.ts', '*/exercise.ts'].flatMap((pattern) => globSync(pattern, { cwd: path }));
  return files.map((file) => realpathSync(join(path, dirname(file))));
}

function idOf(folder: string): string {
  return basename(folder).split('-')[0];
}

/**
 * By id, by name, by a part that only one name has, or by the path of its folder.
 *
 * @param others - words that are also valid in its place.
 */
export function folderOf(word: string, folders: readonly string[], others: readonly string[] = []): string {
  const names = folders.map((folder) => basename(folder));
  const at = names.findIndex((name) => name.startsWith(`${word}-`));
  if (at >= 0) return folders[at];
  if (existsSync(join(fromCaller(word), 'exercise.ts'))) return realpathSync(fromCaller(word));
  // An id is never a part of another: 0.3 is not 10.3.
  const isPart = word.length > 2 && !/^\d+\.\d+$/.test(word);
  const having = folders.filter((_, i) => isPart && names[i].includes(word.toLowerCase()));
  if (having.length === 1) return having[0];
  if (having.length > 1)
    throw new UsageError(`'${word}' is in the names of exercises ${listed(having.map(idOf))}. Name one by its number.`);
  if (/[/\\]/.test(word)) throw new UsageError(`${word} is no exercise: there is no exercise.ts in it.`);
  throw new UsageError(unknown(`exercise, found '${word}'`, word, [...folders.map(idOf), ...others]));
}

/** The command for an exercise. It has the path of one that its id alone does not find. */
export function exerciseCommand({ exercise, folder }: FoundExercise, ...flags: string[]): string {
  const word = knownFolders().includes(folder) ? exercise.id : shellWord(toCaller(folder) || '.');
  return commandLine('exercise', [word, ...flags].join(' '));
}
