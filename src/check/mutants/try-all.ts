/** Tests mutants in worker threads. */
import { Piscina } from 'piscina';
import { moduleUrl } from '../../io/paths.mjs';
import type { Job, Tried } from './try-mutant.ts';

/** A message from a worker, before and after it runs the functions of the mutant of job `at`. */
export interface Running {
  readonly at: number;
  readonly isOver: boolean;
}

/** Timeout for running a mutant's functions, which takes at most 0.1 s unless they loop forever. */
const RUN_MS = 2_000;
const ENDLESS: Tried = { verdict: 'killed', by: 'unit', subject: '', program: '' };

/**
 * Tests all mutants in parallel and returns the outcomes in the order of the jobs.
 *
 * @throws Error if a worker fails for a reason other than a mutant.
 */
export async function tryAll(
  jobs: readonly Job[],
  threads: number,
  onTried: (done: number, job: Job) => void,
): Promise<Tried[]> {
  const pool = new Piscina({
    filename: moduleUrl(new URL('./try-worker.ts', import.meta.url)).href,
    maxThreads: Math.max(1, Math.min(threads, jobs.length)),
    idleTimeout: Number.POSITIVE_INFINITY,
  });
  const endless = jobs.map(() => new AbortController());
  const timers: (NodeJS.Timeout | undefined)[] = [];
  pool.on('message', ({ at, isOver }: Running) => {
    clearTimeout(timers[at]);
    if (!isOver) timers[at] = setTimeout(() => endless[at].abort(), RUN_MS);
  });
  let done = 0;
  const tryOne = async (job: Job, at: number): Promise<Tried> => {
    const { signal } = endless[at];
    const tried: Tried = await pool.run({ job, at }, { signal }).catch((error) => {
      if (signal.aborted) return ENDLESS;
      throw new Error(`${job.name}: ${error.message}`, { cause: error });
    });
    onTried(++done, job);
    return tried;
  };
  try {
    return await Promise.all(jobs.map(tryOne));
  } finally {
    timers.forEach(clearTimeout);
    await pool.destroy();
  }
}
