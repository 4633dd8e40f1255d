/** Grades many submissions, a few at a time, and makes sure that each failure is the student's. */
import type { FoundExercise } from '../find.ts';
import { type Attempt, type Grade, scoreOf } from './grade.ts';
import { runStages } from './grade-parts.ts';
import { attemptOf, type ProcessOptions, type Run } from './grade-process.ts';
import type { NotSubmitted, Submitted } from './submission.ts';

export interface Task {
  readonly student: string;
  readonly found: FoundExercise;
  readonly submitted: Submitted | NotSubmitted;
  /** What the exercise is worth. Default: a point for each stage. */
  readonly points?: number | undefined;
}

export interface ClassOptions extends ProcessOptions {
  /** Processes at a time. */
  readonly jobs: number;
  /** Grades the exercise's other parts after a failure. */
  readonly perPart: boolean;
  onProgress(done: number, what: string): void;
}

const PROBE_MS = 300;
/** A busy thread that gets less of a CPU shares it with other programs. */
const MIN_CPU_SHARE = 0.5;

/** @returns a grade for each task, in their order, also after an interrupt. */
export async function gradeClass(tasks: readonly Task[], options: ClassOptions): Promise<Grade[]> {
  const { jobs, signal, onProgress } = options;
  const interrupted = (found: FoundExercise): Attempt => attemptOf(found, 'interrupted', '');
  const run = async (found: FoundExercise, submitted: Submitted | NotSubmitted | null): Promise<Run> => {
    if (submitted && 'status' in submitted) return attemptOf(found, submitted.status, submitted.message);
    return signal.aborted ? interrupted(found) : runStages(found, submitted, options);
  };

  /** A failure counts only if the reference solution passes that stage, on this machine and with these limits. A template repository may lack it. */
  const references = new Map<FoundExercise, Promise<Run>>();
  const confirmed = async (found: FoundExercise, attempt: Run): Promise<Run> => {
    if (attempt.status !== 'failed' || found.withheld) return attempt;
    if (!references.has(found)) references.set(found, run(found, null));
    const reference = (await references.get(found)) as Run;
    if (attempt.stages.every(({ status }, at) => status !== 'failed' || reference.stages[at].status === 'passed'))
      return attempt;
    if (reference.status === 'interrupted') return interrupted(found);
    const message = `The reference solution does not pass either, on this machine and with these limits. ${reference.message}`;
    return { ...attempt, status: 'error', message };
  };

  const attempts: Run[] = [];
  const queue = tasks.entries();
  let done = 0;
  const work = async (): Promise<void> => {
    for (const [at, { student, found, submitted }] of queue) {
      if (!signal.aborted) onProgress(done, `${student} ${found.exercise.id}`);
      attempts[at] = await confirmed(found, await run(found, submitted));
      done++;
    }
  };
  await Promise.all(Array.from({ length: jobs }, work));

  // The other processes may have been the reason, so these run again, one at a time.
  for (const [found, reference] of references) if ((await reference).status !== 'passed') references.delete(found);
  for (const [at, { student, found, submitted }] of tasks.entries()) {
    const { status, mayHaveTimedOut } = attempts[at];
    if (status !== 'error' && status !== 'inconclusive' && !mayHaveTimedOut) continue;
    if (!signal.aborted) onProgress(done, `${student} ${found.exercise.id} again`);
    const again = await run(found, submitted);
    const message = `The machine is overloaded, which may have caused this failure: ${again.message}`;
    attempts[at] =
      again.mayHaveTimedOut && isOverloaded()
        ? { ...again, status: 'inconclusive', message }
        : await confirmed(found, again);
  }

  return tasks.map(({ student, found, submitted, points }, at) => {
    const { status, message, stages, cpuSeconds } = attempts[at];
    const scores = { score: scoreOf(attempts[at], points), maxScore: points ?? stages.length };
    const file = 'origin' in submitted ? submitted.origin : null;
    return { student, exercise: found.exercise.id, status, ...scores, message, file, cpuSeconds, stages };
  });
}

function isOverloaded(): boolean {
  const [before, start] = [process.cpuUsage(), performance.now()];
  while (performance.now() - start < PROBE_MS);
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000 < MIN_CPU_SHARE * (performance.now() - start);
}
