/** A lab's table with a column for each machine. The lab's own code prints the values and words the notes. */
import type { Occurrence } from '../../../compare/cases.ts';
import { differenceIn, leadOfCase } from '../../../compare/key-rows.ts';
import type { MachineColumn, MachineTable } from '../../../compare/machine-table.ts';
import { intervalLegend } from '../../../compare/mean-words.ts';
import type { LabComparison } from '../../../compare/schema.ts';
import type { PhaseShift } from '../../../compare/suite-phases.ts';
import { DIFFERS_MARK, differenceLegend, leadColumn } from '../../../compare/summary.ts';
import { counted, listed } from '../../../io/counted.ts';
import { isRankable } from '../../../results/caveats/ranking-rule.ts';
import type { OverviewTable } from '../../../results/format/schema.ts';
import { barShares } from '../../../results/values/overview-table.ts';
import { withDeadCodeLast } from '../experiment/dead-code.ts';
import type { Entry } from '../overview.ts';
import { speedOf, tableOf } from '../overview-tables.ts';
import { isPlainSpeed, type JoinedColumn, type JoinedGrid } from './joined-grid.ts';
import type { MachineScreen } from './machine-screen.ts';

export interface Context {
  readonly comparison: LabComparison;
  readonly shifts: readonly PhaseShift[];
  /** The machine with the fewest CPUs comes first. */
  readonly screens: readonly MachineScreen[];
}

/** One machine's part of the joined table. */
interface Printed {
  readonly screen: MachineScreen;
  readonly table: OverviewTable;
  /** The joined column of each of the table's columns; `null` for that of the counts. */
  readonly columns: readonly (JoinedColumn | null)[];
}

/** @param cited - the columns from which findings take their values. */
export function joinedTable(joined: JoinedGrid, cited: ReadonlySet<JoinedColumn>, context: Context): MachineTable {
  const inOrder = context.screens.toSorted((a, b) => a.side - b.side);
  const printed = inOrder.flatMap((screen) => printOn(screen, joined) ?? []);
  const main = mainColumn(joined);
  const columns = joined.columns.flatMap((column) => {
    const values = printed.flatMap((own) => valueColumn(own, column, joined.rows) ?? []);
    const counts = column === joined.columns.findLast(({ hasBars }) => hasBars) ? printed : [];
    return [
      ...(column.hasBars ? withBars(values, column, printed[0].table) : values).map((own) => ({
        ...own,
        isOptional: !column.hasBars && !cited.has(column),
      })),
      ...(column === main ? ratioColumn(column, joined.rows, context) : []),
      ...counts.flatMap((own) => countColumn(own, joined.rows) ?? []),
    ];
  });
  const differences = joined.rows.map((_, at) =>
    joined.columns.flatMap((column) => differenceIn(runsAt(column, at, context).flat()) ?? []),
  );
  const details = printed.flatMap(({ table }) => table.rows);
  return {
    title: joined.spec.byThreads ? joined.spec.name : printed[0].table.title,
    rows: joined.rows.map((name, at) => ({
      name: differences[at].length > 0 ? `${name} ${DIFFERS_MARK}` : name,
      detail: details.find((row) => row.name === name)?.detail,
    })),
    columns,
    isLogarithmic: joined.spec.bars === 'log',
    notes: [...notesOf(printed, context), ...differenceLegend(differences.flat())],
    cases: joined.columns.flatMap((column) => joined.rows.flatMap((_, at) => runsAt(column, at, context).flat())),
  };
}

/** Returns the column with bars that the most machines have. */
export function mainColumn({ columns }: JoinedGrid): JoinedColumn {
  return columns.toSorted((a, b) => Number(b.hasBars) - Number(a.hasBars) || b.entries.size - a.entries.size)[0];
}

/** Returns the case of a value in each run of its machine. */
export function runsOf({ runs }: MachineScreen, entry: Entry | undefined): Occurrence[] {
  return runs.flatMap((record) =>
    record.cells.filter(({ id }) => id === entry?.row.cell.id).map((cell) => ({ cell, record })),
  );
}

/** Returns the runs of a value on each side. */
function runsAt({ entries }: JoinedColumn, row: number, { comparison }: Context): Occurrence[][] {
  return comparison.sides.map((_, side) =>
    [...entries].flatMap(([screen, own]) => (screen.side === side ? runsOf(screen, own[row]) : [])),
  );
}

function printOn(screen: MachineScreen, joined: JoinedGrid): Printed | undefined {
  const columns = joined.columns.filter(({ entries }) => entries.has(screen));
  const rows = joined.rows
    .map((name, at) => ({ name, entries: columns.map(({ entries }) => entries.get(screen)?.[at]) }))
    .filter(({ entries }) => entries.some(Boolean));
  if (rows.length === 0) return undefined;
  const offCurve = columns.filter(({ threads }) => threads === undefined).map(({ part }) => part);
  const grid = { spec: { ...joined.spec, columns: offCurve }, columns: columns.map(({ part }) => part), rows };
  const table = withDeadCodeLast(screen.found, tableOf(screen.found, grid));
  const shown: (JoinedColumn | null)[] = [...columns];
  if (table.countColumn !== undefined) shown.splice(table.countColumn, 0, null);
  return { screen, table, columns: shown };
}

function textsIn({ rows }: OverviewTable, column: number, names: readonly string[]): string[] {
  return names.map((name) => rows.find((row) => row.name === name)?.values[column] ?? '–');
}

/** Thread counts in which the machines differ are named: in the head if the column has only one, or else below each value. */
function valueColumn(own: Printed, column: JoinedColumn, names: readonly string[]): MachineColumn | undefined {
  const at = own.columns.indexOf(column);
  if (at < 0) return undefined;
  const counts = column.entries.get(own.screen)?.map((entry) => entry?.row.cell.threads) ?? [];
  const values = textsIn(own.table, at, names).map((text, row) => {
    const threads = counts[row];
    const isNamed = column.part.name === undefined ? threads === counts.find(Boolean) : hasEqualThreads(column, row);
    return { text, details: threads === undefined || isNamed ? [] : [counted(threads, 'thread')] };
  });
  const [head, { side }] = [own.table.heads[at], own.screen];
  const count = values.flatMap(({ details }) => details).at(0);
  if (count === undefined || new Set(counts.filter(Boolean)).size > 1) return { head, side, values };
  return { head: head ? `${head} (${count})` : count, side, values: values.map(({ text }) => ({ text })) };
}

function hasEqualThreads({ entries }: JoinedColumn, row: number): boolean {
  return new Set([...entries.values()].flatMap((own) => own[row]?.row.cell.threads ?? [])).size === 1;
}

function countColumn({ screen, table }: Printed, names: readonly string[]): MachineColumn | undefined {
  if (table.countColumn === undefined) return undefined;
  const values = textsIn(table, table.countColumn, names).map((text) => ({ text }));
  return { head: table.heads[table.countColumn], side: screen.side, values, isOptional: true, note: table.notes[0] };
}

/** The bars of all machines share one scale. */
function withBars(columns: readonly MachineColumn[], joined: JoinedColumn, table: OverviewTable): MachineColumn[] {
  const entries = [...joined.entries].sort(([a], [b]) => a.side - b.side).flatMap(([, own]) => own);
  const shares = barShares({ ...table, rows: entries.map((entry) => ({ ...table.rows[0], size: speedOf(entry) })) });
  return columns.map(({ values, ...column }, at) => ({
    ...column,
    values: values.map((value, row) => ({ ...value, bar: shares.at(at * values.length + row) })),
  }));
}

/** Only times and rates at equal thread counts show which machine is faster. */
function ratioColumn(column: JoinedColumn, names: readonly string[], context: Context): MachineColumn[] {
  const leads = names.map((_, at) => {
    const entries = [...column.entries.values()].flatMap((own) => own[at] ?? []);
    const runs = runsAt(column, at, context);
    const isComparable =
      entries.length > 1 &&
      hasEqualThreads(column, at) &&
      entries.every(({ part, than }) => isPlainSpeed(part) && than === undefined) &&
      runs.flat().every(({ cell, record }) => isRankable(cell, record) && !cell.simulatedNetwork);
    return isComparable ? leadOfCase(runs, context.shifts) : undefined;
  });
  const rows = leads.filter((lead) => lead !== undefined);
  if (rows.length === 0) return [];
  const ratios = leadColumn(leads, context.comparison, false);
  const interval = intervalLegend(rows);
  return [{ ...ratios, note: `${interval ? `Ratios are judged by their ${interval}.` : ''} ${ratios.note}`.trim() }];
}

/** A note names its machines unless all have it. That of the counts goes with their column. */
function notesOf(printed: readonly Printed[], { comparison }: Context): string[] {
  const notes = printed.flatMap(({ screen, table }) =>
    [table.caption, ...table.notes.slice(table.countColumn === undefined ? 0 : 1)].flatMap((text) =>
      text ? { text, title: comparison.sides[screen.side].title } : [],
    ),
  );
  const byMachines = Map.groupBy(
    Map.groupBy(notes, ({ text }) => text),
    ([, alike]) => (alike.length === printed.length ? '' : `${listed(alike.map(({ title }) => title))}: `),
  );
  // The notes about all machines come first, so that none follows a machine's name.
  return [...byMachines]
    .sort(([a], [b]) => Number(a !== '') - Number(b !== ''))
    .map(([machines, own]) => machines + own.map(([text]) => text).join(' '));
}
