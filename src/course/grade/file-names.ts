/** What the name of a student's file says about its exercise. */
import type { FoundExercise } from '../find.ts';

interface Named extends Pick<FoundExercise, 'name'> {
  readonly exercise: { readonly id: string };
}

/** Editors and mail programs add `.txt`. */
export const SOURCE = /\.m?[jt]s(?:\.txt)?$/i;

/** What browsers and course platforms add to the name of a second copy. */
export const COPY_NUMBER = /(?: ?\(\d+\)|-\d+)$/;

/** The number of the exercise, as in `3.1` or `ex3_1`, or its name, or both. */
function patternOf({ exercise: { id }, name }: Named): RegExp {
  const loose = (text: string, gap: string): string => text.replaceAll(/[^\p{L}\p{N}]+/gu, gap);
  const number = `(?<!\\d|\\d\\.)${loose(id, '[._]')}(?!\\d|\\.\\d)`;
  const words = `(?<![a-z])${loose(name.slice(id.length + 1), '[-_ ]?')}(?![a-z])`;
  // `1.2-batch-the-barrier` is no file for `2.3-barrier`.
  const outsideOtherName = '(?<!\\d\\.\\d+-[a-z-]+)';
  return new RegExp(`${number}(?:[-_ ]?${words})?|${outsideOtherName}${words}`, 'i');
}

export function isNamedFor(found: Named, name: string): boolean {
  return patternOf(found).test(name);
}

/** Whether this is the file that the student's own `exercise` command grades. It takes precedence over all others. */
export function isWorkspaceFile({ name }: Pick<Named, 'name'>, path: string): boolean {
  return `/${path}`.endsWith(`/workspace/${name}.ts`);
}

/** The rest of a file's name: `ada` of `ada-3.1.ts`, and nothing of `3.1-reliable-link (2).ts`. */
export function withoutExercise(file: string, exercises: readonly FoundExercise[]): string {
  const stem = file.replace(SOURCE, '');
  const found = exercises.find((one) => isNamedFor(one, stem));
  if (!found) return stem;
  const rest = stem.replace(patternOf(found), '').replace(/ ?\(\d+\)$/, '');
  return rest.replaceAll(/^[-_ .]+|[-_ .]+$/g, '');
}
