/** Grades one submission in an isolated process. */
import { once } from 'node:events';
import { basename, join } from 'node:path';
import type { Effort } from '../exercise.ts';
import type { FoundExercise } from '../find.ts';
import { type Limits, MAX_SLOWDOWN, memorySentence } from '../judge.ts';
import type { Attempt, StageGrade, Status } from './grade.ts';
import { forkIsolated, withCopy } from './isolation.ts';
import type { Submitted } from './submission.ts';

export interface ProcessOptions {
  readonly effort: Effort;
  readonly limits: Limits;
  readonly signal: AbortSignal;
}

/** What the process is told. */
export interface ProcessRequest extends Omit<ProcessOptions, 'signal'> {
  /** That of the exercise. */
  readonly folder: string;
  /** The names of those to run. */
  readonly stages: readonly string[];
  readonly path: string;
}

export type ProcessReport =
  | ({ readonly kind: 'stage' } & StageGrade)
  /** `failingMs`: the duration of the trial that failed, if a timeout can be the reason. */
  | { readonly kind: 'done'; readonly cpuSeconds: number; readonly failingMs: number; readonly hasNotLoaded: boolean }
  | { readonly kind: 'error'; readonly message: string };

export interface Run extends Attempt {
  /** It failed in a trial so long that a timeout on the clock may have ended it. */
  readonly mayHaveTimedOut?: boolean;
  readonly hasNotLoaded?: boolean;
}

/** Less than the time after which real threads count as hanging. */
const MIN_TIMEOUT_MS = 2000;
const START_SECONDS = 60;

/** An attempt in which only `tried` were tried. */
export function attemptOf(
  found: FoundExercise,
  status: Status,
  message: string,
  tried: readonly StageGrade[] = [],
): Attempt {
  const stages = found.exercise.rungs.map(
    ({ name }, at): StageGrade => tried[at] ?? { name, status: 'not tried', message: '' },
  );
  return { status, message, stages, cpuSeconds: null };
}

/** Never throws. @param submitted - `null`: the reference solution. */
export async function runSubmission(
  found: FoundExercise,
  submitted: Submitted | null,
  options: ProcessOptions,
): Promise<Run> {
  try {
    return await withCopy(submitted?.files ?? [], async (copy) => {
      const run = await inProcess(found, submitted ? join(copy, submitted.main) : found.solution, copy, options);
      const plain = (text: string): string => text.replaceAll(join(copy, '/'), '');
      const stages = run.stages.map((stage) => ({ ...stage, message: plain(stage.message) }));
      return { ...run, message: plain(run.message), stages };
    });
  } catch (error) {
    return attemptOf(found, 'error', `The grader could not start: ${(error as Error).message}`);
  }
}

async function inProcess(
  found: FoundExercise,
  path: string,
  copy: string,
  { effort, limits, signal }: ProcessOptions,
): Promise<Run> {
  const stages = found.exercise.rungs.map(({ name }) => name);
  const request: ProcessRequest = { folder: found.folder, stages, path, effort, limits };
  const isolated = forkIsolated(new URL('./grade-worker.ts', import.meta.url), request, found, copy);
  const { child } = isolated;
  const kill = (): unknown => child.kill('SIGKILL');
  signal.addEventListener('abort', kill);
  // The process ends a stage by itself, unless it hangs as a whole.
  const timeout = setTimeout(kill, (START_SECONDS + MAX_SLOWDOWN * limits.seconds) * 1000);
  const tried: StageGrade[] = [];
  let last = null as Exclude<ProcessReport, { kind: 'stage' }> | null;
  child.on('message', (report: ProcessReport) => {
    timeout.refresh();
    if (report.kind === 'stage') {
      const { name, status, message, trace } = report;
      tried.push({ name, status, message, ...(trace && { trace }) });
    } else {
      last = report;
      kill();
    }
  });
  try {
    const [, killedBy] = await once(child, 'close');
    if (last?.kind === 'done')
      return {
        ...decided(found, tried),
        cpuSeconds: last.cpuSeconds,
        mayHaveTimedOut: last.failingMs >= MIN_TIMEOUT_MS,
        hasNotLoaded: last.hasNotLoaded,
      };
    // A terminal sends Ctrl-C to this process and to that one.
    if (signal.aborted || killedBy === 'SIGINT') return attemptOf(found, 'interrupted', '');
    const stage = found.exercise.rungs[tried.length];
    if (last === null && stage && isolated.ranOutOfMemory()) {
      const message = `${basename(path)}: ${memorySentence(limits.memoryMb)}`;
      return decided(found, [...tried, { name: stage.name, status: 'failed', message }]);
    }
    return attemptOf(found, 'error', `The grader failed: ${last?.message ?? isolated.endText()}`, tried);
  } finally {
    clearTimeout(timeout);
    signal.removeEventListener('abort', kill);
  }
}

function decided(found: FoundExercise, tried: readonly StageGrade[]): Attempt {
  const worst =
    tried.find(({ status }) => status === 'inconclusive') ?? tried.find(({ status }) => status === 'failed');
  if (worst) return attemptOf(found, worst.status as Status, `${worst.name}: ${worst.message}`, tried);
  const isUnfinished = tried.some(({ status }) => status === 'not started');
  return attemptOf(found, isUnfinished ? 'unfinished' : 'passed', '', tried);
}
