/** The terminal output of `npm run explore`. */

import { relative } from 'node:path';
import type { Examined } from '../../check/examine.ts';
import type { Answer } from '../../check/examine-all.ts';
import type { Exploration, Failure } from '../../check/explore/exploration.ts';
import { failureText } from '../../check/explore/failure-text.ts';
import { commandLine } from '../../io/command-line.ts';
import { counted } from '../../io/counted.ts';
import { fitWidth, padWidth, textWidth, wrapWidth } from '../../io/text-width.ts';
import { PROJECT } from '../../kernel/registry.ts';
import type { Output } from '../terminal/output.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';
import type { NotExplored, Task } from './explore-tasks.ts';

type Words = TextOutput & Pick<Output, 'event'>;

/** A program and its result. */
export interface Explored extends Task {
  readonly answer: Answer;
}

/** Flags that repeat a run: `also` is needed wherever the subject is named. */
export interface Again {
  readonly also?: string | undefined;
  readonly rest: string;
}

/** Columns before a program's name: two spaces, the mark, a space. */
const MARGIN = 7;

/** A replay passes if the execution does not fail. */
export function isPass({ answer }: Explored, isReplay = false): boolean {
  if ('refused' in answer) return false;
  return isReplay ? answer.exploration.failure === undefined : answer.complaint === null;
}

/** A program that could be explored. */
type Searched = Explored & { readonly answer: Examined };

function isSearched(one: Explored): one is Searched {
  return !('refused' in one.answer);
}

/** The search ended at a limit: the program may be right or wrong. */
function isUndecided(one: Explored): boolean {
  if (!isSearched(one) || isPass(one)) return false;
  const { verdict, failure } = one.answer.exploration;
  return verdict === 'budget-spent' || failure?.kind === 'too-many-steps';
}

export function printExplored(output: Words, one: Explored): void {
  const { subject, planned, answer } = one;
  const passed = isPass(one);
  output.event('program', {
    subject: subject.spec.name,
    demands: planned.demands,
    passed,
    ...eventOf(answer, planned.program.name),
  });
  if (!isSearched(one)) return; // printFailures reports it once for all programs
  printProgramLine(output, passed ? 'ok' : isUndecided(one) ? '?' : 'FAIL', planned.program.name, foundText(one));
}

export function printProgramLine(output: Words, verdict: 'ok' | '?' | 'FAIL', name: string, found: string): void {
  const mark = paint(output, verdict === 'ok' ? 'green' : 'red', verdict.padEnd(4));
  const room = output.columns - MARGIN - textWidth(found) - 2;
  if (textWidth(name) <= room) output.line(`  ${mark} ${padWidth(name, room, 'left')}  ${found}`);
  else {
    for (const [i, line] of wrapWidth(name, output.columns - MARGIN).entries())
      output.line(`  ${i === 0 ? mark : '    '} ${line}`);
    output.line(`${' '.repeat(Math.max(MARGIN, output.columns - textWidth(found)))}${found}`);
  }
}

function foundText(one: Searched): string {
  const { exploration } = one.answer;
  if (isUndecided(one)) return `inconclusive after ${counted(exploration.steps, 'step')}`;
  const { failure } = exploration;
  return one.planned.expects.length > 0 && failure ? `${failure.kind} found, as declared` : verdictText(exploration);
}

export function eventOf(answer: Answer, program: string): Record<string, unknown> {
  if ('refused' in answer) return { program, refused: answer.refused };
  const { failure, outcomes, ...figures } = answer.exploration;
  const { complaint } = answer;
  // Events are saved and shared, so only the screen gets the message of a user's error.
  const sentence = failure?.publicSentence ?? failure?.sentence;
  return {
    ...figures,
    ...(complaint && { complaint: failure?.publicSentence ?? complaint }),
    ...(failure && { failure: { kind: failure.kind, sentence, schedule: failure.schedule } }),
  };
}

/** `all interleavings, 1,234 states`, `all interleavings with at most 3 preemptions, …`. */
function verdictText({ verdict, bound, states, executions, steps, seconds }: Exploration): string {
  const took = seconds >= 1 ? `, ${seconds.toFixed(1)} s` : '';
  switch (verdict) {
    case 'exhaustive':
      return `all interleavings, ${states.toLocaleString('en')} states${took}`;
    case 'exhaustive-to-bound':
      return `all interleavings with at most ${bound} preemptions, ${states.toLocaleString('en')} states${took}`;
    case 'sampled':
      return `${counted(executions, 'random interleaving')}${took}`;
    case 'budget-spent':
      return `inconclusive after ${counted(steps, 'step')}${took}`;
    case 'failed':
      return `fails after ${counted(steps, 'step')}${took}`;
  }
}

/** Prints a subject's failures: the one with the fewest steps in full, the others in one sentence each. */
export function printFailures(output: Words, ofSubject: readonly Explored[], again: Again): void {
  const heading = ({ subject }: Explored, text: string): void => {
    output.line();
    output.line(paint(output, 'bold', fitWidth(`${subject.spec.name}: ${text}`, output.columns)));
  };
  const refusals = Map.groupBy(ofSubject, ({ answer }) => ('refused' in answer ? answer.refused : ''));
  refusals.delete('');
  for (const [reason, ones] of refusals) {
    const [{ planned }] = ones;
    heading(ones[0], `${ones.length === 1 ? planned.program.name : counted(ones.length, 'program')} not explored`);
    paragraph(output, reason);
  }
  const stepsOf = ({ answer }: Searched): number =>
    answer.exploration.failure?.steps.length ?? Number.POSITIVE_INFINITY;
  const unfinished = ofSubject.filter(isSearched).filter((one) => !isPass(one));
  const [shortest] = unfinished.filter((one) => !isUndecided(one)).sort((a, b) => stepsOf(a) - stepsOf(b));
  for (const one of unfinished) {
    heading(one, one.planned.program.name);
    const { exploration, complaint } = one.answer;
    const { failure } = exploration;
    if (isUndecided(one)) printUndecided(output, failure);
    else if (failure && one === shortest) printFailure(output, one, failure);
    else paragraph(output, failure?.sentence ?? `${complaint}.`);
    if (failure && !isUndecided(one)) printCommands(output, one, failure, again);
  }
  if (ofSubject.some((one) => !isPass(one))) output.line();
}

/** A path of thousands of steps explains nothing: print only where the threads are. */
function printUndecided(output: Words, failure: Failure | undefined): void {
  paragraph(output, `Inconclusive. ${failure?.sentence ?? 'The program has too many states.'}`);
  for (const [thread, end] of (failure?.ends ?? []).entries()) paragraph(output, `Thread ${thread} ${end}.`);
}

export function printReplay(output: Words, one: Explored, again: Again): void {
  const { answer, subject, planned } = one;
  output.event('program', { subject: subject.spec.name, ...eventOf(answer, planned.program.name) });
  if ('refused' in answer) paragraph(output, answer.refused);
  else if (!answer.exploration.failure)
    paragraph(output, `This execution does not fail: ${counted(answer.exploration.steps, 'step')}.`);
  else {
    printFailure(output, one, answer.exploration.failure);
    printCommands(output, one, answer.exploration.failure, again);
  }
}

function printFailure(output: Words, { planned }: Explored, failure: Failure): void {
  for (const line of failureText(failure, output.columns)) output.line(line);
  paragraph(output, `The program's operations are defined in ${relative(PROJECT, planned.program.driver)}.`);
}

/** Commands that show the failure on a page, and repeat it. Not wrapped, so that they can be copied. */
function printCommands(output: Words, { subject, planned }: Explored, failure: Failure, again: Again): void {
  const { schedule, kind } = failure;
  const also = again.also ? ` --also ${again.also}` : '';
  const what = `${subject.spec.name} --program "${planned.program.name}"${also}`;
  // On the page, threads may take turns forever.
  if (kind !== 'not-lock-free') output.line(commandLine('play', `${what} --replay ${schedule}`));
  output.line(commandLine('explore', `${what} ${again.rest} --replay ${schedule}`));
}

export function printSummary(
  output: Words,
  explored: readonly Explored[],
  without: readonly NotExplored[],
  planned: number,
  seed: number,
  interrupted: boolean,
): void {
  const explorations = explored.flatMap(({ answer }) => ('refused' in answer ? [] : [answer.exploration]));
  const having = (verdict: Exploration['verdict']): number =>
    explorations.filter((one) => one.verdict === verdict).length;
  const undecided = explored.filter(isUndecided).length;
  const refused = explored.length - explorations.length;
  const failed = explored.filter((one) => !isPass(one)).length;
  const asSaid = explored.filter((one) => one.planned.expects.length > 0 && isPass(one)).length;
  const steps = explorations.reduce((sum, one) => sum + one.steps, 0);
  output.line();
  for (const [reason, ones] of Map.groupBy(without, ({ reason }) => reason))
    paragraph(output, `Not explored: ${ones.map(({ name }) => name).join(', ')}. ${reason}`);
  const parts = (
    [
      [having('exhaustive'), 'in all interleavings'],
      [having('exhaustive-to-bound'), 'up to a bound'],
      [having('sampled'), `in random ones (seed ${seed})`],
      [asSaid, 'failed as declared'],
      [undecided, 'inconclusive'],
      [refused, 'not explored'],
      [failed - undecided - refused, 'failed'],
    ] as const
  ).filter(([number, what]) => number > 0 || what === 'failed');
  const head = `${explored.length} of ${counted(planned, 'program')}: ${parts.map(([number, what]) => `${number} ${what}`).join(', ')}.`;
  const seconds = explorations.reduce((sum, one) => sum + one.seconds, 0);
  paragraph(
    output,
    `${head} ${steps.toLocaleString('en')} steps in ${seconds.toFixed(1)} s, summed over the programs.`,
  );
  output.event('result', {
    programs: explored.length,
    planned,
    failed,
    notExplored: without.map(({ name }) => name),
    interrupted,
  });
}
