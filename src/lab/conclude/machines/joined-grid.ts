/** Joins the machines' versions of a table, so that equal cases share a row and a column. */
import { differOnlyInAlgorithm, isOversubscribed } from '../../../compare/cases.ts';
import type { Match } from '../../../compare/match-cells.ts';
import { counted } from '../../../io/counted.ts';
import { singular } from '../../../io/quantity.ts';
import { isRankable } from '../../../results/caveats/ranking-rule.ts';
import type { Cell } from '../../../results/format/schema.ts';
import type { SummaryRow } from '../../../results/values/summary.ts';
import type { Entry, Part, TableSpec } from '../overview.ts';
import { barColumnOf, countIn, entriesOf, type Grid } from '../overview-tables.ts';
import { COST, RATE, SPEED } from '../quantities.ts';
import { entryFor, type MachineScreen, rowWithId } from './machine-screen.ts';

/** One machine's values in a column, by row. */
type Entries = readonly (Entry | undefined)[];

export interface JoinedColumn {
  readonly key: string;
  readonly part: Part;
  /** On a curve, all values of a column have this thread count. */
  readonly threads: number | undefined;
  /** Whether the table of some machine has its bars here. */
  readonly hasBars: boolean;
  readonly entries: ReadonlyMap<MachineScreen, Entries>;
}

export interface JoinedGrid {
  readonly spec: TableSpec;
  readonly rows: readonly string[];
  readonly columns: readonly JoinedColumn[];
}

interface Source {
  readonly screen: MachineScreen;
  readonly grid: Grid;
}

interface SourceEntry {
  readonly screen: MachineScreen;
  readonly entry: Entry;
}

/** Returns the tables in the order of the first screen that has them. Those with a single machine or row come last. */
export function joinGrids(screens: readonly MachineScreen[], matches: readonly Match[]): JoinedGrid[] {
  const sources = screens.flatMap((screen) => screen.grids.map((grid) => ({ screen, grid })));
  const joined: JoinedGrid[] = [];
  for (const versions of Map.groupBy(sources, ({ grid }) => grid.spec.name).values()) {
    const [{ screen, grid }] = versions;
    const shown = joined.flatMap(({ columns }) => columns.flatMap(({ entries }) => entries.get(screen) ?? []));
    // A run with other flags may show the same values under another title.
    const isRepeat = screen !== screens[0] && entriesOf(grid).every((entry) => shown.some(isSameValue(entry)));
    if (isRepeat) continue;
    // A table shows JavaScript if the run has it, but another machine may have only WebAssembly.
    const byBackend = [...Map.groupBy(versions, ({ grid }) => entriesOf(grid)[0].row.cell.backend).values()];
    const candidates = byBackend.map((alike) => joinVersions([...new Set([...alike, ...versions])], screens, matches));
    joined.push(candidates.sort((a, b) => machineCount(b) - machineCount(a))[0]);
  }
  const rank = (grid: JoinedGrid): number => (machineCount(grid) > 1 ? Math.min(2, grid.rows.length) : 0);
  return joined.sort((a, b) => rank(b) - rank(a));
}

function isSameValue({ row, figure }: Entry): (other: Entry | undefined) => boolean {
  return (other) => other?.row.cell.id === row.cell.id && other.figure?.estimate === figure?.estimate;
}

export function machineCount({ columns }: Pick<JoinedGrid, 'columns'>): number {
  return new Set(columns.flatMap(({ entries }) => [...entries.keys()])).size;
}

/** Returns the parameter of which each column has another value, if there is one. */
export function sweptParam({ columns }: JoinedGrid, { found: { record } }: MachineScreen): string | undefined {
  const cells = columns.map(({ entries }) => [...entries.values()].flat().flatMap((entry) => entry?.row.cell ?? []));
  const axes = record.sections.flatMap(({ x }) => (x === null || x === 'threads' ? [] : x));
  const valuesOf = (axis: string): number[] =>
    cells.map((own) => Math.max(...own.flatMap(({ params }) => params[axis] ?? [])));
  return axes.find(
    (axis) => columns.length > 1 && new Set(valuesOf(axis).filter(Number.isFinite)).size === columns.length,
  );
}

/** Returns what identifies a column on every machine. */
export function columnIdentity({ screen, grid }: Source, at: number): Pick<JoinedColumn, 'key' | 'part' | 'threads'> {
  const { spec, columns, rows } = grid;
  const part = columns[at];
  const [{ row }] = rows.flatMap(({ entries }) => entries[at] ?? []);
  const declared = spec.columns?.indexOf(part) ?? -1;
  const isCurve = spec.byThreads ? declared < 0 : spec.sweeps === 'threads';
  if (!isCurve || isOversubscribed(row.cell, screen.found.record))
    return { key: part.name ?? `column ${declared}`, part, threads: undefined };
  const name = counted(countIn(spec, row.cell), singular(spec.countedBy ?? 'threads'));
  return { key: name, part: { name }, threads: row.cell.threads };
}

/** The first version decides the order of the rows, and the backend. */
function joinVersions(
  versions: readonly Source[],
  screens: readonly MachineScreen[],
  matches: readonly Match[],
): JoinedGrid {
  const backends = new Set(entriesOf(versions[0].grid).map(({ row }) => row.cell.backend));
  const hasBackend = (entry: Entry | undefined): boolean => entry !== undefined && backends.has(entry.row.cell.backend);
  const lines = versions.flatMap(({ grid }) => grid.rows).filter(({ entries }) => entries.some(hasBackend));
  const rows = [...new Set(lines.map(({ name }) => name))];
  const all = versions.flatMap((source) =>
    source.grid.columns.map((_, at) => ({ ...source, ...columnIdentity(source, at), at })),
  );
  const columns = [...Map.groupBy(all, ({ key }) => key).values()].map((alike): JoinedColumn => {
    const [{ key, part, threads }] = alike;
    const byRow = rows.map((name) =>
      alike.flatMap(({ screen, grid, at }) => {
        const entry = grid.rows.find((row) => row.name === name)?.entries[at];
        return entry && (part.backend || hasBackend(entry)) ? { screen, entry } : [];
      }),
    );
    const filled = screens
      .map((screen) => [screen, byRow.map((sources) => entryOn(screen, sources, alike[0], matches))] as const)
      .filter(([, entries]) => entries.some(Boolean));
    const hasBars = alike.some(({ screen, grid, at }) => at === barColumnOf(screen.found, grid));
    return { key, part, threads, hasBars, entries: withEqualThreads(filled) };
  });
  const position = ({ threads }: JoinedColumn): number => threads ?? Number.MAX_SAFE_INTEGER;
  const filled = columns.filter(({ entries }) => entries.size > 0).sort((a, b) => position(a) - position(b));
  return { spec: versions[0].grid.spec, rows, columns: filled };
}

/** Returns the value from the machine's own table, or else from its case that matches another machine's value. */
function entryOn(
  screen: MachineScreen,
  sources: readonly SourceEntry[],
  column: Pick<JoinedColumn, 'part' | 'threads'>,
  matches: readonly Match[],
): Entry | undefined {
  const model = sources.at(0);
  if (model === undefined) return undefined;
  const own = sources.find((source) => source.screen === screen)?.entry;
  if (own?.row.cell.backend === model.entry.row.cell.backend) return own;

  return measuredLike(screen, model.entry, (cell) => {
    const matching = matches
      .filter(({ occurrences }) => occurrences[model.screen.side].at(0)?.cell.id === cell.id)
      .flatMap(({ occurrences }) => occurrences[screen.side])
      .at(0)?.cell;
    // Only a column without a name is headed by each machine's own thread count.
    if (matching?.threads === cell.threads || column.part.name === undefined) return matching;
    const placed = matching ?? (column.threads === undefined ? undefined : cell);
    return placed && withThreadsOf(cell, placed, screen);
  });
}

/** A larger machine takes the first one's thread counts if it has measured all the column's cases with them. */
function withEqualThreads(columns: readonly (readonly [MachineScreen, Entries])[]): Map<MachineScreen, Entries> {
  const models = columns.at(0)?.[1] ?? [];
  const counts = new Set(models.map((model) => model?.row.cell.threads));
  const reduced = (screen: MachineScreen, entry: Entry, model: Entry | undefined): Entry | undefined => {
    const { cell } = entry.row;
    if (model === undefined) return counts.has(cell.threads) ? entry : undefined;
    if (cell.threads === model.row.cell.threads) return entry;
    if (isOversubscribed(cell, screen.found.record)) return undefined;
    const baseline = model.than ?? model.row;
    return measuredLike(screen, entry, (own) => withThreadsOf((own === cell ? model.row : baseline).cell, own, screen));
  };
  return new Map(
    columns.map(([screen, entries]) => {
      const equal = entries.map((entry, at) => entry && reduced(screen, entry, models[at]));
      return [screen, equal.every((entry, at) => entry || !entries[at]) ? equal : entries];
    }),
  );
}

/** Returns the machine's case with the work and the threads of `model`, and with the placement policy of `placed`. */
function withThreadsOf(model: Cell, placed: Cell, { found: { record } }: MachineScreen): Cell | undefined {
  const wanted = { ...model, placement: placed.placement };
  return record.cells.find(
    (cell) => cell.subject === model.subject && differOnlyInAlgorithm(cell, wanted) && !isOversubscribed(cell, record),
  );
}

/** Returns the value of other cases. A lab may have computed any further quantity for one run only. */
function measuredLike(
  { found }: MachineScreen,
  { part, row, than }: Entry,
  counterpart: (cell: Cell) => Cell | undefined,
): Entry | undefined {
  if (!isPlainSpeed(part)) return undefined;
  const rows = (than ? [row, than] : [row]).map(({ cell }) => rowWithId(found, counterpart(cell)?.id));
  const isUsable = (own: SummaryRow | undefined): boolean => own !== undefined && isRankable(own.cell, found.record);
  return rows.every(isUsable) ? entryFor(found, part, rows[0], rows[1]) : undefined;
}

/** Returns whether the value is a case's own time, rate or speedup. */
export function isPlainSpeed({ quantity = COST, text }: Part): boolean {
  return [COST, RATE, SPEED].includes(quantity) && text === undefined;
}
