/** `npm run play`: writes a page on which people schedule the threads of a subject, step by step. */

import { basename, dirname, join } from 'node:path';
import { CompileError } from '../../check/explore/compile/compile.ts';
import { readSchedule, ScheduleError } from '../../check/explore/schedule.ts';
import type { Planned } from '../../check/plan.ts';
import { firstBroken } from '../../check/play/write/first-broken.ts';
import { type PlanToPlay, playData, type Start } from '../../check/play/write/play-data.ts';
import { playPage } from '../../check/play/write/play-page.ts';
import { programsFor } from '../../check/programs-for.ts';
import { counterexamplePage } from '../../course/counterexample/page.ts';
import { exerciseFolders, exerciseIn, type FoundExercise } from '../../course/find.ts';
import { judgeIsolated } from '../../course/grade/file-process.ts';
import { judge } from '../../course/judge.ts';
import { plannedOf } from '../../course/puzzle.ts';
import { puzzlePage } from '../../course/puzzle-page.ts';
import { Workspace } from '../../course/workspace.ts';
import { commandLine } from '../../io/command-line.ts';
import { writePage } from '../../io/write-page.ts';
import { discover, type FoundSubject, PROJECT } from '../../kernel/registry.ts';
import { nearestName } from '../../machine/nearest-name.ts';
import { learnerFile } from '../exercise/learner-file.ts';
import { showsSolutions } from '../exercise/starter-repository.ts';
import { type Arguments, type Flags, knownName, pathList } from '../terminal/arguments.ts';
import { fromCaller, REPORTS, toCaller, WORK_FOLDER } from '../terminal/caller-folder.ts';
import type { Command } from '../terminal/command.ts';
import { EXIT, UsageError } from '../terminal/failure.ts';
import { openFile } from '../terminal/open-file.ts';
import { writableFolder } from '../terminal/writable-folder.ts';
import { seededBugs, withSeeded } from './seeded-subjects.ts';

const FLAGS = {
  program: { type: 'string', what: 'begin with the program whose name is this or contains it' },
  replay: {
    type: 'string',
    what: `begin at the end of this schedule, which ${commandLine('explore')} prints with a failure`,
  },
  also: { type: 'list', what: 'add your own algorithms from a file or folder' },
  file: { type: 'string', what: 'for an exercise: play the counterexample to this file, not to the one in workspace/' },
  out: { type: 'string', what: 'file for the page (default: reports/play/SUBJECT.html)' },
  open: { type: 'boolean', what: 'open the page when it is written' },
} as const satisfies Flags;

export default {
  usage: 'SUBJECT [flags]',
  flags: FLAGS,
  examples: ['mcs --open', '6.1', '1.1 --open'],
  notes: [
    'You choose which thread takes the next step: see why an algorithm is correct, or find the order that breaks a seeded bug.',
    'SUBJECT is an algorithm, such as mcs or chase-lev, or a seeded bug of src/check/seeded-bugs, such as ' +
      'tas-locks-in-two-steps, or an exercise on schedules: 2.4 or 6.1.',
    'For an exercise on shared memory, such as 1.1, it grades your file and opens at the end of the counterexample.',
  ],
  run,
} satisfies Command;

async function run(args: Arguments): Promise<number> {
  const [typed, ...more] = args.words;
  if (!typed || more.length > 0)
    throw new UsageError(`Name exactly one algorithm, as in ${commandLine('play', 'mcs')}.`);
  const exercise = exerciseFolders().find((folder) => basename(folder).startsWith(`${typed}-`));
  if (exercise) return playExercise(await exerciseIn(exercise), args);
  if (args.text('file') !== undefined) throw new UsageError('--file is for an exercise. Add an algorithm with --also.');
  const { subjects } = await discover(pathList(args.text('also')));
  const bugs = await seededBugs();
  const names = [...subjects.map(({ spec }) => spec.name), ...bugs.map(({ name }) => name)];
  const name = knownName('subject', typed, nearestName(typed, names) ? names : subjects.map(({ spec }) => spec.name));
  const path = pathFor(name, args);
  const subject = subjects.find(({ spec }) => spec.name === name);
  const bug = bugs.find((one) => one.name === name);
  if (subject) writePage(path, await pageOf(subject, args));
  else if (bug) writePage(path, await withSeeded(bug, subjects, (seeded) => pageOf(seeded, args, true)));
  return written(path, args);
}

/** An exercise whose programs are scheduled by the learner, or the counterexample to the learner's file. */
async function playExercise(found: FoundExercise, args: Arguments): Promise<number> {
  const { exercise, name } = found;
  const { id, puzzles } = exercise;
  if (!puzzles && exercise.writes === 'subject') return playCounterexample(found, args);
  if (!puzzles) throw new UsageError(`Exercise ${id} has no programs to schedule. Try ${commandLine('play', '6.1')}.`);
  const path = pathFor(name, args);
  writePage(
    path,
    await pageFor(puzzles.map(plannedOf), args, (shown, start) =>
      puzzlePage(id, puzzles, shown, showsSolutions(), start),
    ),
  );
  return written(path, args);
}

async function playCounterexample(found: FoundExercise, args: Arguments): Promise<number> {
  const unused = ['program', 'replay', 'also'].find((flag) => args.text(flag) !== undefined);
  if (unused)
    throw new UsageError(`The grader chooses the program and schedule of a counterexample. Drop --${unused}.`);
  const file = learnerFile(found, new Workspace(join(WORK_FOLDER, 'workspace')), args.text('file'));
  const path = pathFor(found.name, args);
  // A file that is named may be a student's.
  const judgeFile = args.text('file') === undefined ? judge : judgeIsolated;
  const { results, playable } = await judgeFile(found, file, { effort: 'default' }, () => {});
  const { rung, outcome } = results[results.length - 1];
  if (outcome.verdict === 'pass')
    throw new UsageError(`${toCaller(file)} passes, so there is no counterexample to play.`);
  if (!playable)
    throw new UsageError(
      `${toCaller(file)} stops at the stage '${rung}', with no interleaving to play: ${outcome.sentence}`,
    );
  writePage(path, await counterexamplePage(playable));
  return written(path, args);
}

function pathFor(name: string, args: Arguments): string {
  const out = args.text('out');
  const path = out ? fromCaller(out) : join(REPORTS, 'play', `${name}.html`);
  writableFolder(dirname(path));
  return path;
}

function written(path: string, args: Arguments): number {
  process.stdout.write(`${toCaller(path)}\n`);
  if (args.has('open')) openFile(path);
  return EXIT.done;
}

async function pageOf(subject: FoundSubject, args: Arguments, isSeeded = false): Promise<string> {
  const plans = await programsFor(subject).catch((error: Error) => {
    if (error.name === 'ContractError') throw error;
    throw new UsageError(`The init function of ${subject.spec.name} failed: ${error.message}.`);
  });
  if (typeof plans === 'string') throw new UsageError(`${subject.spec.name} has no programs to play. ${plans}`);
  // A seeded bug, or a learner's file.
  const mayBeBroken = !subject.path.startsWith(join(PROJECT, 'src'));
  const choose = (all: readonly PlanToPlay[]): PlanToPlay | undefined => {
    const broken = mayBeBroken ? firstBroken(all) : undefined;
    if (isSeeded && !broken)
      throw new UsageError(
        `The seeded bug ${subject.spec.name} does not show in a program that is small enough to schedule by hand. Try ${commandLine('play', 'tas-locks-in-two-steps')}.`,
      );
    return broken;
  };
  return pageFor(
    plans,
    args,
    (shown, start) => playPage(subject, playData(subject, shown, start, !mayBeBroken)),
    choose,
  );
}

/** @param choose - returns the program to open without --program, if that is not the first. */
async function pageFor(
  plans: readonly Planned[],
  args: Arguments,
  write: (shown: readonly PlanToPlay[], start: Start) => Promise<string>,
  choose?: (all: readonly PlanToPlay[]) => PlanToPlay | undefined,
): Promise<string> {
  const wanted = args.text('program');
  // Where a thread must sleep forever, it would look broken.
  const all = plans
    .map((planned, index): PlanToPlay => ({ planned, index }))
    .filter(({ planned }) => !planned.expects.includes('deadlock'));
  const schedule = args.text('replay') ?? '';
  try {
    if (schedule) readSchedule(schedule);
    const chosen = wanted === undefined ? choose?.(all) : undefined;
    const first = chosen ?? programNamed(all, wanted ?? '');
    const quick = all.filter(({ planned }) => planned.tier === 'quick');
    // With all other programs, the page would be too large.
    const shown =
      first.planned.tier === 'quick' ? quick.map((plan) => (plan.index === first.index ? first : plan)) : [first];
    return await write(shown, { program: first.planned.program.name, schedule });
  } catch (error) {
    // These say what is wrong with what the user typed or wrote.
    if (error instanceof CompileError || error instanceof ScheduleError) throw new UsageError(error.message);
    throw error;
  }
}

function programNamed(plans: readonly PlanToPlay[], wanted: string): PlanToPlay {
  const nameOf = ({ planned }: PlanToPlay): string => planned.program.name.toLowerCase();
  const name = wanted.toLowerCase();
  const found = plans.find((one) => nameOf(one) === name) ?? plans.find((one) => nameOf(one).includes(name));
  if (found) return found;
  throw new UsageError(`No program's name contains '${wanted}'. Drop --program, and choose one on the page.`);
}
