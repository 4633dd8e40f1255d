import type { ShownTable } from '../../src/results/values/shown-table.ts';

/** Returns the table with only the named rows. @throws Error if it lacks one of them. */
export function withRows(table: ShownTable, names: readonly string[]): ShownTable {
  const rows = names.map((name) => {
    const row = table.rows.find((one) => one.name === name);
    if (row === undefined) throw new Error(`The table “${table.title}” has no row for ${name}. Record a default run.`);
    return row;
  });
  return { ...table, rows };
}
