/** `npm run exercise -- grade DIR`: grades the submissions of a class. */

import { existsSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import { join } from 'node:path';
import { exerciseIn, type FoundExercise } from '../../course/find.ts';
import { answerDocuments } from '../../course/grade/answer-documents.ts';
import { classFiles, type Student } from '../../course/grade/class-files.ts';
import { findCopies } from '../../course/grade/copies.ts';
import { SOURCE } from '../../course/grade/file-names.ts';
import type { Grade } from '../../course/grade/grade.ts';
import { gradeClass, type Task } from '../../course/grade/grade-class.ts';
import { writeGrades } from '../../course/grade/grade-files.ts';
import { personalName, unreadableFiles } from '../../course/grade/student-answers.ts';
import { hasFileFor, submissionOf } from '../../course/grade/submission.ts';
import { MAX_MEMORY_MB, MAX_SECONDS } from '../../course/judge.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { printable } from '../../io/text-width.ts';
import { type Arguments, type Flags, wholeNumber } from '../terminal/arguments.ts';
import { fromCaller, REPORTS, toCaller } from '../terminal/caller-folder.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { EXERCISES_FLAG, knownFolders, withFolders } from './choose.ts';
import { effortOf } from './effort.ts';
import { printCopies, printGrades, printIgnored } from './grade-print.ts';
import { gatherWritten, namedHandouts, submittedHandouts } from './grade-written.ts';
import { pageContents } from './page-contents.ts';
import { POINTS_FLAG, pointsOf } from './points.ts';

export const PER_PART_FLAG = {
  type: 'boolean',
  what: 'after a failure, also grade the independent parts of an exercise, such as the other locks of 5.4',
} as const;

const FLAGS = {
  out: {
    type: 'string',
    what: 'folder for the grades; marks in its marking.csv are kept (default: a new one in reports/grades/)',
  },
  single: { type: 'boolean', what: "DIR is one student's submission" },
  gradescope: { type: 'boolean', what: 'as --single, and write results.json even if there is no score' },
  exercises: EXERCISES_FLAG,
  'per-part': PER_PART_FLAG,
  points: POINTS_FLAG,
  jobs: { type: 'string', what: 'submissions to grade at a time (default: one per CPU, if the memory suffices)' },
  timeout: {
    type: 'string',
    what: `seconds of CPU time for each stage (default ${MAX_SECONDS.default}; ${MAX_SECONDS.quick} with --quick, ${MAX_SECONDS.thorough} with --thorough)`,
  },
  memory: { type: 'string', what: `MB of memory for each submission (default ${MAX_MEMORY_MB})` },
  quick: { type: 'boolean', what: 'try fewer seeds, which may miss a bug' },
  thorough: { type: 'boolean', what: 'try more seeds' },
} as const satisfies Flags;

export const grade = {
  summary: 'grade the submissions of a class',
  usage: 'grade DIR [EXERCISE|lab:NAME…] [flags]',
  flags: FLAGS,
  examples: [
    'grade submissions.zip 3.1 lab:locks',
    'grade /autograder/submission 3.1 --gradescope --out /autograder/results',
  ],
  notes: [
    'DIR is a folder or an archive (.zip, .tar.gz, .tgz, .tar) with a folder, archive or source file for each student. The marking sheet has the written answers for the named exercises and labs. Without a name, everything that was submitted counts. See docs/reference/grading.md for scores and flags on similar submissions.',
    "Each submission runs in its own process, under Node's permission model. This is no sandbox against hostile code.",
    'Exit codes: 0 all have a score, 2 invalid command line, 4 with --single or --gradescope: an exercise did not pass, 5 some have no score, 130 interrupted.',
  ],
  run,
};

async function run(args: Arguments): Promise<number> {
  const [typed, ...words] = args.words;
  const example = commandLine('exercise', 'grade submissions.zip 3.1');
  if (typed === undefined) throw new UsageError(`Name the folder or archive with the submissions, as in ${example}.`);
  const root = fromCaller(typed);
  if (!existsSync(root)) throw new UsageError(`${typed} does not exist. Name the submissions first, as in ${example}.`);
  const effort = effortOf(args);
  const perPart = args.has('per-part');
  const number = (flag: string, least: number, most: number, usual: number): number =>
    wholeNumber(flag, args.text(flag) ?? String(usual), least, most);
  const memoryMb = number('memory', 64, 2 ** 20, MAX_MEMORY_MB);
  const limits = { seconds: number('timeout', 1, 86_400, MAX_SECONDS[effort]), memoryMb };
  const fitting = Math.floor(Math.min(totalmem(), process.constrainedMemory() || Infinity) / 2 ** 20 / memoryMb);
  const jobs = number('jobs', 1, 4096, Math.max(1, Math.min(availableParallelism(), fitting)));

  const known = knownFolders(args);
  const assigned = words.length > 0 ? await pageContents(words, args) : null;
  if (assigned?.exercises.length === 0 && assigned.labs.length === 0)
    throw new UsageError(`A lesson has nothing to grade. Name an exercise or a lab, as in ${example}.`);
  const named = assigned?.exercises.map(({ folder }) => folder) ?? [];
  const points = pointsOf(args, withFolders(known, named), named);
  const all = await Promise.all(withFolders(known, [...named, ...points.keys()]).map(exerciseIn));
  const layout = args.has('gradescope') ? 'gradescope' : args.has('single') ? 'single' : 'class';
  const isSingle = layout !== 'class';
  const { students, ignored, warning } = await classFiles(root, all, isSingle);
  if (students.length === 0)
    throw new UsageError(`There is no submission in ${typed}. Each student needs a folder, an archive or a .ts file.`);
  // An exercise with points counts in the total even if no student has submitted it.
  const graded = [...points.keys(), ...(assigned ? named : submitted(students, all).map(({ folder }) => folder))];
  const exercises = all.filter(({ folder }) => graded.includes(folder));
  const handouts = await (assigned
    ? namedHandouts(exercises, assigned.labs)
    : submittedHandouts(students, exercises, all));
  const files = students.flatMap((student) => student.files);
  // Code under an unknown name must not be taken for homework that is only a lab.
  const needsExercise =
    layout === 'gradescope' || (!assigned && files.some(({ path, content }) => content && SOURCE.test(path)));
  if (handouts.length === 0 || (exercises.length === 0 && needsExercise)) throw nothingNamed(typed, students, all);
  const tasks = students.flatMap((student) =>
    exercises.map(
      (found): Task => ({
        student: student.name,
        found,
        submitted: submissionOf(student, found, all, exercises.length === 1),
        points: points.get(found.folder),
      }),
    ),
  );

  const gradedAt = new Date().toISOString();
  const given = args.text('out');
  const out = writableFolder(given ? fromCaller(given) : join(REPORTS, 'grades', gradedAt.replaceAll(':', '-')));
  const stop = new AbortController();
  const output = new Output(false, stop);
  if (warning) paragraph(output, printable(warning), 'yellow');
  if (exercises.length === 0) {
    gatherWritten(output, out, students, handouts);
    printIgnored(output, ignored);
    await output.flush();
    return students.flatMap(unreadableFiles).length > 0 ? EXIT.inconclusive : EXIT.done;
  }
  output.handleInterrupts('finished grades');
  const onProgress = (done: number, what: string): void =>
    output.progress.step(done, tasks.length, `grading ${printable(what)}`, 'done');
  const grades = await gradeClass(tasks, { effort, limits, jobs, perPart, signal: stop.signal, onProgress });
  output.progress.end();

  const check = findCopies(tasks);
  const names = students.map((student) => ({ student: student.name, name: personalName(student) }));
  printGrades(output, grades, names);
  printIgnored(output, ignored);
  printCopies(output, check, !isSingle);
  writeGrades(out, { gradedAt, effort, limits, perPart, grades, ignored, copies: check.copies, names }, layout);
  output.line();
  output.line(`Grades of ${counted(students.length, 'student')}: ${toCaller(join(out, 'grades.csv'))}`);
  const hasWritten = files.some(({ written }) => written !== undefined) || students.flatMap(answerDocuments).length > 0;
  if (assigned?.labs.length || hasWritten) gatherWritten(output, out, students, handouts);
  await output.flush();
  return exitCodeOf(grades, isSingle);
}

/** The exercises for which somebody has a file. */
function submitted(students: readonly Student[], all: readonly FoundExercise[]): FoundExercise[] {
  return all.filter((found) => students.some((student) => hasFileFor(student, found, all)));
}

function nothingNamed(typed: string, students: readonly Student[], all: readonly FoundExercise[]): UsageError {
  const first = submissionOf(students[0], all[0], all, false);
  if ('status' in first && first.status === 'unreadable') return new UsageError(first.message);
  return new UsageError(
    `No file in ${typed} has the name of an exercise. Name the exercise after it, such as 3.1, or a lab, such as lab:locks.`,
  );
}

function exitCodeOf(grades: readonly Grade[], isSingle: boolean): number {
  if (grades.some(({ status }) => status === 'interrupted')) return EXIT.interrupted;
  if (grades.some(({ score }) => score === null)) return EXIT.inconclusive;
  return isSingle && grades.some(({ status }) => status !== 'passed') ? EXIT.incorrect : EXIT.done;
}
