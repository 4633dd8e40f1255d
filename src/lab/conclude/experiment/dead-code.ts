/** A row that is about as fast as an empty function enters no ranking, and stands last in its table. */
import { listed } from '../../../io/counted.ts';
import { mayBeDeadCode } from '../../../results/caveats/scenario-warnings.ts';
import type { Finding, OverviewTable } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { cellsOf } from '../../../results/text/words.ts';
import { pointText } from '../../workload/values.ts';
import type { Findings } from '../findings.ts';
import { select } from '../overview-select.ts';
import type { Grid } from '../overview-tables.ts';

/** Returns the headline of a run in which such rows leave no two others to compare. */
export function deadCodeFindings(found: Findings, grids: readonly Grid[]): Finding[] {
  const { dead = [], live = [] } = Object.groupBy(
    grids.flatMap(({ spec }) => select(found, grids, spec, {})),
    ({ row }) => (mayBeDeadCode(found.record, row.cell.subject) ? 'dead' : 'live'),
  );
  const [deadNames, liveNames] = [dead, live].map((entries) => [
    ...new Set(entries.map(({ row }) => row.cell.subject)),
  ]);
  if (dead.length === 0 || liveNames.length > 1) return [];
  const [{ row, figure, table }] = [...live, ...dead];
  if (figure === undefined) return [];
  const reason = `${listed(deadNames)} ${deadNames.length > 1 ? 'are' : 'is'} about as fast as an empty function`;
  const rate = `With ${pointText(row.cell.params)}, ${row.cell.subject} reaches ${statedValue(figure)}. `;
  return [{ sentence: `${live.length > 0 ? rate : ''}There is no ratio, because ${reason}.`, figure, table }];
}

export function withDeadCodeLast({ record }: Findings, table: OverviewTable): OverviewTable {
  const isDead = (id: string | null): boolean => mayBeDeadCode(record, cellsOf(record).get(id ?? '')?.subject ?? '');
  const { dead = [], live = [] } = Object.groupBy(table.rows, ({ cells }) => (cells.some(isDead) ? 'dead' : 'live'));
  return {
    ...table,
    rows: [...live, ...dead.map((row) => ({ ...row, detail: 'may be dead code', size: 0, isUnranked: true as const }))],
  };
}
