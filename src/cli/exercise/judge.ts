/** Judges a learner's file, prints how it went, and writes its page. */

import { existsSync } from 'node:fs';
import { basename, isAbsolute, join, relative, sep } from 'node:path';
import { pathToFileURL } from 'node:url';
import { type Answer, isUnchanged, readAnswer } from '../../course/challenge/answer.ts';
import { keepFirstAnswer } from '../../course/challenge/first-answer.ts';
import { type Climb, replayOf } from '../../course/climb.ts';
import { counterexamplePage } from '../../course/counterexample/page.ts';
import { exerciseIn, type FoundExercise } from '../../course/find.ts';
import { judgeIsolated } from '../../course/grade/file-process.ts';
import { type JudgeOptions, judge } from '../../course/judge.ts';
import type { Judgement } from '../../course/judgement.ts';
import { coursePage, type Link } from '../../course/page.ts';
import { partsHeadline, stagesOf } from '../../course/parts.ts';
import type { Workspace } from '../../course/workspace.ts';
import { shellWord } from '../../io/shell-word.ts';
import { readText } from '../../io/user-file.ts';
import { writePage } from '../../io/write-page.ts';
import { publicCommand } from '../../results/format/stored-command.ts';
import { REPORTS, toCaller } from '../terminal/caller-folder.ts';
import { EXIT } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { paint, paragraph } from '../terminal/output-text.ts';
import { exerciseCommand } from './choose.ts';
import { printFailure, printPass, printRung } from './print.ts';
import { continueCommand } from './start.ts';
import { handoutOf } from './starter-repository.ts';

const CODES = { pass: EXIT.done, fail: EXIT.incorrect, unknown: EXIT.inconclusive } as const;

export interface Judged {
  readonly found: FoundExercise;
  readonly path: string;
  /** `null`: the file was named with --file, and may be someone else's. */
  readonly workspace: Workspace | null;
  /** The folder of the next exercise. */
  readonly next: string | undefined;
  readonly isFullTrace: boolean;
}

/** @returns the exit code. */
export async function judgeExercise(output: Output, judged: Judged, options: JudgeOptions): Promise<number> {
  const { found, path, workspace } = judged;
  const { id, title, rungs, parts } = found.exercise;
  output.line(paint(output, 'bold', `${id} ${title}`));
  const showNext = (done: number): void => {
    if (output.progress.isRedrawn)
      output.progress.step(done, rungs.length + 1, rungs[done]?.name ?? 'comparing with the solution');
  };
  showNext(0);
  let done = 0;
  const answer = found.exercise.challenge && workspace ? readAnswer(found, path) : null;
  const judgement = await (workspace ? judge : judgeIsolated)(found, path, options, (result) => {
    output.progress.end();
    printRung(output, result, parts);
    if (result.outcome.verdict === 'pass') showNext(++done);
  });
  output.progress.end();
  const last = judgement.results.at(-1);
  if (options.signal?.aborted || !last) return EXIT.interrupted;

  const { outcome } = last;
  const hasPassed = outcome.verdict === 'pass';
  // A quick run and a repeated trial try too little for a pass.
  const isWhole = options.effort !== 'quick' && options.seed === undefined;
  output.line();
  if (hasPassed && options.isVerdictOnly) {
    if (isWhole) recordProgress(judged, judgement, answer);
    return EXIT.done;
  }
  const headline = partsHeadline(parts, stagesOf(parts, judgement.results));
  if (headline) paragraph(output, headline, 'bold');
  if (outcome.verdict === 'pass') printPass(output, rungs, judgement);
  else printFailure(output, path, last, outcome, judged.isFullTrace);
  output.line();

  const file = workspace ? [] : [`--file ${shellWord(toCaller(path))}`];
  const replay = exerciseCommand(found, ...file, ...flagsOf(replayOf(options, last)));
  if (!hasPassed && last.trials > 0) output.line(`Replay:   ${replay}`);
  const play = await writePlayPage(found, judgement);
  if (last.trials > 0)
    output.line(`Page:     ${toCaller(writeStagesPage(judged, judgement, publicCommand(replay), play))}`);
  if (play) output.line(`Play:     ${toCaller(play)}`);
  if (!hasPassed) output.line(`Hint:     ${exerciseCommand(found, '--hint')}`);
  else if (isWhole) output.line(`Explain:  ${toCaller(handoutOf(found))}`);
  else output.line(`Not all was tried. Go on with ${exerciseCommand(found, ...file)}`);
  if (isWhole) recordProgress(judged, judgement, answer);
  if (hasPassed && isWhole && judged.next) await printNext(output, judged.next, workspace);
  return CODES[outcome.verdict];
}

/** @param answer - the files as they were before grading, if a challenge needs them. */
function recordProgress({ found, workspace }: Judged, { results }: Judgement, answer: Answer | null): void {
  if (workspace === null) return;
  const passed = results.filter(({ outcome }) => outcome.verdict === 'pass').length;
  const hasPassed = passed === results.length;
  workspace.record(found, { rungs: passed, ...(hasPassed && { hasPassed }) });
  if (hasPassed && answer && isUnchanged(answer)) keepFirstAnswer(workspace, found, answer);
}

async function printNext(output: Output, folder: string, workspace: Workspace | null): Promise<void> {
  // A teacher's unfinished exercise must not turn this pass into an error.
  const next = await exerciseIn(folder).catch(() => null);
  if (!next) return;
  output.line(`Next:     ${next.exercise.id} ${next.exercise.title}`);
  output.line(`          ${continueCommand(next, workspace)}`);
}

function flagsOf({ effort, seed }: Climb): string[] {
  return [...(effort === 'default' ? [] : [`--${effort}`]), ...(seed === undefined ? [] : [`--seed ${seed}`])];
}

/** `null`: there is no counterexample to play. */
async function writePlayPage({ name }: FoundExercise, { playable }: Judgement): Promise<string | null> {
  if (!playable) return null;
  const path = join(REPORTS, 'play', `${name}.html`);
  writePage(path, await counterexamplePage(playable));
  return path;
}

function writeStagesPage({ found, next }: Judged, judgement: Judgement, command: string, play: string | null): string {
  const folder = join(REPORTS, 'exercises');
  const path = join(folder, `${found.name}.html`);
  const links = {
    handout: handoutLink(found.folder, folder),
    next: next ? handoutLink(next, folder) : null,
    play: play ? { title: 'Step through it, and try other orders', href: hrefOf(play, folder) } : null,
  };
  writePage(path, coursePage({ ...judgement, exercise: found.exercise, command, ...links }));
  return path;
}

/** From a page in the folder `from`. `null`: the exercise has no handout. */
function handoutLink(exerciseFolder: string, from: string): Link | null {
  const path = handoutOf({ name: basename(exerciseFolder), handout: join(exerciseFolder, 'README.md') });
  if (!existsSync(path)) return null;
  const [, title = basename(exerciseFolder)] = /^# (.+)/m.exec(readText(path)) ?? [];
  return { title, href: hrefOf(path, from) };
}

function hrefOf(path: string, from: string): string {
  const way = relative(from, path); // absolute if it is on another drive
  return isAbsolute(way) ? pathToFileURL(path).href : way.split(sep).map(encodeURIComponent).join('/');
}
