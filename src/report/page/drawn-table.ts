/** A table of the overview as the page and the slide draw it. That of the headline has both of its cases. */
import type { Finding, LabResult, OverviewTable } from '../../results/format/schema.ts';
import { shownTable } from '../../results/values/overview-table.ts';

export function drawnTable(record: LabResult, at: number): OverviewTable {
  const { tables = [], findings = [] } = record.overview ?? {};
  const headline = findings.at(0);
  const table = shownTable(record, at);
  return headline?.table === at ? withBaseline(table, headline, tables) : table;
}

export function rowWith({ rows }: OverviewTable, id: string): OverviewTable['rows'][number] | undefined {
  return rows.find(({ cells }) => cells.includes(id));
}

/** A headline may compare a row with one of another table, which is then added. */
function withBaseline(table: OverviewTable, { figure }: Finding, tables: readonly OverviewTable[]): OverviewTable {
  const [id, baselineId] = figure.cells;
  const source = [table, ...tables].find((candidate) => rowWith(candidate, baselineId));
  const row = rowWith(table, id);
  const baseline = source && rowWith(source, baselineId);
  if (source === undefined || source === table || row === undefined || baseline === undefined) return table;

  const column = row.cells.indexOf(id);
  const baselineSpeed = ['speed', 'bandwidth'].includes(figure.quantity) ? 1 / figure.estimate : figure.estimate;
  const added = {
    name: baseline.name,
    detail: source.title,
    // Each table has its own unit of size, so the figure gives the bar.
    size: column === table.barColumn ? row.size * baselineSpeed : 0,
    values: table.heads.map((_, at) => (at === column ? baseline.values[baseline.cells.indexOf(baselineId)] : '')),
    cells: table.heads.map((_, at) => (at === column ? baselineId : null)),
  };
  return { ...table, rows: [...table.rows, added] };
}
