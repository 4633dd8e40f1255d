/** Selects what `npm run explore` explores. */
import { resolve } from 'node:path';
import { CompileError, Library } from '../../check/explore/compile/library.ts';
import type { Planned } from '../../check/plan.ts';
import { programsFor } from '../../check/programs-for.ts';
import { acceptIfAnswer } from '../../kernel/accept-answer.ts';
import { ContractError, discover, type FoundSubject, namedFiles, OWN_CODE } from '../../kernel/registry.ts';
import { findModule } from '../../user-modules/inspect.ts';
import { type Arguments, knownName, pathList } from '../terminal/arguments.ts';
import { UsageError } from '../terminal/failure.ts';

export interface Task {
  readonly subject: FoundSubject;
  readonly planned: Planned;
  /** The program's index in its subject's plan. */
  readonly index: number;
}

export interface NotExplored {
  readonly name: string;
  readonly reason: string;
}

/** @throws UsageError if there is nothing to explore, or more than one program to replay. */
export async function exploreTasks(
  args: Arguments,
): Promise<{ readonly tasks: readonly Task[]; readonly without: readonly NotExplored[] }> {
  const also = pathList(args.text('also'));
  for (const path of also) for (const file of await namedFiles(resolve(path))) await requireAlgorithm(file);
  const { subjects } = await discover(also);
  const { tasks, without } = await plannedTasks(chosen(subjects, args.words), args);
  if (tasks.length === 0 && without.length > 0) {
    const [{ name, reason }] = without;
    throw new UsageError(`${name} cannot be model-checked: ${reason[0].toLowerCase()}${reason.slice(1)}`);
  }
  if (tasks.length === 0)
    throw new UsageError(`No program's name contains '${args.text('program')}'. Drop --program to see all names.`);
  if (args.text('replay') && tasks.length !== 1)
    throw new UsageError(
      `--replay needs one program, but ${tasks.length} match. Name the algorithm, and its program with --program.`,
    );
  return { tasks, without };
}

/** `discover` imports the file, which would run a program for real. A file in the kernel dialect has only declarations. */
async function requireAlgorithm(file: string): Promise<void> {
  await acceptIfAnswer(file);
  try {
    new Library({ driver: file });
  } catch (error) {
    if (!(error instanceof CompileError)) throw error;
    const found = await findModule(file);
    if ('isKernel' in found) return;
    const advice = `To check a program, name its file without --also. ${OWN_CODE}`;
    throw new ContractError(`${file} exports no algorithm. ${advice}\n${error.message}`);
  }
}

function chosen(subjects: readonly FoundSubject[], names: readonly string[]): readonly FoundSubject[] {
  if (names.length === 0) return subjects;
  const known = subjects.map(({ spec }) => spec.name);
  const chosen = new Set(names.map((name) => knownName('subject', name, known)));
  return [...chosen].flatMap((name) => subjects.filter(({ spec }) => spec.name === name));
}

async function plannedTasks(subjects: readonly FoundSubject[], args: Arguments) {
  const wanted = args.text('program') ?? '';
  const tasks: Task[] = [];
  const without: NotExplored[] = [];
  for (const subject of subjects) {
    const plans = await programsFor(subject);
    if (typeof plans === 'string') without.push({ name: subject.spec.name, reason: plans });
    else
      for (const [index, planned] of plans.entries())
        if ((planned.tier === 'quick' || !args.has('quick')) && planned.program.name.includes(wanted))
          tasks.push({ subject, planned, index });
  }
  // An exact name selects only that program, even if other names contain it.
  const exact = tasks.filter(({ planned }) => planned.program.name === wanted);
  return { tasks: exact.length > 0 ? exact : tasks, without };
}
