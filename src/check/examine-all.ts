/** Explores programs in worker threads, so that the calling thread can still handle interrupts. */
import { Piscina } from 'piscina';
import { moduleUrl } from '../io/paths.mjs';
import { CHECKER_LIMITS } from '../user-modules/checker-limits.ts';
import type { Examined } from './examine.ts';

/** A program, identified by its subject's file and its index in the plan. */
export interface ExamineJob {
  readonly subject: string;
  readonly index: number;
  readonly seed: number;
  readonly races?: false;
  readonly schedule?: string;
}

/** The result; `refused`: why the program could not be explored. */
export type Answer = Examined | { readonly refused: string; readonly isUsage: boolean };

/**
 * Explores all programs in parallel; `onAnswer` is called in the order of the jobs.
 *
 * @param signal ends the threads at once.
 * @param worker the module that does the jobs.
 * @throws Error if a thread fails for a reason other than a program.
 */
export async function examineAll<Job = ExamineJob>(
  jobs: readonly Job[],
  threads: number,
  signal: AbortSignal,
  onBegin: (index: number) => void,
  onAnswer: (index: number, answer: Answer) => void,
  worker = new URL('./examine-worker.ts', import.meta.url),
): Promise<void> {
  const pool = new Piscina({
    filename: moduleUrl(worker).href,
    maxThreads: Math.max(1, Math.min(threads, jobs.length)),
    resourceLimits: CHECKER_LIMITS,
    idleTimeout: Number.POSITIVE_INFINITY,
    execArgv: ['--no-warnings', '--experimental-import-meta-resolve'], // for js/modules/resolve.ts
  });
  pool.on('message', onBegin);
  const stop = (): unknown => pool.destroy();
  signal.addEventListener('abort', stop);
  try {
    const answers = jobs.map((job, at): Promise<Answer> => pool.run({ job, at }));
    for (const answer of answers) answer.catch(() => {}); // the first error is thrown below
    for (const [at, answer] of answers.entries()) onAnswer(at, await answer);
  } catch (error) {
    if (!signal.aborted) throw error;
  } finally {
    signal.removeEventListener('abort', stop);
    await pool.destroy();
  }
}
