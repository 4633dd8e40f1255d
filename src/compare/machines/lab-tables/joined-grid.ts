/** Joins the machines' versions of a table, so that equal cases share a row and a column. */

import { counted } from '../../../io/counted.ts';
import { singular } from '../../../io/quantity.ts';
import { rowWithId } from '../../../lab/conclude/findings.ts';
import type { Entry, Part, TableSpec } from '../../../lab/conclude/overview.ts';
import type { Grid } from '../../../lab/conclude/overview-grid.ts';
import { barColumnOf, countIn, entriesOf } from '../../../lab/conclude/overview-tables.ts';
import { isPlainSpeed } from '../../../lab/conclude/overview-values.ts';
import { sectionIdsOf } from '../../../lab/conclude/pick.ts';
import { exclusionOf } from '../../../results/caveats/ranking-rule.ts';
import type { Cell } from '../../../results/format/schema.ts';
import { BACKEND_NAMES } from '../../../results/text/series-style.ts';
import { siteOf } from '../../../results/values/case-site.ts';
import { casesOf, isOversubscribed } from '../../shared/cases/cases.ts';
import type { Match } from '../../shared/cases/match-cells.ts';
import { sweepKey } from '../../shared/cases/thread-sweeps.ts';
import type { MachineScreen } from './machine-screen.ts';
import { entryFor } from './stored-grid.ts';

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
  /** If the machines differ in its thread count, this column has the same work at a count that they share. */
  readonly shared?: JoinedColumn | undefined;
}

export interface JoinedGrid {
  readonly spec: TableSpec;
  /** It names the backend of a table's second version. */
  readonly suffix?: string;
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
  // A run may show a winner that its short series cannot decide.
  const all = [...screens, ...screens.flatMap(({ ofRuns = [] }) => ofRuns)];
  const sources = all.flatMap((screen) => screen.grids.map((grid) => ({ screen, grid })));
  const joined: JoinedGrid[] = [];
  for (const versions of Map.groupBy(sources, ({ grid }) => grid.spec.name).values()) {
    const [{ screen, grid }] = versions;
    const shown = joined.flatMap(({ columns }) => columns.flatMap(({ entries }) => entries.get(screen) ?? []));
    // A run with other flags may show the same values under another title.
    const isRepeat = screen !== screens[0] && entriesOf(grid).every((entry) => shown.some(isSameValue(entry)));
    if (isRepeat) continue;
    // A table of a single run may have no value in its series.
    joined.push(...joinByBackend(versions, screens, matches).filter((own) => machineCount(own) > 0));
  }
  const rank = (grid: JoinedGrid): number => (machineCount(grid) > 1 ? Math.min(2, grid.rows.length) : 0);
  // A further machine's quick run does not displace the table of all workloads, and neither displaces the curves of two machines.
  const leads = ({ spec }: JoinedGrid): number => {
    if (!isOfSeveral(sources.filter(({ grid }) => grid.spec === spec))) return 0;
    return spec.curve && opensSeveral(spec, screens) ? 2 : Number(spec.shaded === true);
  };
  return joined.sort((a, b) => rank(b) - rank(a) || leads(b) - leads(a));
}

/** Two machines keep the backend that they show. If another backend compares more machines, it gets a second table. */
function joinByBackend(versions: Source[], screens: readonly MachineScreen[], matches: readonly Match[]): JoinedGrid[] {
  const byBackend = Map.groupBy(versions, ({ grid }) => entriesOf(grid)[0].row.cell.backend);
  const join = (alike: Source[]): JoinedGrid => joinVersions([...new Set([...alike, ...versions])], screens, matches);
  const candidates = [...byBackend].map(([backend, alike]) => ({ backend, alike, grid: join(alike) }));
  const [widest, other] = candidates.sort((a, b) => machineCount(b.grid) - machineCount(a.grid));
  if (other === undefined || machineCount(other.grid) < 2) return [widest.grid];
  if (machineCount(other.grid) === machineCount(widest.grid) && !isOfSeveral(other.alike)) return [widest.grid];
  return [other.grid, { ...widest.grid, suffix: ` in ${BACKEND_NAMES[widest.backend]}` }];
}

function opensSeveral(spec: TableSpec, screens: readonly MachineScreen[]): boolean {
  return screens.filter(({ grids }) => grids.at(0)?.spec === spec).length > 1;
}

function isOfSeveral(sources: readonly Source[]): boolean {
  return new Set(sources.map(({ screen }) => screen.side)).size > 1;
}

function isSameValue({ row, figure }: Entry): (other: Entry | undefined) => boolean {
  return (other) => other?.row.cell.id === row.cell.id && other.figure?.estimate === figure?.estimate;
}

/** Returns the columns that the lab has, without those that a comparison adds at a shared thread count. */
export function ownColumns({ columns }: JoinedGrid): JoinedColumn[] {
  return columns.filter((column) => !columns.some(({ shared }) => shared === column));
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
  const name = pointName(spec, row.cell);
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
    const sourcesOf = (name: string, among: typeof all): SourceEntry[] =>
      among.flatMap(({ screen, grid, at }) => {
        const entry = grid.rows.find((row) => row.name === name)?.entries[at];
        return entry && (part.backend || hasBackend(entry)) ? { screen, entry } : [];
      });
    // A table may lack a row that another machine shows at another thread count.
    const related = threads === undefined ? [] : all.filter((column) => column.threads !== undefined);
    const byRow = rows.map((name) => sourcesOf(name, [...alike, ...related]));
    const entries = byMachine(screens, (screen) => entriesOn(screen, byRow, alike[0], matches));
    const hasBars = alike.some(({ screen, grid, at }) => at === barColumnOf(screen.found, grid));
    return { key, part: withSharedName(part, entries), threads, hasBars, entries };
  });
  const filled = columns.filter(({ entries }) => entries.size > 0);
  const curve = filled.filter(({ threads }) => threads !== undefined);
  const added = curve
    .filter(({ hasBars }) => hasBars)
    .flatMap((column) => sharedColumn(column, screens) ?? [])
    .slice(0, 1);
  const points = [...curve, ...added.filter(({ threads }) => curve.every((column) => column.threads !== threads))];
  if (versions[0].grid.spec.curve) points.push(...furtherPoints(points, screens, versions[0].grid.spec));
  const others = filled
    .filter((column) => !curve.includes(column))
    .map((column) => ({ ...column, shared: sharedColumn(column, screens) }))
    .flatMap((column) => [column.shared ?? [], column].flat());
  points.sort((a, b) => Number(a.threads) - Number(b.threads));
  return { spec: versions[0].grid.spec, rows, columns: [...points, ...others] };
}

/** Returns the thread counts at which other sections have measured a curve's rows, such as a suite's doubling counts. */
function furtherPoints(
  points: readonly JoinedColumn[],
  screens: readonly MachineScreen[],
  spec: TableSpec,
): JoinedColumn[] {
  const sources = points.flatMap(({ entries }) => [...entries]);
  // The value with the most threads tells a row's own case from a sequential baseline.
  const models = (sources.at(0)?.[1] ?? []).map((_, row) =>
    sources.flatMap(([screen, own]) => (own[row] ? { screen, entry: own[row] } : [])).at(-1),
  );
  const counts = new Set(screens.flatMap(({ found }) => found.record.cells.map(({ threads }) => threads)));
  return [...counts.difference(new Set(points.map(({ threads }) => threads)))].flatMap((threads) => {
    const entries = byMachine(screens, (screen) => models.map((model) => model && atThreads(screen, model, threads)));
    const entry = [...entries.values()].flat().find(Boolean);
    if (entry === undefined) return [];
    const name = pointName(spec, entry.row.cell);
    return { key: name, part: { name }, threads, hasBars: false, entries };
  });
}

function pointName(spec: TableSpec, cell: Cell): string {
  return counted(countIn(spec, cell), singular(spec.countedBy ?? 'threads'));
}

/** A column's name gives its size only if that is the same on all machines. */
function withSharedName(part: Part, entries: JoinedColumn['entries']): Part {
  const { sizedName, ...unsized } = part;
  if (sizedName === undefined) return part;
  const names = [...entries].flatMap(([{ found }, own]) =>
    own.flatMap((entry) => (entry ? sizedName(entry.row.cell, found) : [])),
  );
  return new Set(names).size === 1 ? { ...unsized, name: names[0] } : unsized;
}

/** Leaves out the machines without a value. */
function byMachine(
  screens: readonly MachineScreen[],
  entriesOf: (screen: MachineScreen) => Entries,
): JoinedColumn['entries'] {
  const all = screens.map((screen) => [screen, entriesOf(screen)] as const);
  return new Map(all.filter(([, entries]) => entries.some(Boolean)));
}

/** Returns the values from the machine's own table, or else from its cases that match another machine's values. */
function entriesOn(
  screen: MachineScreen,
  byRow: readonly (readonly SourceEntry[])[],
  { part, threads }: Pick<JoinedColumn, 'part' | 'threads'>,
  matches: readonly Match[],
): Entries {
  const isOwn = (source: SourceEntry): boolean =>
    source.screen === screen && (threads === undefined || threadsOf(source.entry) === threads);
  const ownCounts = byRow
    .flat()
    .filter(isOwn)
    .map(({ entry }) => threadsOf(entry));
  // The name of a column may imply a thread count, unless it stands for a whole section.
  const takesAnyCount = part.name === undefined || (typeof part.section === 'string' && ownCounts.length === 0);
  return byRow.map((sources) => {
    const model = sources.at(0);
    if (model === undefined) return undefined;
    const own = sources.find(isOwn)?.entry;
    if (own?.row.cell.backend === model.entry.row.cell.backend) return own;

    const matching = measuredLike(screen, model, (cell) => matchOn(screen, cell, model.screen, matches));
    const counts = threads === undefined ? [threadsOf(model.entry), ...ownCounts] : [threads];
    if (matching && (takesAnyCount || counts.includes(threadsOf(matching)))) return matching;
    return atThreads(screen, matching ? { screen, entry: matching } : model, counts[0]);
  });
}

function matchOn(
  { side }: MachineScreen,
  cell: Cell,
  from: MachineScreen,
  matches: readonly Match[],
): Cell | undefined {
  const own = matches.filter(({ occurrences }) => occurrences[from.side].at(0)?.cell.id === cell.id);
  return own.flatMap(({ occurrences }) => occurrences[side]).at(0)?.cell;
}

export function threadsOf({ row }: Entry): number {
  return row.cell.threads;
}

/** Returns how many values of a column have a counterpart on another machine, with the same thread count. */
function comparableValues({ entries }: JoinedColumn): number {
  const all = [...entries.values()].flatMap((own) =>
    own.flatMap((entry, row) => (entry ? `${row} ${threadsOf(entry)}` : [])),
  );
  return all.length - new Set(all).size;
}

/** Returns the column at the thread count that compares the most values, and of equals at the largest. */
function sharedColumn(column: JoinedColumn, screens: readonly MachineScreen[]): JoinedColumn | undefined {
  const [[first, models]] = column.entries;
  const byRow = models.map((_, at) =>
    [...column.entries].flatMap(([screen, own]) => (own[at] ? { screen, entry: own[at] } : [])),
  );
  const [count, ...others] = new Set(models.flatMap((entry) => (entry ? threadsOf(entry) : [])));
  // Rows with thread counts of their own may be named after them.
  if (others.length > 0) return undefined;
  const measured = new Set(first.found.record.cells.map(({ threads }) => threads));
  const counts = [...measured].filter((threads) => threads > 1 && threads <= count).sort((a, b) => b - a);
  const candidates = counts.map((threads): JoinedColumn => {
    const entries = byMachine(screens, (screen) => byRow.map(([model]) => model && atThreads(screen, model, threads)));
    const isOnCurve = column.threads !== undefined;
    const name = [!isOnCurve && column.part.name, counted(threads, 'thread')].filter(Boolean).join(', ');
    return { ...column, key: name, part: { name }, threads: isOnCurve ? threads : undefined, entries };
  });
  const [best] = [column, ...candidates].sort((a, b) => comparableValues(b) - comparableValues(a));
  return best === column ? undefined : best;
}

/** Returns the machine's value for the work of `model` with so many threads, each on its own CPU. */
function atThreads(screen: MachineScreen, model: SourceEntry, threads: number): Entry | undefined {
  const sweepsOf = ({ found: { record } }: MachineScreen, subject: string): { cell: Cell; key: string }[] =>
    casesOf(record)
      .filter(({ cell }) => cell.subject === subject && !isOversubscribed(cell, record))
      .map((own) => ({ cell: own.cell, key: sweepKey({ ...own, record }) }));
  return measuredLike(screen, model, ({ id, subject, threads: own }) => {
    const keys = sweepsOf(model.screen, subject).flatMap(({ cell, key }) => (cell.id === id ? key : []));
    // A sequential baseline keeps its one thread.
    const wanted = own === threadsOf(model.entry) ? threads : own;
    return sweepsOf(screen, subject).find(({ cell, key }) => cell.threads === wanted && keys.includes(key))?.cell;
  });
}

/** Returns the value of other cases. A lab may have computed any further quantity for one run only. */
function measuredLike(
  { found }: MachineScreen,
  { screen: from, entry: { part, row, than } }: SourceEntry,
  counterpart: (cell: Cell) => Cell | undefined,
): Entry | undefined {
  if (!isPlainSpeed(part)) return undefined;
  const models = than ? [row, than] : [row];
  const rows = models.map(({ cell }) => rowWithId(found, counterpart(cell)?.id));
  if (!rows.every((own) => own !== undefined)) return undefined;
  // A case also matches through sections that ignore placement, but this row may be named after it.
  const sections = from.found.record.sections.filter(({ id }) => sectionIdsOf(part).includes(id));
  const namesPlacement = sections.some((section) => section.plan.comparesPlacements);
  const isPlacedAlike = rows.every(
    ({ cell }, at) =>
      cell.placement.pinned === models[at].cell.placement.pinned &&
      siteOf(cell, found.record) === siteOf(models[at].cell, from.found.record),
  );
  if (namesPlacement && !isPlacedAlike) return undefined;
  const exclusion = rows.map(({ cell }) => exclusionOf(cell, found.record)).find(Boolean);
  return entryFor(found, exclusion ? { ...part, text: () => exclusion.word } : part, rows[0], rows[1]);
}
