/** A table of chosen strategies must not hide one that is clearly faster than all of them on the same workload. */

import { isRankable } from '../../results/caveats/ranking-rule.ts';
import { subjectName } from '../../results/text/subject-name.ts';
import { isClearGain, speedupOf } from '../../results/values/contest.ts';
import { type SummaryRow, summarize } from '../../results/values/summary.ts';
import { type Workload, workloadsOf } from '../../results/values/workloads.ts';
import type { Findings } from './findings.ts';
import type { Entry } from './overview.ts';
import type { GridRow } from './overview-grid.ts';
import { showsSpeed } from './overview-values.ts';

/** An experiment builds a table for each section, and a thorough run has hundreds of cases to group. */
const known = new WeakMap<Findings, Workload[]>();

/**
 * Adds each missing winner below the rows that it beats.
 *
 * @param omitted - algorithms that are never added.
 */
export function withWinners(found: Findings, declared: readonly GridRow[], omitted: readonly string[] = []): GridRow[] {
  const { record } = found;
  const workloads = known.get(found) ?? workloadsOf(record, summarize(record));
  known.set(found, workloads);
  const rows = [...declared];
  for (const workload of workloads) {
    const entryIn = ({ entries }: GridRow): Entry | undefined =>
      entries.find((entry) => entry !== undefined && showsSpeed(entry) && hasEntry(workload, entry));
    const rivals = rows.filter(entryIn);
    // A table with one row for a workload compares something else, such as distances.
    if (rivals.length < 2) continue;

    const shown = rivals.flatMap((row) => entryIn(row) ?? []);
    const candidates = workload.ranked.filter(({ cell }) => !omitted.includes(cell.subject));
    const added = hiddenWinners(found, candidates, shown).flatMap((subject) => {
      const models = rivals[0].entries.map((_, column) => rivals.map(({ entries }) => entries[column]).find(Boolean));
      const entries = models.map((model) => model && counterpart(found, workloads, model, subject));
      return entries.some(Boolean) ? { name: nameLike(rivals[0], shown[0], subject), entries } : [];
    });
    rows.splice(rows.findLastIndex(entryIn) + 1, 0, ...added);
  }
  return rows;
}

/** Returns the first strategy that clearly beats all entries. The fastest comes with it, even if its own lead is noisy. */
function hiddenWinners({ record }: Findings, ranked: readonly SummaryRow[], entries: readonly Entry[]): string[] {
  // A table of speedups shows its baseline too.
  const shown = entries.flatMap(({ row, than }) => (than ? [row, than] : [row]));
  const shortestNs = Math.min(...shown.map(({ perOpNs }) => perOpNs ?? Infinity));
  const faster = ranked.filter(
    ({ cell, perOpNs }) => Number(perOpNs) < shortestNs && shown.every((row) => row.cell.subject !== cell.subject),
  );
  const rankable = shown.filter(({ cell }) => isRankable(cell, record));
  if (shown.some(({ cell }) => cell.selection?.blocks === 'few')) return [];
  const winner = faster.find((row) => rankable.every((than) => isClearGain(record, speedupOf(record, row, than))));
  return winner === undefined ? [] : [...new Set([winner.cell.subject, faster[0].cell.subject])];
}

/** Where the rows also name their workload, so does the added one. */
function nameLike({ name }: GridRow, { row }: Entry, subject: string): string {
  const rival = subjectName(row.cell.subject);
  return name.endsWith(rival) ? name.slice(0, -rival.length) + subjectName(subject) : subjectName(subject);
}

function hasEntry({ cases }: Workload, { row }: Pick<Entry, 'row'>): boolean {
  return cases.some(({ cell }) => cell.id === row.cell.id);
}

/** Returns the same quantity of the same workload for another strategy. */
function counterpart(
  found: Findings,
  workloads: readonly Workload[],
  model: Entry,
  subject: string,
): Entry | undefined {
  const inPlaceOf = (row: SummaryRow): SummaryRow | undefined =>
    workloads
      .filter((workload) => hasEntry(workload, { row }))
      .flatMap(({ ranked }) => ranked)
      .find(({ cell }) => cell.subject === subject);
  const row = inPlaceOf(model.row);
  // A column may compare each strategy with itself, such as in another placement.
  const hasOwnBaseline = model.than?.cell.subject === model.row.cell.subject && model.part.than?.subject === undefined;
  const than = model.than && hasOwnBaseline ? inPlaceOf(model.than) : model.than;
  if (model.than && !than) return undefined;
  const { detail: _, ...part } = model.part;
  const figure = found.figure(row, than, {}, part.quantity).at(0);
  return row && figure && { row, than, part: { ...part, subject }, figure };
}
