/** Finds values in a screen's tables. Findings and the choice have no other source, so they say only what a table shows. */
import { isRankable } from '../../results/caveats/ranking-rule.ts';
import type { Findings } from './findings.ts';
import type { Entry, Selector, TableSpec } from './overview.ts';
import type { Grid } from './overview-grid.ts';
import { entriesOf, merged } from './overview-tables.ts';
import { showsSpeed, speedOf } from './overview-values.ts';
import { pickAll } from './pick.ts';
import { COST, type Quantity } from './quantities.ts';

/** An entry with the indices of its table, column and row. */
export interface Placed extends Entry {
  readonly name: string;
  readonly table: number;
  readonly column: number;
  readonly line: number;
}

/**
 * Returns the matching values: those of the last column first, and within a column the fastest.
 *
 * @param home - the table of a selector that names none.
 */
export function select(
  found: Findings,
  grids: readonly Grid[],
  home: TableSpec,
  selector: Selector,
  quantity: Quantity = COST,
): Placed[] {
  const { table: spec = home, take, fits, ...filter } = typeof selector === 'string' ? { subject: selector } : selector;
  const entries = grids.flatMap((grid, table) => entriesFor(spec, grid, table));
  const matches = (entry: Placed): boolean =>
    (quantity === COST ? showsSpeed(entry) : entry.part.quantity === quantity) &&
    isRankable(entry.row.cell, found.record) &&
    (fits?.(entry) ?? true) &&
    pickAll(found, merged(entry.part, filter)).some(({ cell }) => cell.id === entry.row.cell.id);
  const order = take === 'worst' ? -1 : 1;
  return entries
    .filter(matches)
    .sort((a, b) => a.table - b.table || b.column - a.column || order * (speedOf(b) - speedOf(a)));
}

/** A selector for a replaced table finds only the cases that this table would have shown, in whichever table they are. */
function entriesFor(spec: TableSpec, grid: Grid, table: number): Placed[] {
  const source = grid.spec === spec ? grid : grid.replaced?.find((other) => other.spec === spec);
  if (source === undefined) return [];
  const scope = new Set(entriesOf(source).map(({ row }) => row.cell.id));
  return grid.rows.flatMap(({ name, entries }, line) =>
    entries.flatMap((entry, column) =>
      entry?.figure && scope.has(entry.row.cell.id) ? { ...entry, name, table, column, line } : [],
    ),
  );
}

/** No measurement influences this order. */
export function inPlannedOrder({ record }: Findings, entries: readonly Placed[]): Placed[] {
  return record.cells.flatMap(({ id }) => entries.filter(({ row }) => row.cell.id === id));
}
