/** Recognizes a learner's answer to an exercise, or a copy of one, among the files that a user names. */
import { readFileSync } from 'node:fs';

/** The text is searched, because the model checker must check a file's dialect before it imports the descriptor. */
const EXERCISE_FAMILY = /^\s*family: ['"]exercise['"]/m;

/** If the file is an answer, lets this thread take the everyday code that its grader takes. */
export async function acceptIfAnswer(path: string): Promise<void> {
  if (!EXERCISE_FAMILY.test(readFileSync(path, 'utf8'))) return;
  // Other files do not need the parser.
  const { acceptEverydayCode } = await import('./dialect/everyday.ts');
  acceptEverydayCode(path);
}
