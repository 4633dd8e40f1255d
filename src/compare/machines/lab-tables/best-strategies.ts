/** Finds the workloads in a lab's tables, and the strategies that compete in each on every machine. */

import { rankingsOf } from '../../../lab/conclude/experiment/rankings.ts';
import { rowWithId } from '../../../lab/conclude/findings.ts';
import type { TableSpec } from '../../../lab/conclude/overview.ts';
import type { Placed } from '../../../lab/conclude/overview-select.ts';
import { isPlainSpeed, speedOf } from '../../../lab/conclude/overview-values.ts';
import { sectionIdsOf } from '../../../lab/conclude/pick.ts';
import { workloadKey } from '../../../lab/plan/experiment.ts';
import { isControl } from '../../../results/caveats/ranking-rule.ts';
import { weakerGuarantee } from '../../../results/caveats/weaker-guarantee.ts';
import type { Cell } from '../../../results/format/schema.ts';
import { paramName } from '../../../results/text/param-text.ts';
import { subjectName } from '../../../results/text/subject-name.ts';
import { worded } from '../../../results/text/thread-wording.ts';
import { cpuUseOf, differOnlyInAlgorithm } from '../../shared/cases/cases.ts';
import type { ShownStrategy } from '../strategy-table.ts';
import { standingOf } from '../winners.ts';
import { type JoinedColumn, type JoinedGrid, ownColumns, sweptParam } from './joined-grid.ts';
import { type Machines, runsOf } from './joined-table.ts';
import { judgeWorkload, type MachineStanding, type Workload } from './judge-workload.ts';
import { competes, type MachineScreen } from './machine-screen.ts';
import { entryFor } from './stored-grid.ts';

/** Returns the workloads of the lab's first table, and of each further table that lacks a common winner somewhere. */
export function bestStrategies(grids: readonly JoinedGrid[], context: Machines): ShownStrategy[] {
  const first = firstTables(grids[0].spec, context);
  // Tables may share cases.
  const listed: Set<Cell>[] = [];
  return grids.flatMap((grid) => {
    const workloads = workloadsIn(grid, context).filter((own) => !listed.some((set) => cellsIn(own).isSubsetOf(set)));
    // A table's second backend lacks many rows, so it adds only the workloads that it decides.
    const judged = workloads
      .map((own) => ({ ...judgeWorkload(own, context.titles.length), entries: own.entries }))
      .filter(({ verdict }) => grid.suffix === undefined || verdict === 'same' || verdict === 'differs');
    const isFirst = first.includes(grid.spec);
    if (!isFirst && judged.every(({ verdict }) => verdict === 'same' || verdict === 'unmatched')) return [];
    listed.push(...workloads.map(cellsIn));
    const table = isFirst || grid.spec.byThreads ? '' : `${grid.spec.name}, `;
    return judged.map((own) => ({ ...own, workload: table + own.workload + (grid.suffix ?? '') }));
  });
}

/** Returns the tables that together have the lab's main workloads. */
function firstTables(first: TableSpec, { screens }: Machines): readonly TableSpec[] {
  const shaded = screens.flatMap(({ overview }) => overview?.tables ?? []).filter((table) => table.shaded);
  // A curve has only one workload, and the others follow it.
  if (first.curve) return [first, ...shaded];
  // A quick run may show a table for each workload instead of the lab's table of all workloads.
  return (!first.shaded && shaded.find(({ replaces }) => replaces?.includes(first))?.replaces) || [first];
}

function cellsIn({ standings }: Workload): Set<Cell> {
  return new Set(standings.flatMap(({ rows }) => [...rows.values()].map(({ runs }) => runs[0].cell)));
}

function workloadsIn(grid: JoinedGrid, context: Machines): (Workload & Pick<ShownStrategy, 'entries'>)[] {
  const { screens } = context;
  // The rows of a lab without a choice, such as the states of a cache line, are no alternatives.
  if (screens.some(({ overview }) => overview && (!overview.choice || overview.ranksByTime === false))) return [];
  const columns = ownColumns(grid).filter(({ threads, entries }) => !threads || entries.size > 1);
  return [...columns, ...curveEnds(grid)].flatMap((column) => {
    const name = workloadName(grid, column, screens[0]);
    const rankings = new Map(screens.map((screen) => [screen, rankingOn(screen, grid, column)]));
    const weaknessOf = ({ row }: Placed, { found }: MachineScreen) => weakerGuarantee(row.cell, found.record);
    const weaknesses = [...rankings].flatMap(([screen, own]) =>
      own.flatMap((entry) => weaknessOf(entry, screen) ?? []),
    );
    // A strategy that promises less must not hide a change among the others.
    return [null, ...new Set(weaknesses)].flatMap((allowed) => {
      const standings = [...rankings].flatMap(([screen, own]) => {
        const admitted = own.filter((entry) => [null, allowed].includes(weaknessOf(entry, screen)));
        return admitted.length > 1 ? standingOn(screen, admitted, context) : [];
      });
      const workload = withWeakness(name, allowed);
      return standings.length > 0 ? { workload, standings, entries: [...rankings.values()].flat() } : [];
    });
  });
}

function withWeakness(name: string, weakness: string | null): string {
  return weakness === null ? name : `${name}, also allowing a strategy that ${weakness}`;
}

/** Returns a column in which each machine has its most threads, if their curves end at different counts. */
function curveEnds({ columns }: JoinedGrid): JoinedColumn[] {
  const ends = columns.filter(({ threads, hasBars }) => threads && hasBars);
  const entries = new Map(ends.flatMap((column) => [...column.entries]));
  const last = ends.at(-1);
  return last && last.entries.size < entries.size ? [{ ...last, part: { name: 'most threads' }, entries }] : [];
}

function workloadName(grid: JoinedGrid, { part, entries, threads }: JoinedColumn, first: MachineScreen): string {
  if (threads) return `${(grid.spec.curve && grid.spec.workloadName) || grid.spec.name}, ${part.name}`;
  const swept = sweptParam(grid, first);
  if (part.name) return swept ? `${paramName(swept)} ${part.name}` : part.name;
  const [[{ found }, own]] = entries;
  const [section] = sectionIdsOf(own.find(Boolean)?.part ?? {});
  const title = found.record.sections.find(({ id }) => id === section)?.title ?? grid.spec.name;
  return worded(title, cpuUseOf([...entries].flatMap(([screen, own]) => runsOf(screen, own.find(Boolean)))));
}

/** Returns the rows that compete, the fastest first. Rows that did different work have no common winner. */
function rankingOn(screen: MachineScreen, grid: JoinedGrid, { entries }: JoinedColumn): Placed[] {
  const speeds = (entries.get(screen) ?? [])
    .flatMap((entry, line) => (entry ? { ...entry, name: grid.rows[line], table: 0, column: 0, line } : []))
    .filter(({ part, row }) => isPlainSpeed(part) && !isControl(row.cell, screen.found.record))
    .filter((entry) => competes(screen, entry))
    .sort((a, b) => speedOf(b) - speedOf(a));
  // An algorithm may do the same work in several rows, with different tunables.
  const workOf = ({ row }: Placed): string => workloadKey(screen.found.subject(row), row.cell.scenario, row.cell);
  const byAlgorithm = Map.groupBy(speeds, (entry) => `${entry.row.cell.subject} ${workOf(entry)}`);
  const algorithms = [...byAlgorithm.values()].map(([fastest]) => fastest);
  const { shaded, curve } = grid.spec;
  const isOneRanking = shaded || curve || rankingsOf(screen.found, algorithms).at(0)?.length === algorithms.length;
  return isOneRanking ? [...speeds, ...rivalsOutside(screen, speeds)].sort((a, b) => speedOf(b) - speedOf(a)) : [];
}

/** Returns the algorithms that did the same work as these rows of a table, but stand only elsewhere in the run. */
function rivalsOutside(screen: MachineScreen, rows: readonly Placed[]): Placed[] {
  const { found } = screen;
  const shown = new Set(rows.map(({ row }) => row.cell.subject));
  const rivals = found.record.cells.flatMap((cell) => {
    const name = subjectName(cell.subject);
    if (shown.has(cell.subject) || isControl(cell, found.record)) return [];
    const model = rows.find(({ row }) => differOnlyInAlgorithm(cell, row.cell));
    const entry = model && entryFor(found, model.part, rowWithId(found, cell.id), model.than);
    return entry && competes(screen, entry) ? { ...model, ...entry, name } : [];
  });
  // An algorithm may have been measured with several tunables.
  return [...Map.groupBy(rivals, ({ name }) => name).values()].map(
    (own) => own.sort((a, b) => speedOf(b) - speedOf(a))[0],
  );
}

function standingOn(screen: MachineScreen, entries: readonly Placed[], { floor }: Machines): MachineStanding {
  const entrants = entries.map((entry) => ({ ...entry, cost: Number(entry.row.perOpNs), runs: runsOf(screen, entry) }));
  return { ...standingOf(entrants, floor), screen };
}
