/** Tries the seeds of one protocol in a thread with limits, because its program may loop forever or take all memory. */
import { Worker } from 'node:worker_threads';
import { busyLine } from '../course/busy-line.ts';
import { FaultyFile } from '../course/fault-in.ts';
import { MAX_MEMORY_MB, memorySentence } from '../course/judge.ts';
import { moduleUrl } from '../io/paths.mjs';
import type { Consistency } from '../replication/consistency.ts';
import type { ProtocolBug } from '../replication/find.ts';
import type { Counterexample } from '../replication/shrink.ts';
import type { Failure } from '../replication/trial.ts';
import { type Coverage, type Exercised, extended, NO_COVERAGE } from './coverage.ts';
import { errorText } from './load.ts';

export interface SearchRequest {
  readonly path: string;
  readonly bug: ProtocolBug | undefined;
  /** `undefined`: it varies by seed. */
  readonly replicas: number | undefined;
  readonly firstSeed: number;
  readonly seeds: number;
}

export interface Finding {
  readonly seed: number;
  /** `program`: it threw an error, or did not end. */
  readonly property: Failure['property'] | 'program';
  readonly sentence: string;
  readonly shrunk?: Counterexample;
  /** The last lines that the program printed before it threw. */
  readonly printed?: readonly string[];
}

export interface Search {
  /** `null`: the file has not been loaded, and `failure` says why. */
  consistency: Consistency | null;
  /** Seeds that have run to their end. */
  seeds: number;
  operations: number;
  coverage: Coverage;
  /** The search ends at the first one. */
  failure: Finding | null;
  /** Seeds without a verdict. */
  readonly inconclusive: Finding[];
}

/** What the thread reports. A failure comes twice: as it was found, and shrunk. */
export type SearchReport =
  | { readonly kind: 'loading' | 'done' }
  | { readonly kind: 'loaded'; readonly consistency: Consistency }
  | { readonly kind: 'seed'; readonly operations: number; readonly exercised: Exercised }
  | { readonly kind: 'failure' | 'inconclusive'; readonly finding: Finding };

const POLL_MS = 100;
/** Shrinking may take this many times as long as one seed. */
const SHRINKING_FACTOR = 6;
/** A thread that sleeps uses no CPU time. It may take this many times the limit on the clock. */
const MAX_SLOWDOWN = 30;

/** @param maxSeconds - CPU time for one seed. */
export async function search(
  request: SearchRequest,
  maxSeconds: number,
  signal: AbortSignal,
  onProgress: (sofar: Search) => void,
): Promise<Search> {
  const { path, firstSeed } = request;
  const result: Search = {
    consistency: null,
    seeds: 0,
    operations: 0,
    coverage: NO_COVERAGE,
    failure: null,
    inconclusive: [],
  };
  const worker = new Worker(moduleUrl(new URL('./search-worker.ts', import.meta.url)), {
    workerData: request,
    execArgv: ['--no-warnings'],
    resourceLimits: { maxOldGenerationSizeMb: MAX_MEMORY_MB },
    stdout: true,
  });
  worker.stdout.pipe(process.stderr, { end: false });
  let isOver = false;
  const stop = (): void => {
    isOver = true;
    worker.terminate();
  };
  const giveUp = (isFailure: boolean, sentence: string): void => {
    const finding: Finding = { seed: firstSeed + result.seeds, property: 'program', sentence };
    // While a failure is being shrunk, it stands as it was found.
    if (!isOver && result.failure === null) {
      if (isFailure) result.failure = finding;
      else result.inconclusive.push(finding);
    }
    stop();
  };
  const about = (line: number | null, sentence: string): string => new FaultyFile(path, line, sentence).message;

  let since: { readonly cpu: NodeJS.CpuUsage; readonly atMs: number } | null = null;
  const watch = setInterval(async () => {
    if (since === null) return;
    const limit = maxSeconds * (result.failure ? SHRINKING_FACTOR : 1);
    if (process.cpuUsage(since.cpu).user / 1e6 > limit) {
      since = null;
      const line = await busyLine(worker, path);
      const advice = 'If that is not an endless loop, raise --timeout.';
      const sentence = about(line, `this is still running after ${limit} s of CPU time. ${advice}`);
      if (since === null) giveUp(line !== null, sentence);
    } else if (performance.now() - since.atMs > 1000 * MAX_SLOWDOWN * limit)
      giveUp(false, about(null, 'it waits forever, or the machine is overloaded.'));
  }, POLL_MS);

  worker.on('message', (report: SearchReport) => {
    if (isOver) return;
    since = { cpu: process.cpuUsage(), atMs: performance.now() };
    if (report.kind === 'loaded') result.consistency = report.consistency;
    else if (report.kind === 'failure') result.failure = report.finding;
    else if (report.kind === 'inconclusive') result.inconclusive.push(report.finding);
    else if (report.kind === 'done') stop();
    else if (report.kind === 'seed') {
      result.seeds++;
      result.operations += report.operations;
      result.coverage = extended(result.coverage, report.exercised);
      onProgress(result);
    }
  });
  worker.on('error', (error: NodeJS.ErrnoException) => {
    const isOutOfMemory = error?.code === 'ERR_WORKER_OUT_OF_MEMORY';
    giveUp(true, isOutOfMemory ? about(null, memorySentence(MAX_MEMORY_MB)) : errorText(path, error));
  });
  signal.addEventListener('abort', stop);
  await new Promise((resolve) => worker.on('exit', resolve));
  giveUp(true, about(null, 'it ends the program before the test is complete.'));
  clearInterval(watch);
  signal.removeEventListener('abort', stop);
  return result;
}
