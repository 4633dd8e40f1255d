/** The values of a table that only its own lab could compute, as the runs of one side have stored them. */
import type { LabResult, OverviewTable, TableRow, TableValue } from '../../../results/format/schema.ts';
import { acrossRuns } from '../../../results/values/case-value.ts';
import type { ShownTable } from '../../../results/values/shown-table.ts';
import { median } from '../../../stats/median.ts';

/** The rows of two groups may share a name: `postMessage, in batches of 1 ms`. */
export function fullRowName({ name, group }: Pick<TableRow, 'name' | 'group'>): string {
  return group === undefined ? name : `${name}, ${group}`;
}

/** Returns a value of one run's table across all runs that have it: their geometric mean, or the median if a value is 0. */
export function storedAcrossRuns(
  runs: readonly LabResult[],
  table: OverviewTable,
  row: TableRow,
  column: number,
): TableValue | null {
  const value = row.figures[column];
  const all = runs.flatMap(({ overview }) => {
    const own = overview.tables.find(({ title }) => title === table.title);
    const at = own?.heads.findIndex((_, other) => columnKey(own, other) === columnKey(table, column)) ?? -1;
    return own?.rows.find((line) => fullRowName(line) === fullRowName(row))?.figures[at] ?? [];
  });
  if (value === null || all.length < 2) return value;
  const estimates = all.map(({ estimate }) => estimate);
  if (estimates.every((estimate) => estimate > 0)) return { ...value, ...acrossRuns(all) };
  return { ...value, estimate: median(estimates), low: null, high: null };
}

/** Equal for the columns of two runs' tables that show the same. */
export function columnKey({ heads, columns }: Pick<ShownTable, 'heads' | 'columns'>, at: number): string {
  return JSON.stringify([heads[at], columns[at].quantity]);
}
