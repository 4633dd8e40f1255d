/**
 * The lab of a user's message or request has a table of several quantities, such as CPU times and latencies. No single
 * speed stands for it, so a comparison shows each side's own table.
 */

import { listed } from '../../../io/counted.ts';
import { labNames } from '../../../lab/find.ts';
import type { LabResult } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { shownTable } from '../../../results/values/overview-table.ts';
import { MISSING_MARK, type ShownRow, type ShownTable, tableFromColumns } from '../../../results/values/shown-table.ts';
import { recordsOf } from '../runs/common-distance.ts';
import type { Side } from '../runs/read-sides.ts';
import { columnKey, fullRowName, storedAcrossRuns } from './stored-values.ts';

export interface OwnTables {
  /** Has a group of rows for each side. */
  readonly table: ShownTable;
  /** Names each side's best row, by the table's main column. */
  readonly sentence: string;
}

interface SideTable {
  readonly side: string;
  readonly table: ShownTable;
}

/** Returns nothing unless all runs are of one lab that is not built in, and each side has such a table. */
export function ownTables(sides: readonly Side[], titles: readonly string[]): OwnTables | undefined {
  const [lab, ...otherLabs] = new Set(sides.flatMap(recordsOf).map((record) => record.lab.name));
  if (otherLabs.length > 0 || labNames().includes(lab)) return undefined;
  const tables = sides.flatMap((side, at) => {
    const table = tableOfRuns(recordsOf(side));
    return table ? { side: titles[at], table } : [];
  });
  return tables.length === sides.length ? { table: stacked(tables), sentence: bestRowSentence(tables) } : undefined;
}

/** Returns the first table of the latest run, with the values of all runs, if its columns are different quantities. */
function tableOfRuns(runs: readonly LabResult[]): ShownTable | undefined {
  const latest = runs.findLast(({ complete }) => complete) ?? runs[runs.length - 1];
  const table = latest.overview.tables.at(0);
  const quantities = new Set(table?.columns.flatMap(({ quantity, isCount }) => (isCount ? [] : (quantity ?? []))));
  if (table === undefined || quantities.size < 2 || table.columns[table.barColumn].isSpeed) return undefined;
  const rows = table.rows.map((row) => {
    const figures = row.figures.map((_, at) => storedAcrossRuns(runs, table, row, at));
    // A word such as `saturated` stands in place of its value.
    const isRestated = (at: number): boolean => figures[at] !== row.figures[at] && !row.isUnranked;
    const values = figures.map((figure, at) => (figure && isRestated(at) ? statedValue(figure) : row.values[at]));
    return { ...row, figures, values };
  });
  return shownTable(latest, { ...table, rows });
}

function stacked(tables: readonly SideTable[]): ShownTable {
  const [title, ...otherTitles] = new Set(tables.map(({ table }) => table.title));
  const rows = tables.flatMap(({ side, table }) =>
    table.rows.map((row) => ({
      name: fullRowName(row),
      group: otherTitles.length > 0 ? `${side}: ${table.title}` : side,
      row,
      table,
    })),
  );
  const heads = new Map(tables.flatMap(({ table }) => table.heads.map((head, at) => [columnKey(table, at), head])));
  const columns = [...heads].map(([key, head]) => {
    const values = rows.map(({ row, table }) => {
      const at = table.heads.findIndex((_, own) => columnKey(table, own) === key);
      const text = row.values[at] ?? MISSING_MARK;
      return text === MISSING_MARK ? null : { text, figure: row.figures[at] ?? undefined };
    });
    return { head, values };
  });
  const names = rows.map(({ name, group }) => ({ name, group }));
  return tableFromColumns(otherTitles.length > 0 ? 'The table of each run' : title, names, columns, {
    notes: [...new Set(tables.flatMap(({ table }) => table.onScreen?.marks ?? []))],
    background: notesOf(tables),
  });
}

/** A note names its side unless all have it. */
function notesOf(tables: readonly SideTable[]): string[] {
  const isShared = (note: string): boolean => tables.every(({ table }) => table.notes.includes(note));
  const own = tables.flatMap(({ side, table }) =>
    table.notes.filter((note) => !isShared(note)).map((note) => `${side}: ${note}`),
  );
  return [...tables[0].table.notes.filter(isShared), ...own];
}

/** `The best value for “total CPU” is 910 ns on a (channel()) and 2.1 µs on b (postMessage).` */
function bestRowSentence(tables: readonly SideTable[]): string {
  const [{ table: first }] = tables;
  const main = columnKey(first, first.barColumn);
  const clauses = tables.flatMap(({ side, table }) => {
    const at = table.heads.findIndex((_, own) => columnKey(table, own) === main);
    const best = at < 0 ? undefined : bestRow(table, at);
    return best ? `${best.values[at]} for ${side} (${fullRowName(best)})` : [];
  });
  if (clauses.length < 2) return 'These runs have no main value in common, so the table shows the results of each.';
  return `The best “${first.heads[first.barColumn]}” is ${listed(clauses)}.`;
}

function bestRow({ rows, columns }: ShownTable, column: number): ShownRow | undefined {
  const { better } = columns[column];
  if (better === null) return undefined;
  const ranked = rows.flatMap((row) => {
    const figure = row.figures[column];
    return figure && !row.isUnranked && !figure.marks.includes('saturated') ? { row, value: figure.estimate } : [];
  });
  return ranked.sort((a, b) => (better === 'lower' ? a.value - b.value : b.value - a.value)).at(0)?.row;
}
