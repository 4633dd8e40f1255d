/** Judges a learner's file in a thread with limits: it may loop forever, or take all memory. */
import { Worker } from 'node:worker_threads';
import { isDebugged } from '../io/debugged.ts';
import { moduleUrl } from '../io/paths.mjs';
import { permissionFlags } from '../io/permissions.ts';
import { busyLine } from './busy-line.ts';
import { type Climb, type RungResult, untried } from './climb.ts';
import type { Effort } from './exercise.ts';
import { FaultyFile } from './fault-in.ts';
import type { FoundExercise } from './find.ts';
import { addReport, type Judgement, type JudgeReport } from './judgement.ts';

export interface JudgeOptions extends Omit<Climb, 'onTrial'> {
  /** Ends it early. */
  readonly signal?: AbortSignal | undefined;
  /** For a score, in a process that does nothing else: these limits apply, and nothing is compared with the solution. */
  readonly grading?: Limits;
  /** After a pass, it skips the solution's costs, the chart and the tables. */
  readonly isVerdictOnly?: boolean | undefined;
}

export interface Limits {
  /** CPU time for each rung. */
  readonly seconds: number;
  /** For the whole process. */
  readonly memoryMb: number;
}

/** What the thread is told. */
export interface JudgeRequest extends Omit<Climb, 'onTrial'>, Pick<JudgeOptions, 'isVerdictOnly'> {
  /** That of the exercise. */
  readonly folder: string;
  /** The names of those to run. */
  readonly stages: readonly string[];
  readonly path: string;
  readonly isGrading: boolean;
}

/** CPU time for each rung. */
export const MAX_SECONDS: Readonly<Record<Effort, number>> = { quick: 10, default: 60, thorough: 900 };
export const MAX_MEMORY_MB = 2048;
/** A rung may take this many times its CPU time on the clock. */
export const MAX_SLOWDOWN = 10;
/** With a smaller share of a CPU, the threads are asleep. */
const IDLE_SHARE = 0.02;
const POLL_MS = 100;

/** @throws an error that is ours. */
export async function judge(
  { exercise, folder }: FoundExercise,
  path: string,
  { signal, effort, seed, grading, isVerdictOnly }: JudgeOptions,
  onRung: (result: RungResult) => void,
): Promise<Judgement> {
  const judgement: Judgement = { results: [], references: [] };
  const { seconds, memoryMb } = grading ?? { seconds: MAX_SECONDS[effort], memoryMb: MAX_MEMORY_MB };
  const stages = exercise.rungs.map(({ name }) => name);
  const request: JudgeRequest = { folder, stages, path, effort, seed, isVerdictOnly, isGrading: grading !== undefined };
  // A thread at a breakpoint uses no CPU time, so only the limit on the clock is lifted.
  const mayPause = isDebugged();
  const worker = new Worker(moduleUrl(new URL('./judge-worker.ts', import.meta.url)), {
    workerData: request,
    execArgv: ['--no-warnings', ...permissionFlags()],
    resourceLimits: { maxOldGenerationSizeMb: memoryMb },
  });
  const stop = (): unknown => worker.terminate();
  signal?.addEventListener('abort', stop);

  let latest = untried(exercise, effort);
  let isDecided = false;
  const add = (result: RungResult, isLast: boolean): void => {
    if (isDecided) return; // only figures to compare with were missing
    isDecided = isLast;
    judgement.results.push(result);
    onRung(result);
  };
  const giveUp = (verdict: 'fail' | 'unknown', line: number | null, sentence: string): void => {
    add({ ...latest, outcome: { ...new FaultyFile(path, line, sentence).outcome, verdict }, isOverLimit: true }, true);
    stop();
  };
  const outOfMemory = (): void => giveUp('fail', null, memorySentence(memoryMb));

  let begun = now();
  const watch = setInterval(async () => {
    const { cpuS, clockS } = now();
    const [used, passed] = [cpuS - begun.cpuS, clockS - begun.clockS];
    // The limit of the heap does not cover typed arrays.
    if (grading && process.memoryUsage.rss() > memoryMb * 2 ** 20) outOfMemory();
    else if (used > seconds) {
      clearInterval(watch);
      const line = await busyLine(worker, path);
      giveUp(line === null ? 'unknown' : 'fail', line, `this is still running after ${seconds} s of CPU time.`);
    } else if (!mayPause && passed > seconds * (used < IDLE_SHARE * passed ? 1 : MAX_SLOWDOWN)) {
      const had = `in ${Math.round(passed)} s it got only ${used.toFixed(1)} s of CPU time`;
      giveUp('unknown', null, `${had}: it waits forever, or the machine is overloaded.`);
    }
  }, POLL_MS);

  worker.on('message', (report: JudgeReport) => {
    if (report.kind === 'trial') {
      if (report.begun.rung !== latest.rung) begun = now();
      latest = report.begun;
    } else if (report.kind === 'rung') {
      judgement.trialMs = report.trialMs;
      add(report.result, false);
    } else {
      isDecided ||= report.kind === 'decided';
      addReport(judgement, report);
    }
  });
  const { promise, resolve, reject } = Promise.withResolvers<Judgement>();
  worker.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code === 'ERR_WORKER_OUT_OF_MEMORY') return outOfMemory();
    isDecided = true;
    reject(error);
  });
  worker.on('exit', () => {
    if (!signal?.aborted) giveUp('fail', null, 'it ends the program before the check is complete.');
    resolve(judgement);
  });
  try {
    return await promise;
  } finally {
    clearInterval(watch);
    signal?.removeEventListener('abort', stop);
  }
}

export function memorySentence(memoryMb: number): string {
  return `it needs more than ${memoryMb.toLocaleString('en')} MB of memory: something is stored or sent without end.`;
}

/** The CPU time of all threads of the process, which other programs do not use up. */
function now(): { readonly cpuS: number; readonly clockS: number } {
  const { user, system } = process.cpuUsage();
  return { cpuS: (user + system) / 1e6, clockS: performance.now() / 1000 };
}
