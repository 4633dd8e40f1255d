/** A lab's own table of strategies by workloads as a block of the scoreboard, with the lab's names and order. */
import type { LabResult, OverviewTable } from '../../results/format/schema.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { type Workload, type WorkloadCase, workloadOf } from '../../results/values/workloads.ts';
import type { Block, BoardRow } from './block.ts';
import { type ColumnValue, marked, type Score, scoresOf, valueScores } from './scores.ts';

/**
 * Returns nothing unless every column compares several strategies.
 *
 * @param workloads - all of the run. They supply the failed cases, which the lab's table leaves out.
 */
export function declaredBlock(
  record: LabResult,
  table: OverviewTable,
  summaries: readonly SectionSummary[],
  workloads: readonly Workload[],
): Block | undefined {
  const sources = summaries.filter(({ section }) => table.sections?.includes(section.id));
  const measured = sources.flatMap(({ section, rows }) => rows.map((row): WorkloadCase => ({ ...row, section })));
  const rows: BoardRow[] = [];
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
  if (rows.length === 0) return undefined;

  const byGroup = Map.groupBy(table.rows, ({ group = '' }) => group);
  const declared = [...byGroup.values()].flat().map(({ name }) => name);
  const scored = rows.flatMap(({ scores }) => scores.map(({ strategy }) => strategy));
  const groups = [...byGroup].map(([name, { length }]) => ({ name, span: length }));
  return { shared: [], strategies: [...new Set([...declared, ...scored])], rows, ...(groups.length > 1 && { groups }) };
}

/** The table may show speedups instead of times, which have their own noise. */
function speedScores(record: LabResult, workload: Workload, values: readonly ColumnValue[]): Score[] {
  return scoresOf(record, workload).map((score) => {
    const own = values.find(({ row }) => row.cell.id === score.row.cell.id);
    if (own === undefined) return score;
    const named = { ...score, strategy: own.strategy };
    if (score.shade === null) return named;
    return { ...named, isNoisy: own.value?.isNoisy === true, text: marked(own.text, score.isUndecided) };
  });
}
