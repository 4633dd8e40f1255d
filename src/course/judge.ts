/** Judges a learner's file in a thread with limits: it may loop forever, or take all memory. */
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import { moduleUrl } from '../io/paths.mjs';
import { busyLine } from './busy-line.ts';
import { type Begun, type Climb, type RungResult, untried } from './climb.ts';
import type { Effort } from './exercise.ts';
import { FaultyFile } from './fault-in.ts';
import type { FoundExercise } from './find.ts';
import type { LawCurves } from './law-view.ts';
import type { Printed } from './printed.ts';

export interface JudgeOptions extends Omit<Climb, 'onTrial'> {
  /** Ends it early. */
  readonly signal?: AbortSignal | undefined;
}

/** What the thread is told. */
export interface JudgeRequest extends Omit<Climb, 'onTrial'> {
  /** That of the exercise. */
  readonly folder: string;
  readonly path: string;
}

/** What the thread reports. */
export type JudgeReport =
  | { readonly kind: 'trial'; readonly begun: Begun }
  | { readonly kind: 'rung'; readonly result: RungResult; readonly printed: Printed }
  /** After a pass: what the solution needs at a rung that counts something. */
  | { readonly kind: 'reference'; readonly result: RungResult }
  | { readonly kind: 'curves'; readonly curves: LawCurves };

export interface Judgement {
  /** Up to the first rung that did not pass. */
  readonly results: RungResult[];
  /** By the program, in the trial that decided. */
  printed: Printed;
  /** After a pass: the solution's results at the rungs that count something. */
  readonly references: RungResult[];
  curves?: LawCurves;
}

/** For each rung. */
const MOST_SECONDS: Readonly<Record<Effort, number>> = { quick: 10, default: 60, thorough: 900 };
const MOST_GB = 2;

/** @throws an error that is ours. */
export async function judge(
  { exercise, folder }: FoundExercise,
  path: string,
  { signal, effort, seed }: JudgeOptions,
  onRung: (result: RungResult) => void,
): Promise<Judgement> {
  const judgement: Judgement = { results: [], printed: { lines: [], more: 0 }, references: [] };
  const request: JudgeRequest = { folder, path, effort, seed };
  const worker = new Worker(moduleUrl(new URL('./judge-worker.ts', import.meta.url)), {
    workerData: request,
    execArgv: ['--no-warnings'],
    resourceLimits: { maxOldGenerationSizeMb: MOST_GB * 1024 },
  });
  const stop = (): unknown => worker.terminate();
  signal?.addEventListener('abort', stop);

  let latest = untried(exercise, effort);
  const isDecided = (): boolean =>
    judgement.results.length === exercise.rungs.length ||
    judgement.results.some(({ outcome }) => outcome.verdict !== 'pass');
  const add = (result: RungResult): void => {
    if (isDecided()) return; // only figures to compare with were missing
    judgement.results.push(result);
    onRung(result);
  };
  const giveUp = (verdict: 'fail' | 'unknown', line: number | null, sentence: string): void => {
    add({ ...latest, outcome: { ...new FaultyFile(path, line, sentence).outcome, verdict }, isOverLimit: true });
  };

  const limit = setTimeout(async () => {
    const line = await busyLine(worker, pathToFileURL(path).href);
    await worker.terminate();
    giveUp(line === null ? 'unknown' : 'fail', line, `this is still running after ${MOST_SECONDS[effort]} s.`);
  }, MOST_SECONDS[effort] * 1000);

  worker.on('message', (report: JudgeReport) => {
    if (report.kind === 'trial') {
      if (report.begun.rung !== latest.rung) limit.refresh();
      latest = report.begun;
    } else if (report.kind === 'reference') judgement.references.push(report.result);
    else if (report.kind === 'curves') judgement.curves = report.curves;
    else {
      judgement.printed = report.printed;
      add(report.result);
    }
  });
  const { promise, resolve, reject } = Promise.withResolvers<Judgement>();
  worker.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'ERR_WORKER_OUT_OF_MEMORY') reject(error);
    else giveUp('fail', null, `it needs more than ${MOST_GB} GB of memory: something is stored or sent without end.`);
  });
  worker.on('exit', () => resolve(judgement));
  try {
    return await promise;
  } finally {
    clearTimeout(limit);
    signal?.removeEventListener('abort', stop);
  }
}
