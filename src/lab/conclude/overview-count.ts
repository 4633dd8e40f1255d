/** The columns of a table that show counts. */

import { singular, twoDigits } from '../../io/quantity.ts';
import type { Figure, OverviewTable, TableColumn } from '../../results/format/schema.ts';
import { operationsText } from '../../results/text/caption.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { paramText } from '../../results/text/param-text.ts';
import { sweepValue } from '../../results/text/row-label.ts';
import type { SummaryRow } from '../../results/values/summary.ts';
import type { Findings } from './findings.ts';
import type { TableSpec } from './overview.ts';

/** Rarer events may be those of the harness, at the start and the end of a trial. */
const MIN_SHOWN_COUNT = 0.001;

/**
 * Inserts the counts after the column with the bars, and their notes before the others. An old simulation gets none, because
 * its model was fitted only to times.
 *
 * @param cases - each row's case in that column.
 */
export function withCounts(
  found: Findings,
  table: OverviewTable,
  { count = [], sweeps = 'threads' }: TableSpec,
  cases: readonly (SummaryRow | undefined)[],
): OverviewTable {
  if (found.record.hasOldSimulation) return table;
  const counted = [count]
    .flat()
    .map((own) => ({ ...own, figures: cases.map((row) => found.figure(row, undefined, {}, own.quantity).at(0)) }))
    .filter(({ figures, isWorthShowing }) => {
      const counts = figures.filter((_, at) => cases[at]).map((figure) => figure?.estimate);
      return figures.some(Boolean) && (isWorthShowing?.(counts) ?? true);
    });
  const cell = cases.find(Boolean)?.cell;
  if (cell === undefined || counted.length === 0) return table;

  const countColumn = table.barColumn + 1;
  const inserted = <Item>(items: readonly Item[], added: readonly Item[]): Item[] =>
    items.toSpliced(countColumn, 0, ...added);
  const columns = counted.map(
    ({ quantity }): TableColumn => ({
      quantity: quantity.id,
      better: null,
      isSpeed: false,
      isCount: true,
      ...(table.columns[table.barColumn].isSimulated && { isSimulated: true }),
    }),
  );
  const rows = table.rows.map((row, at) => {
    const figures = counted.map((own) => own.figures[at]);
    const ids = figures.map((figure) => figure?.cells[0] ?? null);
    return {
      ...row,
      values: inserted(row.values, figures.map(countText)),
      cells: inserted(row.cells, ids),
      figures: inserted(
        row.figures,
        figures.map((figure) => figure ?? null),
      ),
    };
  });
  // A row that ignores a swept parameter has its smallest value throughout.
  const value = Math.max(...cases.map((row) => (row && sweepValue(row.cell, sweeps)) ?? 0));
  const scope = table.heads.length > 1 ? ` (with ${paramText(sweeps, value)})` : '';
  const operation = singular(operationsText([cell]));
  const meanings = counted.map(({ meaning }) => `${meaning(operation)}${scope}.`);
  const { onScreen } = table;
  return {
    ...table,
    heads: inserted(
      table.heads,
      counted.map(({ name }) => name),
    ),
    columns: inserted(table.columns, columns),
    rows,
    notes: [...meanings, ...table.notes],
    ...(onScreen && { onScreen: { ...onScreen, notes: [...onScreen.notes, ...meanings] } }),
    countColumn,
  };
}

export function countText(figure: Figure | undefined): string {
  if (figure === undefined) return '–';
  if (figure.unit !== '') return statedValue(figure);
  return figure.estimate < MIN_SHOWN_COUNT ? `<${MIN_SHOWN_COUNT}` : twoDigits(figure.estimate);
}
