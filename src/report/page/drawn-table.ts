/** A table of the overview as the page and the slide draw it. That of the headline has both of its cases. */

import type { LabResult, OverviewTable, TableFinding } from '../../results/format/schema.ts';
import { screenFindings } from '../../results/text/finding-text.ts';
import { shownTable } from '../../results/values/overview-table.ts';
import { isTime, speedOfFigure } from '../../results/values/table-values.ts';

export function drawnTable(record: LabResult, at: number): OverviewTable {
  const { tables } = record.overview;
  const findings = screenFindings(record.overview);
  const headline = findings.at(0);
  const table = shownTable(record, at);
  return headline?.table === at ? withBaseline(table, headline, tables) : table;
}

export function rowWith({ rows }: OverviewTable, id: string): OverviewTable['rows'][number] | undefined {
  return rows.find(({ cells }) => cells.includes(id));
}

/** A headline may compare a row with one of another table, which is then added. */
function withBaseline(table: OverviewTable, { figure }: TableFinding, tables: readonly OverviewTable[]): OverviewTable {
  const [id, baselineId] = figure.cells;
  const source = [table, ...tables].find((candidate) => rowWith(candidate, baselineId));
  const row = rowWith(table, id);
  const baseline = source && rowWith(source, baselineId);
  if (source === undefined || source === table || row === undefined || baseline === undefined) return table;

  const column = row.cells.indexOf(id);
  const own = row.figures[column];
  const baselineSpeed = ['speed', 'bandwidth'].includes(figure.quantity) ? 1 / figure.estimate : figure.estimate;
  // The other table may have another unit, so the finding's ratio gives the bar.
  const scale = own && isTime(own) ? 1 / baselineSpeed : baselineSpeed;
  const value = own && { ...own, cells: [baselineId], estimate: scale * own.estimate, low: null, high: null };
  const inColumn = <Item>(item: Item, empty: Item): Item[] =>
    table.heads.map((_, at) => (at === column ? item : empty));
  const added = {
    name: baseline.name,
    detail: source.title,
    size: column === table.barColumn ? speedOfFigure(value) : 0,
    values: inColumn(baseline.values[baseline.cells.indexOf(baselineId)], ''),
    cells: inColumn(baselineId, null),
    figures: inColumn(value, null),
  };
  return { ...table, rows: [...table.rows, added] };
}
