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
  const table = grids.findIndex((grid) => grid.spec === spec || grid.replaced?.some((other) => other.spec === spec));
  // A selector for a replaced table finds only the cases that this table would have shown.
  const replaced = grids[table]?.replaced?.find((grid) => grid.spec === spec);
  const scope = replaced && new Set(entriesOf(replaced).map(({ row }) => row.cell.id));
  const entries = (grids[table]?.rows ?? []).flatMap(({ name, entries: own }, line) =>
    own.flatMap((entry, column) => (entry?.figure ? { ...entry, name, table, column, line } : [])),
  );
  const matches = (entry: Placed): boolean =>
    (quantity === COST ? showsSpeed(entry) : entry.part.quantity === quantity) &&
    (scope?.has(entry.row.cell.id) ?? true) &&
    isRankable(entry.row.cell, found.record) &&
    (fits?.(entry) ?? true) &&
    pickAll(found, merged(entry.part, filter)).some(({ cell }) => cell.id === entry.row.cell.id);
  const order = take === 'worst' ? -1 : 1;
  return entries.filter(matches).sort((a, b) => b.column - a.column || order * (speedOf(b) - speedOf(a)));
}

/** No measurement influences this order. */
export function inPlannedOrder({ record }: Findings, entries: readonly Placed[]): Placed[] {
  return record.cells.flatMap(({ id }) => entries.filter(({ row }) => row.cell.id === id));
}
