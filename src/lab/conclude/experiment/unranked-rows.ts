/** A row that may be dead code stands last in its table with that reason. */
import { listed } from '../../../io/counted.ts';
import { mayBeDeadCode } from '../../../results/caveats/scenario-warnings.ts';
import type { Cell, LabResult, OverviewTable, TableFinding } from '../../../results/format/schema.ts';
import { statedValue } from '../../../results/text/figure-text.ts';
import { cellsOf } from '../../../results/text/words.ts';
import { pointText } from '../../workload/values.ts';
import type { Findings } from '../findings.ts';
import type { Grid } from '../overview-grid.ts';
import { type Placed, select } from '../overview-select.ts';

type Row = OverviewTable['rows'][number];

/** Returns the headline of a run in which such rows leave no two others to compare. */
export function unrankedFindings(found: Findings, grids: readonly Grid[]): TableFinding[] {
  const { record } = found;
  const entries = grids.flatMap(({ spec }) => select(found, grids, spec, {}));
  const { dead = [], ranked = [] } = Object.groupBy(entries, ({ row }) => standingOf(row.cell, record));
  if (dead.length === 0 || namesOf(ranked).length > 1) return [];
  const [first] = [...ranked, ...dead];
  if (first?.figure === undefined) return [];
  const { row, figure, table } = first;
  const [sentence, ...remarks] = [
    ranked.length > 0 && `With ${pointText(row.cell.params)}, ${row.cell.subject} reaches ${statedValue(figure)}.`,
    `There is no ratio, because ${subjectOf(dead, 'is', 'are')} about as fast as an empty function.`,
  ].filter((text) => text !== false);
  return [{ sentence, ...(remarks.length > 0 && { remarks }), figure, table }];
}

function standingOf(cell: Cell, record: LabResult): 'dead' | 'ranked' {
  return mayBeDeadCode(record, cell.subject) ? 'dead' : 'ranked';
}

function namesOf(entries: readonly Placed[]): string[] {
  return [...new Set(entries.map(({ row }) => row.cell.subject))];
}

/** Returns the names of the rows with the fitting form of a verb. */
function subjectOf(entries: readonly Placed[], singular: string, plural: string): string {
  const names = namesOf(entries);
  return `${listed(names)} ${names.length > 1 ? plural : singular}`;
}

/** Such a row keeps its values, but has no bar. */
export function withUnrankedLast({ record }: Findings, table: OverviewTable): OverviewTable {
  const ranked: Row[] = [];
  const unranked: Row[] = [];
  for (const row of table.rows) {
    const cell = cellsOf(record).get(row.cells.find((id) => id !== null) ?? '');
    const standing = cell ? standingOf(cell, record) : 'ranked';
    if (standing === 'ranked') ranked.push(row);
    else
      unranked.push({
        ...row,
        detail: 'may be dead code',
        size: 0,
        isUnranked: true,
      });
  }
  return { ...table, rows: [...ranked, ...unranked] };
}
