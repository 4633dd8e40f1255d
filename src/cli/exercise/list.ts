import { inSuggestedOrder, isOnCorePath } from '../../course/core-path.ts';
import type { FoundExercise } from '../../course/find.ts';
import type { Workspace } from '../../course/workspace.ts';
import { table } from '../../io/table.ts';
import type { Output } from '../terminal/output.ts';
import { paint, paragraph } from '../terminal/output-text.ts';
import { continueCommand } from './start.ts';

export function listExercises(output: Output, found: readonly FoundExercise[], workspace: Workspace): void {
  const all = inSuggestedOrder(found, ({ exercise }) => exercise.id);
  const states = all.map((one) => stateOf(one, workspace));
  const rows = all.map(({ exercise }, i) => [
    exercise.id,
    isOnCorePath(exercise) ? '*' : '',
    exercise.title,
    `${exercise.minutes} min`,
    states[i],
  ]);
  const align = ['left', 'left', 'left', 'right', 'left'] as const;
  for (const [i, line] of table(rows, { columns: output.columns, align }).entries())
    output.line(paint(output, states[i] === PASSED ? 'green' : 'reset', line));
  output.line();
  if (all.some(({ exercise }) => isOnCorePath(exercise)))
    paragraph(output, '* The core path, in its order. The others are optional.');
  const open = all.filter((_, i) => states[i] !== PASSED);
  const next = open.find(({ exercise }) => isOnCorePath(exercise)) ?? open[0];
  if (next) output.line(`Next: ${continueCommand(next, workspace)}`);
  else output.line('You have passed all of them.');
}

const PASSED = 'passed';

function stateOf(found: FoundExercise, workspace: Workspace): string {
  const { hasPassed, rungs } = workspace.progressOf(found);
  if (hasPassed) return PASSED;
  return workspace.fileOf(found) ? `${rungs}/${found.exercise.rungs.length} checks` : '';
}
