/** What the words of `exercise page` and `exercise grade` name: exercises, `lab:NAME` and `lesson:NUMBER`. */
import { exerciseIn, type FoundExercise } from '../../course/find.ts';
import { findLessons, type Lesson } from '../../course/lessons.ts';
import { labsWithQuestions } from '../../course/predict/find.ts';
import { listed } from '../../io/counted.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { UsageError } from '../terminal/failure.ts';
import { assignedExercises } from './assignment.ts';
import { knownFolders } from './choose.ts';

export interface PageContents {
  readonly exercises: readonly FoundExercise[];
  readonly labs: readonly string[];
  readonly lessons: readonly Lesson[];
}

/** Without a word, it is the whole course. */
export async function pageContents(words: readonly string[], args: Arguments): Promise<PageContents> {
  const [folders, labs, lessons] = [knownFolders(args), labsWithQuestions(), findLessons()];
  if (words.length === 0) return { exercises: await Promise.all(folders.map(exerciseIn)), labs, lessons };

  const full = words.map((word) => (labs.includes(word) ? `lab:${word}` : word));
  const named = (kind: string, known: readonly string[]): string[] => {
    const names = full.filter((word) => word.startsWith(`${kind}:`)).map((word) => word.slice(kind.length + 1));
    const unknown = names.find((name) => !known.includes(name));
    if (unknown !== undefined) throw new UsageError(`There is no ${kind} '${unknown}'. There are ${listed(known)}.`);
    return names;
  };
  const numbers = named(
    'lesson',
    lessons.map(({ number }) => number),
  );
  const others = full.filter((word) => !/^(?:lab|lesson):/.test(word));
  return {
    labs: named('lab', labs),
    lessons: lessons.filter(({ number }) => numbers.includes(number)),
    exercises: await assignedExercises(others, args),
  };
}
