/** A lab's own table of strategies by workloads as the rows of a shaded table, with the lab's names and order. */

import { noisyNote } from '../../results/caveats/noisy-value.ts';
import type { LabResult } from '../../results/format/schema.ts';
import type { LabTable } from '../../results/values/overview-table.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { type Workload, type WorkloadCase, workloadOf } from '../../results/values/workloads.ts';
import { type ColumnValue, marked, type Score, scoresOf, valueScores } from './scores.ts';
import type { WorkloadRow } from './shaded-table.ts';

/**
 * Returns nothing unless every column compares several strategies.
 *
 * @param workloads - all of the run. They supply the failed cases, which the lab's table leaves out.
 */
export function declaredRows(
  record: LabResult,
  table: LabTable,
  summaries: readonly SectionSummary[],
  workloads: readonly Workload[],
): WorkloadRow[] | undefined {
  const sources = summaries.filter(({ section }) => table.sections?.includes(section.id));
  const measured = sources.flatMap(({ section, rows }) => rows.map((row): WorkloadCase => ({ ...row, section })));
  const rows: WorkloadRow[] = [];
  for (const [column, name] of table.heads.entries()) {
    const names = new Map(table.rows.map((row) => [row.cells[column], row.name]));
    const listed = [...names.keys()].flatMap((id) => measured.find(({ cell }) => cell.id === id) ?? []);
    const rivals = workloads.find(({ cases }) => cases.some(({ cell }) => names.has(cell.id)))?.cases ?? [];
    const failed = rivals.filter(({ cell, failure }) => failure !== null && !names.has(cell.id));
    const workload = workloadOf(record, [...listed, ...failed]);
    if (workload === undefined) return undefined;

    const { isSpeed, better } = table.columns[column];
    const own = table.rows.flatMap((row): ColumnValue[] => {
      const [value, measuredCase] = [row.figures[column], listed.find(({ cell }) => cell.id === row.cells[column])];
      return measuredCase ? [{ strategy: row.name, row: measuredCase, value, text: row.values[column] }] : [];
    });
    const scores = isSpeed ? speedScores(record, workload, own) : valueScores(record, own, better);
    rows.push({ name, fastest: workload.ranked[0], scores });
  }
  return rows.length > 0 ? rows : undefined;
}

/** A shaded table has its own note on noisy values. */
export function declaredNotes(record: LabResult, { caption, notes }: LabTable): string[] {
  return [caption ?? [], notes].flat().filter((note) => note !== noisyNote(record));
}

/** The table may show speedups instead of times, which have their own noise. */
function speedScores(record: LabResult, workload: Workload, values: readonly ColumnValue[]): Score[] {
  return scoresOf(record, workload).map((score) => {
    const own = values.find(({ row }) => row.cell.id === score.row.cell.id);
    if (own === undefined) return score;
    const text = score.standing === 'unranked' ? `(${own.text})` : marked(own.text, score.isUndecided);
    return { ...score, strategy: own.strategy, value: own.value, text };
  });
}
