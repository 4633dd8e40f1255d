/** Prints the tables of a comparison, with as many of their confidence intervals as the terminal has room for. */
import { RANGES_NOTE } from '../../compare/shared/tables/speed-table.ts';
import { NO_BREAK_SPACE, withUnbrokenNames } from '../../compare/shared/tables/unbroken-names.ts';
import { hasRoomForNames, renderOverviewTable } from '../../report/terminal/overview-table.ts';
import { fitsBelowTable, noteParagraphs, screenTables } from '../../report/terminal/screen-tables.ts';
import { captionWithNotes, withColumns } from '../../results/values/overview-table.ts';
import { type ShownTable, withIntervals } from '../../results/values/shown-table.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';

export function printTable(output: TextOutput, table: ShownTable): void {
  printParts(output, fittedParts(withUnbrokenNames(table), output.columns), [captionWithNotes(table)]);
}

/** Prints the table as the default screen shows it. */
export function printScreenTable(output: TextOutput, whole: ShownTable): void {
  const [{ table, notes }] = screenTables([whole]);
  const parts = fittedParts(withUnbrokenNames(table), output.columns);
  const hasRanges = parts.some((part) => part.hasIntervals) && fitsBelowTable([...notes, RANGES_NOTE]);
  printParts(output, parts, noteParagraphs(hasRanges ? [...notes, RANGES_NOTE] : notes));
}

interface Part {
  readonly table: ShownTable;
  readonly hasIntervals: boolean;
}

function printParts(output: TextOutput, parts: readonly Part[], notes: readonly string[]): void {
  for (const line of parts.flatMap(({ table }) => renderOverviewTable(table, output).split('\n')))
    output.line(line.replaceAll(NO_BREAK_SPACE, ' '));
  for (const text of notes.filter(Boolean)) paragraph(output, text, 'dim');
  output.line();
}

/** The intervals of the values give way first, and then those of the speedups. If that is not enough, the speedups follow the values. */
function fittedParts(table: ShownTable, width: number): Part[] {
  const filled = [...table.columns.keys()].filter((at) => table.rows.some(({ values }) => values[at] !== ''));
  const { values = [], others = [] } = Object.groupBy(filled, (at) =>
    table.columns[at].series === undefined ? 'others' : 'values',
  );
  const partOf = (shown: readonly number[], wanted: readonly number[]): Part => ({
    table: withColumns(withIntervals(table, wanted), shown),
    hasIntervals: table.rows.some(({ figures }) => wanted.some((at) => figures[at]?.low != null)),
  });
  const firstFitting = (shown: readonly number[], choices: readonly (readonly number[])[]): Part | undefined =>
    choices.map((wanted) => partOf(shown, wanted)).find((part) => hasRoomForNames(part.table, width));

  const whole = firstFitting(filled, [filled, others, []]);
  if (whole !== undefined) return [whole];
  const hasSpeedups = table.rows.some(({ figures }) => others.some((at) => figures[at]));
  if (!hasSpeedups || values.length === 0) return [partOf(filled, [])];
  return [values, others].map((shown) => firstFitting(shown, [shown]) ?? partOf(shown, []));
}
