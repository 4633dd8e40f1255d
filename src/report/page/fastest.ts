/** Says which strategy of a lab's first table was the fastest. The headline is often about a cause instead. */
import { listed } from '../../io/counted.ts';
import { percent } from '../../io/quantity.ts';
import { isControl, isRankable } from '../../results/caveats/ranking-rule.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { entrantOf, type Rank, rankColumn } from '../../results/values/column-ranking.ts';
import { MAX_TIE_RATIO } from '../../results/values/contest.ts';
import { type LabTable, shownTable } from '../../results/values/overview-table.ts';
import { summarize } from '../../results/values/summary.ts';
import { type Workload, whyUnranked, workloadsOf } from '../../results/values/workloads.ts';

interface Strategy extends Rank {
  readonly name: string;
  readonly value: string;
  /** Why it cannot replace the others. */
  readonly drawback: string | null;
}

interface Ranking {
  readonly workload: string;
  /** The fastest comes first. */
  readonly strategies: readonly Strategy[];
}

const TIE = `within ${percent(MAX_TIE_RATIO - 1)}`;

/** Returns an empty string unless the table compares strategies by their time. */
export function fastestText(record: LabResult): string {
  const { tables, ranksByTime } = record.overview;
  if (!ranksByTime || tables.length === 0) return '';
  const table = shownTable(record, tables[0]);
  const rankings = table.heads.flatMap((workload, column): Ranking[] => {
    const strategies = table.columns[column].isSpeed ? rankedIn(record, table, column) : [];
    return strategies.length > 1 ? [{ workload, strategies }] : [];
  });
  if (rankings.length === 0) return '';
  if (rankings.length > 1) return inSeveralWorkloads(rankings);
  const [{ workload, strategies }] = rankings;
  const hasOtherSpeeds = table.columns.filter(({ isSpeed }) => isSpeed).length > 1;
  return inOneWorkload(hasOtherSpeeds ? `In “${workload}”` : 'In this table', strategies);
}

function rankedIn(record: LabResult, { rows, shaded }: LabTable, column: number): Strategy[] {
  const summaries = summarize(record);
  const measured = summaries.flatMap((summary) => summary.rows);
  const entrants = rows.flatMap(({ name, cells, values }) => {
    const row = measured.find(({ cell }) => cell.id === cells[column]);
    if (!row?.perOpNs || !isRankable(row.cell, record) || isControl(row.cell, record)) return [];
    const drawback = whyUnranked(row.cell, record);
    // A shaded table puts such a value in parentheses.
    if (shaded && drawback !== null) return [];
    return { ...entrantOf(record, row), name, value: values[column], drawback };
  });
  // The rows of other tables may be different jobs, such as the steps of the latency ladder.
  const isSameWork = ({ cases }: Workload): boolean =>
    entrants.every(({ row }) => cases.some(({ cell }) => cell.id === row.cell.id));
  return shaded || workloadsOf(record, summaries).some(isSameWork) ? rankColumn(entrants) : [];
}

function inOneWorkload(scope: string, [fastest, ...others]: readonly Strategy[]): string {
  const drawback = fastest.drawback ? `, but it ${fastest.drawback}` : '';
  const close = others.filter(({ isTie }) => isTie);
  const undecided = others.filter(({ isTie, isBeaten }) => !isTie && !isBeaten);
  const sentences = [
    `${scope}, the fastest was ${fastest.name}, at ${fastest.value}${drawback}.`,
    close.length > 0 && `${namesWere(close)} ${TIE} of it.`,
    undecided.length > 0 && `${namesWere(undecided)} not clearly slower.`,
  ];
  return sentences.filter(Boolean).join(' ');
}

function inSeveralWorkloads(rankings: readonly Ranking[]): string {
  const tiesOf = ({ strategies }: Ranking): Strategy[] => strategies.filter(({ isTie }) => isTie);
  const wins = [...Map.groupBy(rankings.flatMap(tiesOf), ({ name }) => name).values()];
  const most = Math.max(...wins.map(({ length }) => length));
  const leaders = wins.filter(({ length }) => length === most).map(([strategy]) => strategy);
  const isLeader = (strategy: Strategy): boolean => leaders.some(({ name }) => name === strategy.name);
  const scope = most === rankings.length ? 'every workload' : `${most} of the ${rankings.length} workloads`;
  const exceptions = rankings
    .filter((ranking) => !tiesOf(ranking).some(isLeader))
    .map((ranking) => `In “${ranking.workload}”, ${namesWere(tiesOf(ranking))} the fastest.`);
  const drawbacks = leaders.flatMap(({ name, drawback }) => (drawback ? `However, ${name} ${drawback}.` : []));
  const each = leaders.length > 1 ? ' each' : '';
  const summary = `In this table, ${namesWere(leaders)}${each} the fastest, or ${TIE} of it, in ${scope}.`;
  return [summary, ...drawbacks, ...exceptions].join(' ');
}

function namesWere(strategies: readonly Strategy[]): string {
  return `${listed(strategies.map(({ name }) => name))} ${strategies.length === 1 ? 'was' : 'were'}`;
}
