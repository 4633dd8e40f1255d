/** The files of a learner's answer at one moment. An editor may save others while the answer is graded or measured. */
import { existsSync, readFileSync } from 'node:fs';
import { decodeText, readUserFile, UnreadableFile } from '../../io/user-file.ts';
import { type KernelSource, KernelSyntaxError, parseKernel } from '../../kernel/dialect/source.ts';
import type { FoundExercise } from '../find.ts';
import { ownImports } from '../own-modules.ts';

/** The main file comes first, followed by the learner's modules that it imports. */
export type Answer = readonly AnswerFile[];

interface AnswerFile {
  readonly bytes: Buffer;
  readonly source: KernelSource;
}

/** Returns `null` if a file cannot be read or parsed, which the grader explains. */
export function readAnswer({ folder }: FoundExercise, path: string): Answer | null {
  const files: AnswerFile[] = [];
  const paths = new Set([path]);
  try {
    for (const file of paths) {
      const bytes = readUserFile(file);
      const source = parseKernel(file, decodeText(bytes));
      files.push({ bytes, source });
      for (const imported of ownImports(source, folder)) paths.add(imported.path);
    }
  } catch (error) {
    if (error instanceof UnreadableFile || error instanceof KernelSyntaxError) return null;
    throw error;
  }
  return files;
}

export function isUnchanged(answer: Answer): boolean {
  return answer.every(({ bytes, source: { path } }) => existsSync(path) && bytes.equals(readFileSync(path)));
}
