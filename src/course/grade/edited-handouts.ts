/** Recognizes a handout into which a student has typed, by comparing it with the one that was handed out. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { PROJECT } from '../../io/paths.mjs';
import { readText, UnreadableFile } from '../../io/user-file.ts';
import type { FoundExercise } from '../find.ts';
import { isFile } from '../grader-files.ts';
import { isOfCourse } from '../handed-out.ts';
import { studentHandout, templateReadme } from '../starter.ts';
import { studentText } from './student-text.ts';

/** Matches the paths of handouts in a template repository or a checkout, and of the template's README. */
export const HANDOUT: RegExp = /(?:^|[\\/])(?:README|handouts[\\/]\d[^\\/]*)\.md$/;

const IN_CHECKOUT = /(?:^|\/)(labs\/.+\/README\.md)$/;
const IN_TEMPLATE = /(?:^|\/)(?:handouts\/([^/]+)\.md|exercises\/([^/]+)\/README\.md)$/;
const IN_EXERCISE = /(?:^|\/)exercises\/([^/]+)\/(.+)$/;
/** In the template's README, these depend on the assignment and on the release. */
const VARIABLE_PARTS =
  /^\| \[.*\) \| \[workspace\/.*\) \|\s*$|(?<=npm run exercise -- )\S+|You need .*?Node\.js.*?\.(?=\s)/gm;

/** A handout of an unknown exercise is not being marked, and counts as unchanged. @param path - with `/`. */
export function isEditedHandout(
  path: string,
  content: Buffer | UnreadableFile,
  exercises: readonly FoundExercise[],
): boolean {
  const text = studentText(content);
  if (text instanceof UnreadableFile) return true;
  const [, inCheckout] = IN_CHECKOUT.exec(path) ?? [];
  if (inCheckout) return !existsSync(join(PROJECT, inCheckout)) || differ(text, readText(join(PROJECT, inCheckout)));
  const [, ofCourse, ofTeacher] = IN_TEMPLATE.exec(path) ?? [];
  const name = ofCourse ?? ofTeacher;
  if (name === undefined)
    return differ(text.replaceAll(VARIABLE_PARTS, ''), templateReadme(exercises).replaceAll(VARIABLE_PARTS, ''));
  const found = exercises.find((exercise) => exercise.name === name);
  return found !== undefined && differ(text, studentHandout(found));
}

/** Returns where the teacher keeps this file of an own exercise, such as a figure or a worksheet. @param path - with `/`. */
export function teachersPath(path: string, exercises: readonly FoundExercise[]): string | undefined {
  const [, name, below] = IN_EXERCISE.exec(path) ?? [];
  const found = exercises.find((exercise) => exercise.name === name && !isOfCourse(exercise));
  return found && !below.split('/').includes('..') ? join(found.folder, below) : undefined;
}

/** A file that the teacher does not have counts as edited. */
export function isEditedCopy(content: Buffer | UnreadableFile, original: string): boolean {
  if (content instanceof UnreadableFile || !isFile(original)) return true;
  return differ(content.toString('latin1'), readFileSync(original, 'latin1'));
}

/** Editors and git change white space, and a template has other addresses in its links. */
function differ(first: string, second: string): boolean {
  const [a, b] = [first, second].map((text) => text.replaceAll(/(?<=\]\()[^)\s]*|\s/g, ''));
  return a !== b;
}
