import type { FoundExercise } from '../../course/find.ts';
import type { Workspace } from '../../course/workspace.ts';
import { commandLine } from '../../io/command-line.ts';
import { IS_BUILT } from '../../io/paths.mjs';
import { toCaller } from '../terminal/caller-folder.ts';
import { UsageError } from '../terminal/failure.ts';
import type { Output } from '../terminal/output.ts';
import { paragraph } from '../terminal/output-text.ts';
import { exerciseCommand } from './choose.ts';
import { handoutOf } from './starter-repository.ts';

/** The flag with which an exercise begins. */
export function beginning({ exercise }: FoundExercise): string {
  return exercise.puzzles ? '--play' : '--start';
}

/** The command that begins an exercise, or grades it if it is begun. */
export function continueCommand(found: FoundExercise, workspace: Workspace | null): string {
  return workspace?.fileOf(found) ? exerciseCommand(found) : exerciseCommand(found, beginning(found));
}

export function startExercise(output: Output, found: FoundExercise, workspace: Workspace): void {
  const { exercise } = found;
  const before = workspace.fileOf(found);
  if (before !== null)
    throw new UsageError(
      `You have already started exercise ${exercise.id} in ${toCaller(before)}. Move that file to another folder to begin again.`,
    );
  const path = workspace.start(found);
  paragraph(output, `${exercise.id} ${exercise.title}, about ${exercise.minutes} minutes. ${exercise.task}`);
  if (IS_BUILT)
    paragraph(
      output,
      `The handouts show the npm scripts of a checkout. Here, type "${commandLine('exercise')}" or "${commandLine('lab:NAME')}".`,
    );
  output.line();
  output.line(`Read:   ${toCaller(handoutOf(found))}`);
  if (exercise.puzzles) output.line(`Play:   ${exerciseCommand(found, '--play')}`);
  output.line(`Write:  ${toCaller(path)}`);
  output.line(`Check:  ${exerciseCommand(found)}`);
}
