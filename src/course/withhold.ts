/** Keeps an exercise's solution from the students who get its grader. */
import { readFileSync } from 'node:fs';
import { basename, isAbsolute, join, relative, sep } from 'node:path';
import { PROJECT } from '../io/paths.mjs';
import { ContractError } from '../kernel/registry.ts';
import { type FoundExercise, WITHHELD_FILE, type Withheld } from './find.ts';
import { graderFiles } from './grader-files.ts';
import { isOfCourse, json } from './handed-out.ts';
import { TODO } from './hole-marker.ts';
import { usesOf } from './load.ts';
import { withOpenHoles } from './stub.ts';
import { rejectQuotedSolutions } from './without-mistakes.ts';

/** By path: the texts that take the solution's place. */
export function withheldSolution(found: FoundExercise): Map<string, string> {
  const { exercise, folder, solution } = found;
  const uses = usesOf(found);
  const withheld: Withheld = {
    names: uses.filter((what) => !isAbsolute(what)),
    sources: uses.filter(isAbsolute).map((path) => relative(PROJECT, path).replaceAll(sep, '/')),
  };
  return new Map([
    [solution, withOpenHoles(exercise.id, { path: solution, text: readFileSync(solution, 'utf8') })],
    [join(folder, WITHHELD_FILE), json(withheld)],
  ]);
}

/**
 * @param script - the graders, bundled with `withheldSolution`. A bundler drops the open holes unless a grader needs them.
 * @throws ContractError if a grader runs its solution or quotes it.
 */
export function rejectUseOfSolutions(exercises: readonly FoundExercise[], script: string): void {
  for (const found of exercises) {
    const { id } = found.exercise;
    const other = isOfCourse(found) ? undefined : graderFiles(found).find((path) => basename(path) === 'solution.ts');
    if (other !== undefined || script.includes(`${TODO}${id}: `))
      throw new ContractError(
        `Exercise ${id} cannot be graded without ${other ?? 'its solution.ts'}, because its grader runs it. Let the grader check the results by itself, or hand the solution out with --own-solutions.`,
      );
  }
  rejectQuotedSolutions(exercises, script);
}
