/** Prints the tables of a comparison. */

import { RANGES_NOTE, withInlineFactors } from '../../compare/shared/tables/speed-table.ts';
import { NO_BREAK_SPACE, withUnbrokenNames } from '../../compare/shared/tables/unbroken-names.ts';
import { hasRoomForNames, renderOverviewTable } from '../../report/terminal/overview-table.ts';
import { fitsBelowTable, noteParagraphs, screenTables } from '../../report/terminal/screen-tables.ts';
import { captionWithNotes, withColumns } from '../../results/values/overview-table.ts';
import { type ShownTable, withIntervals } from '../../results/values/shown-table.ts';
import { paragraph, type TextOutput } from '../terminal/output-text.ts';

/** Prints the table with all its notes, and with its confidence intervals. */
export function printTable(output: TextOutput, whole: ShownTable): void {
  print(output, withFittingIntervals(withFilledColumns(whole), output), [captionWithNotes(whole)]);
}

/** If the terminal is too narrow, a factor stands below its value. Values without factors lose their intervals instead. */
function withFittingIntervals(plain: ShownTable, output: TextOutput): ShownTable {
  const table = withIntervals(plain);
  const inline = withInlineFactors(table);
  if (fits(inline, output)) return inline;
  return hasFactors(table) ? withFactorRows(table) : plain;
}

/** Prints the table as the default screen shows it. Values without factors keep their intervals if there is room. */
export function printScreenTable(output: TextOutput, whole: ShownTable): void {
  const [{ table: shown, notes }] = screenTables([whole]);
  const table = withFilledColumns(shown);
  const isOfSides = table.columns.some(({ series }) => series !== undefined);
  const hasIntervals = table.rows.some(({ figures }) => figures.some((figure) => figure?.low != null));
  const showsRanges = isOfSides && hasIntervals && !hasFactors(table) && fits(withIntervals(table), output);
  const all = showsRanges && fitsBelowTable([...notes, RANGES_NOTE]) ? [...notes, RANGES_NOTE] : notes;
  print(output, showsRanges ? withIntervals(table) : withInlineFactors(table), noteParagraphs(all));
}

function fits(table: ShownTable, { columns }: TextOutput): boolean {
  return hasRoomForNames(withUnbrokenNames(table), columns);
}

function print(output: TextOutput, table: ShownTable, notes: readonly string[]): void {
  for (const line of renderOverviewTable(withUnbrokenNames(table), output).split('\n'))
    output.line(line.replaceAll(NO_BREAK_SPACE, ' '));
  for (const text of notes.filter(Boolean)) paragraph(output, text, 'dim');
  output.line();
}

function hasFactors({ rows }: ShownTable): boolean {
  return rows.some(({ styles }) => styles?.some(({ factor }) => factor !== undefined));
}

function withFilledColumns(table: ShownTable): ShownTable {
  const filled = [...table.columns.keys()].filter((at) => table.rows.some(({ values }) => values[at] !== ''));
  return withColumns(table, filled);
}

function withFactorRows(table: ShownTable): ShownTable {
  const rows = table.rows.flatMap((row) => {
    const factors = row.values.map((_, at) => row.styles?.[at].factor?.text ?? '');
    return factors.some(Boolean) ? [row, { ...row, name: '', detail: undefined, values: factors }] : [row];
  });
  return { ...table, rows };
}
