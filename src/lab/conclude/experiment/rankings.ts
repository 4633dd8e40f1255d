/** Which values of a table may be compared with each other. */

import { sameWorkIn } from '../../../results/caveats/ranking-rule.ts';
import { mayBeDeadCode } from '../../../results/caveats/scenario-warnings.ts';
import type { Figure } from '../../../results/format/schema.ts';
import { speedupOf } from '../../../results/values/contest.ts';
import { workloadKey } from '../../plan/experiment.ts';
import type { Findings } from '../findings.ts';
import type { Entry } from '../overview.ts';
import type { Grid } from '../overview-grid.ts';
import { type Placed, select } from '../overview-select.ts';
import { barColumnOf } from '../overview-tables.ts';
import { isFaulty } from './failures.ts';

/** Values of one column that did the same work, one for each algorithm, fastest first. */
export type Ranking = readonly Placed[];

/** Returns the speeds that a table shows. An algorithm that has failed anywhere, or may be dead code, competes nowhere. */
export function speedsIn(found: Findings, grids: readonly Grid[], { spec }: Grid): Placed[] {
  const faulty = new Set(found.record.cells.filter(isFaulty).map(({ subject }) => subject));
  const entries = select(found, grids, spec, {});
  return entries.filter(({ row }) => !faulty.has(row.cell.subject) && !mayBeDeadCode(found.record, row.cell.subject));
}

/** Returns the rankings of a table, beginning with those of the column that has the bars. */
export function rankingsIn(found: Findings, grids: readonly Grid[], grid: Grid): Ranking[] {
  const columns = Map.groupBy(speedsIn(found, grids, grid), ({ column }) => column);
  const order = new Set([barColumnOf(found, grid), ...columns.keys()]);
  return [...order].flatMap((column) => rankingsOf(found, columns.get(column) ?? []));
}

export function rankingsOf(found: Findings, column: readonly Placed[]): Ranking[] {
  const isSameWork = sameWorkIn(column.map(({ row }) => row.cell));
  const keyOf = ({ row }: Placed): string => workloadKey(found.subject(row), row.cell.scenario, row.cell);
  const areComparable = (a: Placed, b: Placed): boolean => {
    const [one, other] = [a.row.cell, b.row.cell];
    if (one.subject === other.subject || !isSameWork(one, other)) return false;
    // Ratios to different baselines do not say which case is faster.
    if (a.than?.cell !== b.than?.cell) return false;
    const shareSection = found.record.sections.some(({ cells }) => cells.includes(one.id) && cells.includes(other.id));
    return shareSection || keyOf(a) === keyOf(b);
  };
  const rankings: Placed[][] = [];
  for (const entry of column) {
    const ranking = rankings.find((members) => members.every((member) => areComparable(entry, member)));
    if (ranking) ranking.push(entry);
    else rankings.push([entry]);
  }
  return rankings.filter(({ length }) => length > 1);
}

/** Returns the quotient of two speeds of a table. */
export function speedup(found: Findings, entry: Entry, than: Entry): Figure | undefined {
  return speedupOf(found.record, entry.row, than.row);
}

export function among(entries: readonly Placed[], subjects: readonly string[]): Placed[] {
  return entries.filter(({ row }) => subjects.includes(row.cell.subject));
}
