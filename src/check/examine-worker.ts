/** A worker that explores programs. Reports the number of each job that it begins. */
import { parentPort } from 'node:worker_threads';
import { acceptIfAnswer } from '../kernel/accept-answer.ts';
import { subjectAt } from '../kernel/registry.ts';
import type { Answer, ExamineJob } from './examine-all.ts';
import { Library } from './explore/compile/library.ts';
import { programsFor } from './programs-for.ts';
import { examineClaims } from './violated-claims.ts';

/** Errors caused by the program or its schedule, with a message for the user. */
const REFUSALS: ReadonlySet<string> = new Set(['CompileError', 'ScheduleError']);

export default async function examineJob({ job, at }: { job: ExamineJob; at: number }): Promise<Answer> {
  parentPort?.postMessage(at);
  const { subject, index, seed, races, schedule } = job;
  try {
    await acceptIfAnswer(subject);
    new Library({ driver: subject }); // reports a file outside the dialect, which Node.js may not be able to import
    const found = await subjectAt(subject);
    const plans = await programsFor(found);
    if (typeof plans === 'string') throw new Error(`There are no programs for ${subject}.`);
    return await examineClaims(found, plans[index], {
      seed,
      ...(races === false && { races }),
      ...(schedule && { schedule }),
    });
  } catch (error) {
    if (!(error instanceof Error && REFUSALS.has(error.name))) throw error;
    return { refused: error.message, isUsage: error.name === 'ScheduleError' };
  }
}
