/** Judges a learner's file, prints how it went, and writes its page. */

import { join } from 'node:path';
import { type Climb, replayOf } from '../../course/climb.ts';
import type { FoundExercise } from '../../course/find.ts';
import { type Judgement, type JudgeOptions, judge } from '../../course/judge.ts';
import { coursePage } from '../../course/page.ts';
import type { Workspace } from '../../course/workspace.ts';
import { commandLine } from '../../io/command-line.ts';
import { writeWhole } from '../../io/write.ts';
import { REPORTS, toCaller } from '../terminal/caller-folder.ts';
import { EXIT } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { paint } from '../terminal/output-text.ts';
import { printFailure, printPass, printRung } from './print.ts';

const CODES = { pass: EXIT.done, fail: EXIT.incorrect, unknown: EXIT.inconclusive } as const;

/** @returns the exit code. */
export async function judgeExercise(
  output: Output,
  found: FoundExercise,
  workspace: Workspace,
  path: string,
  options: JudgeOptions,
): Promise<number> {
  const { exercise } = found;
  const { id, title, rungs } = exercise;
  output.line(paint(output, 'bold', `${id} ${title}`));
  const showNext = (done: number): void => {
    if (output.progress.isRedrawn)
      output.progress.step(done, rungs.length + 1, rungs[done]?.name ?? 'comparing with the solution');
  };
  showNext(0);
  let done = 0;
  const judgement = await judge(found, path, options, (result) => {
    output.progress.end();
    printRung(output, result);
    if (result.outcome.verdict === 'pass') showNext(++done);
  });
  output.progress.end();
  const last = judgement.results.at(-1);
  if (options.signal?.aborted || !last) return EXIT.interrupted;

  const { outcome } = last;
  const hasPassed = outcome.verdict === 'pass';
  output.line();
  if (outcome.verdict === 'pass') printPass(output, rungs, judgement);
  else printFailure(output, path, last, outcome, judgement.printed);
  output.line();

  const replay = commandOf(id, replayOf(options, last));
  if (!hasPassed && last.trials > 0) output.line(`Replay:   ${replay}`);
  if (last.trials > 0) output.line(`Page:     ${toCaller(writePage(found, judgement, replay))}`);
  // A quick run and a repeated trial try too little for a pass.
  const isWhole = options.effort !== 'quick' && options.seed === undefined;
  if (!hasPassed) output.line(`Hint:     ${commandLine('exercise', `${id} --hint`)}`);
  else if (isWhole) output.line(`Explain:  ${toCaller(found.handout)}`);
  else output.line(`Not all was tried. Go on with ${commandLine('exercise', id)}`);
  const passed = judgement.results.filter((result) => result.outcome.verdict === 'pass').length;
  if (isWhole) workspace.record(found, { rungs: passed, ...(hasPassed && { hasPassed }) });
  return CODES[outcome.verdict];
}

function commandOf(id: string, { effort, seed }: Climb): string {
  return [
    commandLine('exercise', id),
    ...(effort === 'default' ? [] : [`--${effort}`]),
    ...(seed === undefined ? [] : [`--seed ${seed}`]),
  ].join(' ');
}

function writePage({ exercise, name }: FoundExercise, judgement: Judgement, command: string): string {
  const path = join(REPORTS, 'exercises', `${name}.html`);
  writeWhole(path, coursePage({ ...judgement, exercise, command }));
  return path;
}
