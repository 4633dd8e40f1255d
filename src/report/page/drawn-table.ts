/** A table of the overview as the page and the slide draw it. That of the headline has both of its cases. */

import type { LabResult, TableFinding } from '../../results/format/schema.ts';
import { screenFindings } from '../../results/text/finding-text.ts';
import { type LabRow, type LabTable, shownTable } from '../../results/values/overview-table.ts';
import { isTime, speedOfFigure } from '../../results/values/table-values.ts';

export function drawnTable(record: LabResult, at: number): LabTable {
  const tables = record.overview.tables.map((table) => shownTable(record, table));
  const findings = screenFindings(record.overview);
  const headline = findings.at(0);
  const table = tables[at];
  return headline?.table === at ? withBaseline(table, headline, tables) : table;
}

export function rowWith<Row extends Pick<LabRow, 'cells'>>(
  { rows }: { readonly rows: readonly Row[] },
  id: string,
): Row | undefined {
  return rows.find(({ cells }) => cells.includes(id));
}

/** A headline may compare a row with one of another table, which is then added. */
function withBaseline(table: LabTable, { figure }: TableFinding, tables: readonly LabTable[]): LabTable {
  const [id, baselineId] = figure.cells;
  const source = [table, ...tables].find((candidate) => rowWith(candidate, baselineId));
  const row = rowWith(table, id);
  const baseline = source && rowWith(source, baselineId);
  if (source === undefined || source === table || row === undefined || baseline === undefined) return table;

  const column = row.cells.indexOf(id);
  const own = row.figures[column];
  const place = baseline.cells.indexOf(baselineId);
  const other = baseline.figures[place];
  if (!own || !other) return table;
  const baselineSpeed = ['speed', 'bandwidth'].includes(figure.quantity) ? 1 / figure.estimate : figure.estimate;
  // If the other table has another unit, the finding's ratio gives the bar.
  const scale = isTime(own) ? 1 / baselineSpeed : baselineSpeed;
  const converted = { quantity: own.quantity, unit: own.unit, estimate: scale * own.estimate, low: null, high: null };
  const marks = other.marks.filter((mark) => mark !== 'fastest');
  const value = { ...other, ...(other.unit !== own.unit && converted), marks };
  const inColumn = <Item>(item: Item, empty: Item): Item[] =>
    table.heads.map((_, at) => (at === column ? item : empty));
  const added = {
    name: baseline.name,
    detail: source.title,
    size: column === table.barColumn ? speedOfFigure(value) : 0,
    values: inColumn(baseline.values[place], ''),
    cells: inColumn(baselineId, null),
    figures: inColumn(value, null),
  };
  return { ...table, rows: [...table.rows, added] };
}
