/** Judges each workload of a lab's table: is the same strategy the best on all machines? */

import { rankingsOf } from '../../lab/conclude/experiment/rankings.ts';
import type { Placed } from '../../lab/conclude/overview-select.ts';
import { isNoisy, isPlainSpeed, speedOf } from '../../lab/conclude/overview-values.ts';
import { workloadKey } from '../../lab/plan/experiment.ts';
import { shadeOf } from '../../report/scoreboard/shades.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { isControl } from '../../results/caveats/ranking-rule.ts';
import { weakerGuarantee } from '../../results/caveats/weaker-guarantee.ts';
import type { Cell, Figure } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { paramName } from '../../results/text/param-text.ts';
import { worded } from '../../results/text/thread-wording.ts';
import { cpuUseOf } from '../cases.ts';
import { differenceIn } from '../key-rows.ts';
import type { BestStrategy } from '../schema.ts';
import { standingIn } from '../standing.ts';
import { worstFirst } from '../strategy-words.ts';
import { type JoinedColumn, type JoinedGrid, ownColumns, sweptParam, threadsOf } from './joined-grid.ts';
import { type Machines, runsOf } from './joined-table.ts';
import { competes, type MachineScreen } from './machine-screen.ts';

/** The rows of one column that compete on one machine. */
interface Contest {
  readonly screen: MachineScreen;
  /** By name, the fastest first. */
  readonly rows: ReadonlyMap<string, Placed>;
  /** The rows that a lab's page shades as the fastest. */
  readonly ties: readonly string[];
  /** The other rows, as far as they are clearly slower. */
  readonly losers: readonly string[];
}

interface Workload {
  readonly workload: string;
  readonly contests: readonly Contest[];
}

/** Returns the workloads of the lab's first table, and of each further table that lacks a common winner somewhere. */
export function bestStrategies(grids: readonly JoinedGrid[], context: Machines): BestStrategy[] {
  // A quick run may show a table for each workload instead of the lab's table of all workloads.
  const declared = context.screens.flatMap(({ overview }) => overview?.tables ?? []);
  const first = declared.find(({ replaces }) => replaces?.includes(grids[0].spec))?.replaces ?? [grids[0].spec];
  // Tables may share cases.
  const listed: Set<Cell>[] = [];
  return grids.flatMap((grid) => {
    const workloads = workloadsIn(grid, context).filter((own) => !listed.some((set) => cellsIn(own).isSubsetOf(set)));
    const [usual] = tiedRows(workloads.flatMap(({ contests }) => contests));
    // A table's second backend lacks many rows, so it adds only the workloads that it decides.
    const judged = workloads
      .map((own) => judge(own, usual, context))
      .filter(({ verdict }) => grid.suffix === undefined || verdict === 'same' || verdict === 'differs');
    const isFirst = first.includes(grid.spec);
    if (!isFirst && judged.every(({ verdict }) => verdict === 'same' || verdict === 'unmatched')) return [];
    listed.push(...workloads.map(cellsIn));
    const table = isFirst || grid.spec.byThreads ? '' : `${grid.spec.name}, `;
    return judged.map((own) => ({ ...own, workload: table + own.workload + (grid.suffix ?? '') }));
  });
}

function cellsIn({ contests }: Workload): Set<Cell> {
  return new Set(contests.flatMap(({ screen, rows }) => [...rows.values()].map((own) => runsOf(screen, own)[0].cell)));
}

function workloadsIn(grid: JoinedGrid, context: Machines): Workload[] {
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
      const contests = [...rankings].flatMap(([screen, own]) => {
        const admitted = own.filter((entry) => [null, allowed].includes(weaknessOf(entry, screen)));
        return admitted.length > 1 ? contestOf(screen, admitted, context) : [];
      });
      const workload = allowed ? `${name}, even if it ${allowed}` : name;
      return contests.length > 0 ? { workload, contests } : [];
    });
  });
}

/** Returns a column in which each machine has its most threads, if their curves end at different counts. */
function curveEnds({ columns }: JoinedGrid): JoinedColumn[] {
  const ends = columns.filter(({ threads, hasBars }) => threads && hasBars);
  const entries = new Map(ends.flatMap((column) => [...column.entries]));
  const last = ends.at(-1);
  return last && last.entries.size < entries.size ? [{ ...last, part: { name: 'most threads' }, entries }] : [];
}

function workloadName(grid: JoinedGrid, { part, entries, threads }: JoinedColumn, first: MachineScreen): string {
  if (threads) return `${grid.spec.name}, ${part.name}`;
  const swept = sweptParam(grid, first);
  if (part.name) return swept ? `${paramName(swept)} ${part.name}` : part.name;
  const [[{ found }, own]] = entries;
  const { section, sections = [] } = own.find(Boolean)?.part ?? {};
  const title = found.record.sections.find(({ id }) => id === (section ?? sections[0]))?.title ?? grid.spec.name;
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
  return grid.spec.shaded || rankingsOf(screen.found, algorithms).at(0)?.length === algorithms.length ? speeds : [];
}

function contestOf(screen: MachineScreen, ranking: readonly Placed[], { floor }: Machines): Contest {
  const { beaten } = standingIn(new Map(ranking.map((entry) => [entry.name, runsOf(screen, entry)])), floor);
  const isTie = (entry: Placed): boolean =>
    shadeOf(Number(entry.row.perOpNs), Number(ranking[0].row.perOpNs)) === 0 ||
    speedOf(ranking[0]) / speedOf(entry) <= 1 + floor;
  const ties = ranking.filter(isTie).map(({ name }) => name);
  const losers = beaten.filter((name) => !ties.includes(name));
  return { screen, rows: new Map(ranking.map((entry) => [entry.name, entry])), ties, losers };
}

function slowdownOf({ rows, ties }: Contest, name: string, than: string = ties[0]): number | null {
  return rows.has(name) ? speedOf(rows.get(than)) / speedOf(rows.get(name)) : null;
}

/** Returns the rows that tie somewhere: the most frequent first, and of equals the one with the smallest loss. */
function tiedRows(contests: readonly Contest[]): string[] {
  const tied = contests.flatMap(({ ties }) => ties);
  const count = (name: string): number => tied.filter((other) => other === name).length;
  const worstSlowdown = (name: string): number => Math.max(...contests.map((own) => slowdownOf(own, name) ?? 0));
  return [...new Set(tied)].sort((a, b) => count(b) - count(a) || worstSlowdown(a) - worstSlowdown(b));
}

/** @param usual - the best row of the whole table. It is named wherever no other row ties on more machines. */
function judge({ workload, contests: all }: Workload, usual: string, { titles }: Machines): BestStrategy {
  const machines = (name: string): number => all.filter(({ ties }) => ties.includes(name)).length;
  const candidates = [usual, ...tiedRows(all)].sort((a, b) => machines(b) - machines(a));
  const shared = candidates.filter((name) => machines(name) >= Math.min(2, all.length));
  const isChanged = disagree(all) || all.some((a) => all.some((b) => disagree([a, b])));
  // A machine that has not measured the winner of the others takes no part, unless those are all simulated.
  const having = (name: string): Contest[] => all.filter(({ rows }) => rows.has(name));
  const judges = (name: string) => (having(name).every((own) => isSimulated(own.screen.runs[0])) ? all : having(name));
  const common = isChanged ? undefined : shared.find((name) => machines(name) === judges(name).length);
  const contests = common === undefined ? all : judges(common);

  const bestOn = ({ ties }: Contest): string => {
    const tied = shared.find((name) => ties.includes(name)) ?? ties[0];
    // Without a common winner, a machine sides with its own fastest row unless another ties on more machines.
    return common ?? (machines(ties[0]) === machines(tied) ? ties[0] : tied);
  };
  const winners = [...new Set(contests.map(bestOn))];
  const casesOf = (name: string) => contests.flatMap(({ screen, rows }) => runsOf(screen, rows.get(name)));
  // With a common winner, the other rows that tie on one machine may still lose on another.
  const rivals = common === undefined ? winners : tiedRows(contests);
  const sides = titles.map((_, side) => {
    const own = contests.find(({ screen }) => screen.side === side);
    if (own === undefined) return null;
    const best = bestOn(own);
    const wrongChoices = rivals
      .filter((name) => (common === undefined ? !own.ties.includes(name) : own.losers.includes(name)))
      .map((name) => ({ name, slowdown: slowdownOf(own, name, best), isClear: own.losers.includes(name) }))
      .sort(worstFirst);
    const ties = own.ties.filter((name) => name !== best);
    const entry = own.rows.get(best) as Placed;
    // The confidence interval of a short series is wide however well its runs agree.
    const mark = own.screen.ofRuns === undefined && isNoisy(entry) && { isNoisy: true };
    return { best, value: statedValue(entry.figure as Figure), ...mark, threads: threadsOf(entry), ties, wrongChoices };
  });
  const named = [...winners, ...sides.flatMap((own) => own?.wrongChoices.map(({ name }) => name) ?? [])];
  const differs = named.map((name) => differenceIn(casesOf(name))).find(Boolean);
  const judged = { lab: all[0].screen.found.record.lab.name, workload, sides, ...(differs && { differs }) };
  if (common === undefined) return { ...judged, verdict: isChanged ? 'differs' : 'inconclusive' };
  return { ...judged, verdict: contests.length > 1 ? 'same' : 'unmatched' };
}

/** Returns whether no row ties on all these machines, and the fastest row of each clearly loses on another. */
function disagree(contests: readonly Contest[]): boolean {
  if (contests[0].ties.some((name) => contests.every(({ ties }) => ties.includes(name)))) return false;
  return contests.every(({ ties: [fastest] }) => contests.some(({ losers }) => losers.includes(fastest)));
}
