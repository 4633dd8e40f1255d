/** The terminal output of `npm run mutants`. */
import { basename } from 'node:path';
import { equivalenceOf } from '../../check/mutants/equivalents.ts';
import { fromProject, mutantId } from '../../check/mutants/identity.ts';
import {
  GROUPS,
  type Group,
  type Outcome,
  type Score,
  scoreOf,
  shareKilled,
  survivorText,
} from '../../check/mutants/score.ts';
import { table, tableWidth } from '../../io/table.ts';
import { paint, paragraph, type TextOutput } from '../terminal/output-text.ts';

/** One row per file and the total, then the survivors and the errors in the list of equivalents. */
export function printMutants(output: TextOutput, outcomes: readonly Outcome[], errors: readonly string[]): void {
  const paths = [...new Set(outcomes.map(({ mutant }) => mutant.path))];
  const scores = paths.map((path) => ({
    name: basename(path, '.ts'),
    score: scoreOf(outcomes.filter(({ mutant }) => mutant.path === path)),
  }));
  const all = scoreOf(outcomes);
  const [head, ...rows] = scoreTable([...scores, { name: 'all files', score: all }], output.columns);
  output.line(paint(output, 'bold', head));
  for (const row of rows) output.line(row);

  section(output, 'Survivors. Either a check is missing or the mutant is equivalent:', all.survivors.map(survivorText));
  section(output, 'Listed as equivalent, but killed:', all.wronglyListed.map(survivorText));
  section(output, 'Errors that make the score invalid:', errors);
  output.line();
  // Rounded down, so that 100 % means all.
  const percent = Math.floor(shareKilled(all) * 1000) / 10;
  const text = `${all.killed} of ${all.mutants - all.equivalent} mutants killed: ${percent} %. ${all.equivalent} more are equivalent.`;
  paragraph(output, text);
}

function section(output: TextOutput, title: string, lines: readonly string[]): void {
  if (lines.length === 0) return;
  output.line();
  paragraph(output, title);
  // Not wrapped, so that it can be copied into the list of equivalents.
  for (const line of lines) output.line(`  ${line}`);
}

/** A narrow terminal omits the columns by killer. */
function scoreTable(rows: readonly { name: string; score: Score }[], columns: number): string[] {
  const cells = (groups: readonly Group[]) => [
    ['file', 'all', 'killed', ...groups, 'equiv', 'live'],
    ...rows.map(({ name, score: { mutants, killed, killedBy, equivalent, survivors } }) => [
      name,
      ...[mutants, killed, ...groups.map((group) => killedBy[group]), equivalent, survivors.length].map(String),
    ]),
  ];
  const wide = cells(GROUPS);
  return table(tableWidth(wide) <= columns ? wide : cells([]), { columns });
}

export function mutantsJson(outcomes: readonly Outcome[], errors: readonly string[]): Record<string, unknown> {
  const { survivors, wronglyListed, ...score } = scoreOf(outcomes);
  return {
    ...score,
    survived: survivors.length,
    wronglyListed: wronglyListed.length,
    errors,
    outcomes: outcomes.map(({ mutant, tried }) => ({
      path: fromProject(mutant.path),
      line: mutant.line,
      column: mutant.column,
      function: mutant.functionName,
      operator: mutant.operator,
      before: mutant.before,
      after: mutant.after,
      id: mutantId(mutant),
      expectedKillers: mutant.killers,
      ...tried,
      equivalent: equivalenceOf(mutant),
    })),
  };
}
