/** Credit per part: after a failure, the parts of an exercise that do not depend on it are graded too. */
import { type FoundExercise, withStages } from '../find.ts';
import { scoreOf } from './grade.ts';
import { type ProcessOptions, type Run, runSubmission } from './grade-process.ts';
import type { Submitted } from './submission.ts';

/** Each further part gets a new process, since the failure may have ended the last one. */
export async function runByParts(
  found: FoundExercise,
  submitted: Submitted | null,
  options: ProcessOptions,
): Promise<Run> {
  let whole = await runSubmission(found, submitted, options);
  for (const part of found.exercise.parts ?? []) {
    if (whole.status !== 'failed') break;
    const open = whole.stages.filter(({ name, status }) => part.includes(name) && status !== 'passed');
    if (open[0]?.status !== 'not tried') continue;
    const stages = open.map(({ name }) => name);
    whole = merged(whole, await runSubmission(withStages(found, stages), submitted, options));
  }
  return whole;
}

/** The first failure stays the message, unless the part has no score. */
function merged(whole: Run, part: Run): Run {
  const { status, message } = scoreOf(part) === null ? part : whole;
  const [before, added] = [whole.cpuSeconds, part.cpuSeconds];
  return {
    status,
    message,
    stages: whole.stages.map((stage) => part.stages.find(({ name }) => name === stage.name) ?? stage),
    cpuSeconds: before === null || added === null ? null : Number((before + added).toFixed(2)),
    mayHaveTimedOut: Boolean(whole.mayHaveTimedOut || part.mayHaveTimedOut),
  };
}
