/** The choice of a run with `--param`: the lab's object stays, and the user's workload says what it costs. */
import type { CustomWorkload } from '../../spec.ts';
import { isObject } from '../../subject-predicates.ts';
import type { Findings } from '../findings.ts';
import type { ChoiceSpec } from '../overview.ts';
import type { Grid } from '../overview-grid.ts';
import { entriesOf } from '../overview-tables.ts';
import { versus } from '../pick.ts';

export function workloadChoice(
  found: Findings,
  grid: Grid,
  choice: ChoiceSpec,
  { when }: CustomWorkload,
): ChoiceSpec | undefined {
  if (hasBetterObject(found, grid, choice)) return undefined;
  return {
    ...choice,
    of: choice.of.flatMap(({ subject = [] }) => subject).map((subject) => ({ table: grid.spec, subject })),
    when,
    // The options in the lab's code suit only its own workload.
    code: (threads, measured) => measured ?? choice.code?.(threads),
  };
}

/** Returns whether other options make the object clearly faster for this workload, without any condition. Those are then advised. */
function hasBetterObject(found: Findings, grid: Grid, choice: ChoiceSpec): boolean {
  const rows = entriesOf(grid).map(({ row }) => row);
  const chosen = rows.find(({ cell }) => cell.subject === choice.name);
  return rows.some((row) => {
    const subject = found.subject(row);
    return isObject(subject) && choice.conditionOf(subject) === undefined && versus(found, row, chosen).kind === 'gain';
  });
}
