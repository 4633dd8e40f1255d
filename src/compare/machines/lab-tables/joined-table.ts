/** A lab's table with a column for each machine. The lab's own code prints the values and words the notes. */

import { counted, listed } from '../../../io/counted.ts';
import { withUnrankedLast } from '../../../lab/conclude/experiment/unranked-rows.ts';
import { rowWithId } from '../../../lab/conclude/findings.ts';
import type { Entry } from '../../../lab/conclude/overview.ts';
import { sharesOneCpu } from '../../../lab/conclude/overview-scheduling.ts';
import { tableOf } from '../../../lab/conclude/overview-tables.ts';
import {
  entryText,
  isNoisy,
  isPlainSpeed,
  LOWER_BOUND_NOTE,
  speedOf,
  storedValue,
} from '../../../lab/conclude/overview-values.ts';
import { sentencesOf } from '../../../report/page/first-mention.ts';
import { NOISY_NOTE, noisyNote } from '../../../results/caveats/noisy-value.ts';
import type { LabResult, OverviewTable } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { withDetails } from '../../../results/text/row-label.ts';
import { BACKEND_NAMES } from '../../../results/text/series-style.ts';
import { shownTable } from '../../../results/values/overview-table.ts';
import { shownFigure, sourceOf, withMark } from '../../../results/values/shown-figure.ts';
import { preciseText, type ShownValue } from '../../../results/values/shown-table.ts';
import type { Occurrence } from '../../shared/cases/cases.ts';
import { differenceIn, leadOfCase } from '../../shared/cases/key-rows.ts';
import type { MovedLab } from '../../shared/runs/common-distance.ts';
import type { KeyRow, LabComparison } from '../../shared/schema.ts';
import {
  differenceLegend,
  differingThreads,
  markedName,
  type SpeedRow,
  type SpeedTable,
  speedTable,
  withThreadCounts,
} from '../../shared/tables/speed-table.ts';
import { columnIdentity, type JoinedColumn, type JoinedGrid, ownColumns } from './joined-grid.ts';
import type { MachineScreen } from './machine-screen.ts';
import { quantityText } from './quantity-words.ts';

export interface Machines {
  readonly titles: readonly string[];
  /** A smaller difference counts as none. */
  readonly floor: number;
  readonly movedLabs: readonly MovedLab[];
  /** The machine with the fewest CPUs comes first. */
  readonly screens: readonly MachineScreen[];
}

type Context = Machines & { readonly comparison: LabComparison };

/** One machine's part of the joined table. */
interface Printed {
  readonly screen: MachineScreen;
  readonly table: OverviewTable;
  /** The joined column of each of the table's columns; `null` for those of the counts. */
  readonly columns: readonly (JoinedColumn | null)[];
}

/** The lab's table with the values of one machine. */
export interface MachineValues {
  readonly record: LabResult;
  readonly table: OverviewTable;
}

/** The rows that stand for one column of the lab's table. */
interface Group {
  readonly name: string;
  readonly rows: readonly SpeedRow[];
  /** The screen has room only for the groups with the highest priority. */
  readonly priority: number;
}

/** The screen shows further groups only up to so many rows. */
const MAX_SCREEN_ROWS = 12;

/**
 * Each column of the lab's table becomes a group of rows, so that the columns are free for the machines.
 *
 * @param cited - the columns from which findings take their values.
 */
export function joinedTable(joined: JoinedGrid, cited: ReadonlySet<JoinedColumn>, context: Context): SpeedTable {
  const inOrder = context.screens.toSorted((a, b) => a.side - b.side);
  const printed = inOrder.flatMap((screen) => printOn(screen, joined) ?? []);
  const groups = joined.columns.map((column) =>
    withSharedCount(groupOf(column, joined, printed, cited.has(column), context), column, joined),
  );
  const onScreen = screenGroups(groups);
  const all = [...groups, ...countGroups(printed, joined.rows, context)];
  const rows = all.flatMap((group) =>
    group.rows.map((row) => ({
      ...row,
      ...(all.length > 1 && { group: group.name }),
      isInReportOnly: !onScreen.includes(group),
    })),
  );
  // A machine's own title may give its thread count.
  const [ownTitle, ...otherTitles] = new Set(printed.map(({ table }) => table.title));
  const name = (joined.spec.byThreads || otherTitles.length > 0 ? joined.spec.name : ownTitle) + (joined.suffix ?? '');
  const title = withDetails(name, [all.length > 1 ? '' : all[0].name, measureText(joined)].filter(Boolean));
  const screenColumns = joined.columns.filter((_, at) => onScreen.includes(groups[at]));
  const table = speedTable(title, rows, context.comparison, {
    notes: markNotes({ ...joined, columns: screenColumns }, context),
    background: [...markNotes(joined, context), ...notesOf(printed, context)],
  });
  return { ...table, seriesBars: 'by group' };
}

function groupOf(
  column: JoinedColumn,
  joined: JoinedGrid,
  printed: readonly Printed[],
  isCited: boolean,
  context: Context,
): Group {
  const ownRows = printed.flatMap(({ table }) => table.rows);
  const rows = joined.rows.flatMap((name, at): SpeedRow[] => {
    const runs = runsAt(column, at, context);
    const bySide = runs.map((_, side) => {
      const screen = context.screens.find((own) => own.side === side);
      return screen ? valueOn(screen, column, at, joined) : null;
    });
    if (bySide.every((value) => value === null)) return [];
    const { detail, isUnranked } = ownRows.find((row) => row.name === name && row.detail) ?? {};
    const differs = differenceAt(column, at, context);
    const lead =
      hasTimes(column, at) && hasEqualThreads(column, at)
        ? leadOfCase(runs, context.movedLabs, context.comparison)
        : undefined;
    return [
      {
        name: markedName(name, { differs }),
        label: name,
        threads: column.threads,
        differs,
        detail,
        isUnranked,
        bySide,
        runs,
        lead,
      },
    ];
  });
  const heads = printed.flatMap(({ table, columns }) => table.heads[columns.indexOf(column)] ?? []);
  const name = column.part.name ?? [...new Set(heads)].join(' vs. ');
  const clear = rows.filter(({ lead }) => lead?.verdict === 'faster').length;
  // The answer is about the groups in which one machine is mostly faster.
  const priority = (2 * clear > rows.length ? 4 * clear : 0) + 2 * Number(column.hasBars) + Number(isCited);
  return withThreads({ name, rows, priority }, column.part.name !== undefined);
}

/** Names the thread counts that differ: in the group's name if they are the same in all its rows, or else in each row. */
function withThreads(group: Group, isNamed: boolean): Group {
  const counts = group.rows.map(({ runs }) => runs.map((own) => own.at(0)?.cell.threads));
  const isUniform = counts[0]?.every((_, side) => new Set(counts.flatMap((own) => own[side] ?? [])).size <= 1);
  if (isUniform) {
    const bySide = counts[0].map((_, side) => counts.map((own) => own[side]).find(Boolean));
    const name = group.name === '' ? (differingThreads(bySide) ?? '') : withThreadCounts(group.name, bySide);
    return isNamed ? { ...group, name } : group;
  }
  const rows = group.rows.map((row, at) => {
    const count = counts[at].find(Boolean);
    const isOther = !isNamed && count !== undefined && count !== counts[0].find(Boolean);
    const text = differingThreads(counts[at]) ?? (isOther ? counted(count, 'thread') : undefined);
    return text === undefined ? row : { ...row, name: `${row.name} (${text})` };
  });
  return { ...group, rows };
}

/** Where other workloads have a count for each machine, one that all machines ran with the same count says so. */
function withSharedCount(group: Group, column: JoinedColumn, joined: JoinedGrid): Group {
  const countsIn = ({ entries }: JoinedColumn): Set<number> =>
    new Set([...entries.values()].flatMap((own) => own.flatMap((entry) => entry?.row.cell.threads ?? [])));
  const [count, ...others] = countsIn(column);
  const hasFewerThanMachine =
    column.entries.size > 1 && [...column.entries.keys()].some(({ found }) => found.cpus > count);
  const isUnsaid =
    column.threads === undefined && ownColumns(joined).includes(column) && others.length === 0 && count > 1;
  const isAmongUnequal = joined.columns.some((other) => countsIn(other).size > 1);
  return isUnsaid && hasFewerThanMachine && isAmongUnequal
    ? { ...group, name: `${group.name}, ${counted(count, 'thread')}` }
    : group;
}

function screenGroups(groups: readonly Group[]): Group[] {
  const shown: Group[] = [];
  // Of a curve's equally important points, that with the most threads tells the most.
  const threadsOf = ({ rows }: Group): number => rows.at(0)?.threads ?? 0;
  for (const group of groups.toSorted((a, b) => b.priority - a.priority || threadsOf(b) - threadsOf(a))) {
    const rows = [...shown, group].flatMap((own) => own.rows).length;
    if (shown.length === 0 || rows <= MAX_SCREEN_ROWS) shown.push(group);
  }
  return shown;
}

/** Parameters may grow with the thread count, which the table names. */
function differenceAt(column: JoinedColumn, row: number, context: Context): KeyRow['differs'] {
  const difference = differenceIn(runsAt(column, row, context).flat());
  return difference === 'code' || hasEqualThreads(column, row) ? difference : undefined;
}

function entriesOn(screen: MachineScreen, { columns }: JoinedGrid): Entry[] {
  return columns.flatMap(({ entries }) =>
    (entries.get(screen) ?? []).flatMap((own) => withRunSpread(screen, own) ?? []),
  );
}

/** `items per second, in WebAssembly`. Columns with other quantities name these themselves. */
function measureText({ columns, suffix }: JoinedGrid): string {
  const entries = columns.flatMap((column) => [...column.entries.values()].flat()).filter((own) => own !== undefined);
  const [backend, ...others] = new Set(entries.map(({ row }) => row.cell.backend));
  const isNamedElsewhere = suffix !== undefined || columns.every(({ part }) => part.namesBackend);
  const isNamed = backend !== undefined && others.length === 0 && !isNamedElsewhere;
  return [quantityText(entries), isNamed && `in ${BACKEND_NAMES[backend]}`].filter(Boolean).join(', ');
}

function markNotes(joined: JoinedGrid, context: Context): string[] {
  const { screens, titles } = context;
  const differences = joined.columns.flatMap((column) => joined.rows.map((_, at) => differenceAt(column, at, context)));
  const entries = screens.flatMap((screen) => entriesOn(screen, joined));
  const onOneCpu = screens.filter((screen) => sharesOneCpu(screen.found, entriesOn(screen, joined)));
  const notes = [
    entries.some(isNoisy) && NOISY_NOTE,
    entries.some(({ figure }) => figure?.isLowerBound) && LOWER_BOUND_NOTE,
    entries.some(({ figure }) => figure === undefined) && 'A lone ? marks an unknown value.',
    onOneCpu.length > 0 && `On ${listed(onOneCpu.map(({ side }) => titles[side]))}, the threads share one CPU.`,
    ...differenceLegend(differences),
  ];
  return notes.filter((note) => note !== false);
}

/** Returns the lab's own columns in which a side has several strategies. */
export function shadedValues(grid: JoinedGrid, screens: Machines['screens'], side: number): MachineValues | undefined {
  const screen = screens.find((own) => own.side === side);
  if (screen === undefined) return undefined;
  const columns = ownColumns(grid).filter(({ entries }) => (entries.get(screen) ?? []).filter(Boolean).length > 1);
  const printed = printOn(screen, { ...grid, columns });
  return printed && { record: screen.found.record, table: printed.table };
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
    .map((name, at) => ({
      name,
      entries: columns.map(({ entries }) => withRunSpread(screen, entries.get(screen)?.[at])),
    }))
    .filter(({ entries }) => entries.some(Boolean));
  if (rows.length === 0) return undefined;
  const offCurve = columns.filter(({ threads }) => threads === undefined).map(({ part }) => part);
  const grid = { spec: { ...joined.spec, columns: offCurve }, columns: columns.map(({ part }) => part), rows };
  const table = withUnrankedLast(screen.found, tableOf(screen.found, grid));
  const remaining = columns.values();
  return {
    screen,
    table,
    columns: table.columns.map(({ isCount }) => (isCount ? null : (remaining.next().value ?? null))),
  };
}

/** The confidence interval of two runs is wide however well they agree, so their own spread says whether a value is noisy. */
function withRunSpread({ ofRuns }: MachineScreen, entry: Entry | undefined): Entry | undefined {
  if (entry === undefined || ofRuns === undefined) return entry;
  const values = ofRuns.flatMap(({ found }) => rowWithId(found, entry.row.cell.id)?.median ?? []);
  return { ...entry, row: { ...entry.row, low: Math.min(...values), high: Math.max(...values) } };
}

function valueOn(screen: MachineScreen, column: JoinedColumn, row: number, joined: JoinedGrid): ShownValue | null {
  const entries = column.entries.get(screen) ?? [];
  const entry = withRunSpread(screen, entries[row]);
  if (entry === undefined) {
    const { key } = joined.columns.find(({ shared }) => shared === column) ?? column;
    const other = ownEntry(screen, joined.spec.name, joined.rows[row], key);
    const hasItsThreads = entries.some((own) => own?.row.cell.threads === other?.row.cell.threads);
    if (!other?.figure || !hasItsThreads) return null;
    const { cell } = other.row;
    const figure = shownFigure({ ...other.figure, low: null, high: null }, sourceOf([cell]));
    return { text: `${statedValue(figure)} (${cell.backend})`, figure: withMark(figure, 'unranked') };
  }
  const text = entryText(entry, (figure) => preciseText(figure) ?? statedValue(figure));
  const stored = storedValue(screen.found, entry);
  const figure = stored && shownFigure(stored, sourceOf([entry.row.cell]));
  // A word such as `saturated` stands in place of a time, which must get neither a bar nor a value in the CSV file.
  if (figure === null || (hasOwnText(entry) && speedOf(entry) > 0)) return { text };
  // The uncertainty of a simulation is the model's error, and a lab's own text may not be in the figure's unit.
  const hasInterval = !entry.row.cell.simulated && entry.part.text === undefined;
  return { text, figure: hasInterval ? figure : { ...figure, low: null, high: null } };
}

function hasOwnText({ part, row, figure }: Entry): boolean {
  return figure !== undefined && part.text !== undefined && part.text(row, figure) !== statedValue(figure);
}

/** Returns a value of the machine's own table. The joined one lacks it if it is of another backend. */
function ownEntry(screen: MachineScreen, table: string, row: string, column: string): Entry | undefined {
  const grid = screen.grids.find(({ spec }) => spec.name === table);
  const line = grid?.rows.find(({ name }) => name === row);
  return grid && line?.entries.find((_, at) => columnIdentity({ screen, grid }, at).key === column);
}

function hasEqualThreads({ entries }: JoinedColumn, row: number): boolean {
  return new Set([...entries.values()].flatMap((own) => own[row]?.row.cell.threads ?? [])).size === 1;
}

/** Returns a group for each count, such as the handoffs. */
function countGroups(printed: readonly Printed[], names: readonly string[], { titles }: Context): Group[] {
  const heads = new Set(printed.flatMap(({ table }) => countIndices(table).map((at) => table.heads[at])));
  return [...heads].map((head) => {
    const rows = names.map((name): SpeedRow => {
      const bySide = titles.map((_, side) => {
        const own = printed.find(({ screen }) => screen.side === side);
        const table = own && shownTable(own.screen.found.record, own.table);
        const at = table?.heads.indexOf(head) ?? -1;
        const row = table?.rows.find((line) => line.name === name);
        return row?.figures[at]
          ? { text: row.values[at], figure: { ...row.figures[at], low: null, high: null } }
          : null;
      });
      return { name, label: name, bySide, runs: titles.map(() => []) };
    });
    return { name: head, rows: rows.filter(({ bySide }) => bySide.some(Boolean)), priority: 0 };
  });
}

function countIndices({ columns }: OverviewTable): number[] {
  return columns.flatMap(({ isCount }, at) => (isCount ? at : []));
}

/** Only times and rates show which machine is faster. */
function hasTimes({ entries }: JoinedColumn, row: number): boolean {
  const ofRow = [...entries.values()].flatMap((own) => own[row] ?? []);
  return ofRow.some(({ part, than }) => isPlainSpeed(part) && than === undefined);
}

/** A note, or a setting in a caption, names its machines unless all have it. */
function notesOf(printed: readonly Printed[], { comparison }: Context): string[] {
  const notes = printed.flatMap(({ screen, table }) =>
    [table.caption ?? [], table.notes]
      .flat()
      // The table has its own note on noisy values.
      .filter((note) => note !== noisyNote(screen.found.record))
      .flatMap((note) => (note === table.caption ? sentencesOf(note) : note))
      .filter(Boolean)
      .map((text) => ({ text, title: comparison.sides[screen.side].title })),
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
