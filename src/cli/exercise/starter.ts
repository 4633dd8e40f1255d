/** `npm run exercise -- starter DIR EXERCISE…`: writes a template repository for an assignment. */

import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { isOfCourse } from '../../course/handed-out.ts';
import { starterFiles } from '../../course/starter.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted, listed } from '../../io/counted.ts';
import { shellWord } from '../../io/shell-word.ts';
import { writeWhole } from '../../io/write.ts';
import type { Arguments } from '../terminal/arguments.ts';
import { fromCaller, toCaller } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import {
  ASSIGNMENT_FLAGS,
  assignedExercises,
  OWN_SOLUTIONS_FLAG,
  PUBLIC_SOLUTIONS,
  withPackage,
} from './assignment.ts';

export const starter = {
  summary: 'write a template repository for an assignment',
  usage: 'starter DIR EXERCISE… [flags]',
  flags: { ...ASSIGNMENT_FLAGS, 'own-solutions': OWN_SOLUTIONS_FLAG },
  examples: ['starter ../homework-3 3.1 4.3'],
  notes: [
    'The repository has the stubs, the handouts without their answers, and a workflow that grades each push. In it, --solution is off.',
    'Of your own exercises, it has only the files that the grader names or the handout links to, and no solution.',
    PUBLIC_SOLUTIONS,
  ],
  run,
};

async function run(args: Arguments): Promise<number> {
  const [typed, ...words] = args.words;
  if (words.length === 0)
    throw new UsageError(`Name a new folder and the exercises, as in ${commandLine('exercise', starter.examples[0])}.`);
  const exercises = await assignedExercises(words, args);
  const folder = fromCaller(typed);
  if (existsSync(folder) && (!statSync(folder).isDirectory() || readdirSync(folder).some((name) => name !== '.git')))
    throw new UsageError(`${typed} exists and is not an empty folder. Name a new one.`);

  // The other subcommands start faster without the bundler.
  const { studentExercise } = await import('../../course/student-exercise.ts');
  const own = exercises.filter((found) => !isOfCourse(found));
  const handedOut = await Promise.all(own.map((found) => studentExercise(found, args.has('own-solutions'))));
  const files = withPackage(args, (dependency) => starterFiles(exercises, dependency));
  for (const [path, content] of handedOut.flatMap((exercise) => [...exercise.files])) files.set(path, content);
  for (const [path, content] of files) writeWhole(join(folder, path), content);
  const git = (...words: string[]): boolean => spawnSync('git', words, { cwd: folder }).status === 0;
  const isTracked = git('init', '--initial-branch=main') && git('add', '--force', '--', ...files.keys());

  const output = new Output(false, new AbortController());
  paragraph(output, `Wrote a starter repository with ${counted(exercises.length, 'exercise')}. Commit it:`);
  output.line();
  // In cmd.exe, cd does not change the drive.
  output.line(`  ${process.platform === 'win32' ? 'pushd' : 'cd'} ${shellWord(toCaller(folder) || '.')}`);
  if (!isTracked) for (const command of ['git init', 'git add --all']) output.line(`  ${command}`);
  output.line('  git commit -m "Add the assignment"');
  output.line();
  paragraph(
    output,
    'Then push it to GitHub, and check "Template repository" in its settings. Each student creates a private repository from it with "Use this template".',
  );
  output.line();
  for (const [at, { exercise }] of own.entries()) {
    const leftOut = [...(args.has('own-solutions') ? [] : ['the solution']), ...handedOut[at].leftOut];
    if (leftOut.length > 0) paragraph(output, `Of ${exercise.id}, the repository leaves out ${listed(leftOut)}.`);
    if (handedOut[at].leftOut.length > 0) paragraph(output, 'To hand out a file, add it to `files` in exercise.ts.');
  }
  if (exercises.some(isOfCourse)) paragraph(output, PUBLIC_SOLUTIONS);
  await output.flush();
  return EXIT.done;
}
