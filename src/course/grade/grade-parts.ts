/** Credit after a failure, for the stages that do not depend on the one that has failed. */
import { type FoundExercise, withStages } from '../find.ts';
import { partsHeadline } from '../parts.ts';
import { scoreOf } from './grade.ts';
import { type ProcessOptions, type Run, runSubmission } from './grade-process.ts';
import type { Submitted } from './submission.ts';

/** Each further group of stages gets a new process, since the failure may have ended the last one. */
export async function runStages(
  found: FoundExercise,
  submitted: Submitted | null,
  options: ProcessOptions & { readonly perPart: boolean },
): Promise<Run> {
  const { rungs, parts = [] } = found.exercise;
  const runRest = (whole: Run, group: readonly string[]): Promise<Run> | null => {
    const open = whole.stages.filter(({ name, status }) => group.includes(name) && status !== 'passed');
    const hasStopped = whole.status === 'failed' || whole.status === 'unfinished';
    if (!hasStopped || open[0]?.status !== 'not tried') return null;
    const names = open.map(({ name }) => name);
    return runSubmission(withStages(found, names), submitted, options);
  };

  let whole = await runSubmission(found, submitted, options);
  // The course's page skips the stages that need Node.js, and what has passed there earns its points.
  const pageStages = rungs.filter(({ needs }) => !needs).map(({ name }) => name);
  const asInPage = await runRest(whole, pageStages);
  // An inconclusive stage there must not take away the score of the stages before it.
  if (asInPage)
    whole = merged(whole, asInPage.status === 'inconclusive' ? { ...asInPage, status: whole.status } : asInPage);
  for (const part of options.perPart ? parts : []) {
    const run = await runRest(whole, part);
    if (run) whole = merged(whole, run);
  }
  if (scoreOf(whole) === null) return whole;
  // A file that does not load fails the first stage, but says nothing about its part.
  const headline = whole.hasNotLoaded ? '' : partsHeadline(parts, whole.stages);
  return { ...whole, message: `${headline} ${whole.message}`.trim() };
}

/** The first failure stays the message, unless the part has no score. */
function merged(whole: Run, part: Run): Run {
  const isFirstFailure = whole.status === 'unfinished' && part.status === 'failed';
  const { status, message } = scoreOf(part) === null || isFirstFailure ? part : whole;
  const [before, added] = [whole.cpuSeconds, part.cpuSeconds];
  return {
    ...whole,
    status,
    message,
    stages: whole.stages.map((stage) => part.stages.find(({ name }) => name === stage.name) ?? stage),
    cpuSeconds: before === null || added === null ? null : Number((before + added).toFixed(2)),
    mayHaveTimedOut: Boolean(whole.mayHaveTimedOut || part.mayHaveTimedOut),
  };
}
