/** Judges a file that may be a student's as `grade` does: a copy of it, in an isolated process. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { pathWithin } from '../../io/paths.mjs';
import { ContractError } from '../../kernel/registry.ts';
import { type Climb, type RungResult, untried } from '../climb.ts';
import type { ThreadResult } from '../exercise.ts';
import { FaultyFile } from '../fault-in.ts';
import type { FoundExercise } from '../find.ts';
import { type JudgeOptions, MAX_MEMORY_MB, memorySentence } from '../judge.ts';
import type { Judgement } from '../judgement.ts';
import { learnerModules } from '../load.ts';
import type { BrokenOff } from '../run-on-threads.ts';
import { forkIsolated, type IsolatedProcess, withCopy } from './isolation.ts';

type Job = ({ readonly kind: 'stages' } & Omit<Climb, 'onTrial'>) | { readonly kind: 'threads' };

export interface FileRequest {
  /** That of the exercise. */
  readonly folder: string;
  readonly path: string;
  readonly job: Job;
}

export type FileReport =
  | { readonly kind: 'stage'; readonly result: RungResult }
  | { readonly kind: 'done'; readonly value: Judgement | ThreadResult | BrokenOff }
  | { readonly kind: 'error'; readonly message: string };

interface Ended {
  readonly isolated: IsolatedProcess;
  /** `null`: the process was ended before it had a result. */
  readonly last: Exclude<FileReport, { kind: 'stage' }> | null;
}

/** Takes the place of `judge`. */
export async function judgeIsolated(
  found: FoundExercise,
  path: string,
  { effort, seed, signal }: JudgeOptions,
  onRung: (result: RungResult) => void,
): Promise<Judgement> {
  const results: RungResult[] = [];
  const add = (result: RungResult): void => {
    results.push(result);
    onRung(result);
  };
  const ended = await runJob(found, path, { kind: 'stages', effort, seed }, add, signal);
  if (signal?.aborted) return { results, references: [] };
  if (ended.last !== null || !ended.isolated.ranOutOfMemory()) return resultOf(ended) as Judgement;
  const rungs = found.exercise.rungs.slice(results.length);
  const { outcome } = new FaultyFile(path, null, memorySentence(MAX_MEMORY_MB));
  // After the last stage, only the measurements are missing.
  if (rungs.length > 0) add({ ...untried({ ...found.exercise, rungs }, effort), outcome, isOverLimit: true });
  return { results, references: [] };
}

/** Takes the place of `runOnRealThreads`. */
export async function runIsolatedOnThreads(found: FoundExercise, path: string): Promise<ThreadResult | BrokenOff> {
  return resultOf(await runJob(found, path, { kind: 'threads' }, () => {})) as ThreadResult | BrokenOff;
}

function resultOf({ isolated, last }: Ended): unknown {
  if (last?.kind === 'done') return last.value;
  throw new ContractError(`The grader failed: ${last?.message ?? isolated.endText()}`);
}

function runJob(
  found: FoundExercise,
  path: string,
  job: Job,
  onRung: (result: RungResult) => void,
  signal?: AbortSignal,
): Promise<Ended> {
  const modules = learnerModules(found, path);
  const root = commonFolder(modules);
  const files = modules.map((module) => [relative(root, module), readFileSync(module)] as const);
  return withCopy(files, async (copy) => {
    // The exercise's own files are readable where they are, and may import crosscore by paths that hold only there.
    const isOfExercise = pathWithin(found.folder, path) !== null;
    const request: FileRequest = {
      folder: found.folder,
      path: isOfExercise ? path : join(copy, relative(root, path)),
      job,
    };
    const isolated = forkIsolated(new URL('./file-worker.ts', import.meta.url), request, found, copy);
    const kill = (): unknown => isolated.child.kill('SIGKILL');
    signal?.addEventListener('abort', kill);
    let last: Ended['last'] = null;
    isolated.child.on('message', (report: FileReport) => {
      if (report.kind === 'stage') return onRung(report.result);
      last = report;
      kill();
    });
    await once(isolated.child, 'close').finally(() => signal?.removeEventListener('abort', kill));
    return { isolated, last };
  });
}

function commonFolder(paths: readonly string[]): string {
  let folder = dirname(paths[0]);
  while (paths.some((path) => pathWithin(folder, path) === null)) folder = dirname(folder);
  return folder;
}
