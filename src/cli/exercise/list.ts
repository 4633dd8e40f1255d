import type { FoundExercise } from '../../course/find.ts';
import type { Workspace } from '../../course/workspace.ts';
import { commandLine } from '../../io/command-line.ts';
import { padWidth, textWidth } from '../../io/text-width.ts';
import type { Output } from '../terminal/output.ts';
import { paint } from '../terminal/output-text.ts';
import { beginning } from './start.ts';

export function listExercises(output: Output, all: readonly FoundExercise[], workspace: Workspace): void {
  const idWidth = Math.max(...all.map(({ exercise }) => exercise.id.length));
  const titleWidth = Math.max(...all.map(({ exercise }) => textWidth(exercise.title)));
  const states = all.map((found) => stateOf(found, workspace));
  const stateWidth = Math.max(...states.map(textWidth));
  const room = Math.min(titleWidth, output.columns - idWidth - stateWidth - '    99 min  '.length);
  for (const [i, { exercise }] of all.entries()) {
    const { id, title, minutes } = exercise;
    const line = `${id.padEnd(idWidth)}  ${padWidth(title, room, 'left')}  ${String(minutes).padStart(2)} min  ${states[i]}`;
    output.line(paint(output, states[i] === PASSED ? 'green' : 'reset', line.trimEnd()));
  }
  output.line();
  const next = all.find((_, i) => states[i] !== PASSED);
  if (next)
    output.line(
      `Next: ${commandLine('exercise', next.exercise.id)}${workspace.fileOf(next) ? '' : ` ${beginning(next)}`}`,
    );
  else output.line('You have passed all of them.');
}

const PASSED = 'passed';

function stateOf(found: FoundExercise, workspace: Workspace): string {
  const { hasPassed, rungs } = workspace.progressOf(found);
  if (hasPassed) return PASSED;
  return workspace.fileOf(found) ? `${rungs}/${found.exercise.rungs.length} checks` : '';
}
