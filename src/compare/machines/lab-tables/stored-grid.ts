/** The tables of a lab that this version cannot plan again, such as that of a user's files. */

import { CPUS_BUSY, HANDOFFS, RETRIES, SLEEPS } from '../../../lab/conclude/counts.ts';
import { type Findings, rowWithId } from '../../../lab/conclude/findings.ts';
import { LONGEST_WAIT, TIMES_OVERTAKEN } from '../../../lab/conclude/longest-wait.ts';
import type { Entry, Part } from '../../../lab/conclude/overview.ts';
import type { Grid } from '../../../lab/conclude/overview-grid.ts';
import { countText } from '../../../lab/conclude/overview-tables.ts';
import { COST, FAIRNESS, LEAST_SERVED, type Quantity, RATE, SPEED } from '../../../lab/conclude/quantities.ts';
import type { LabResult, OverviewTable, TableColumn, TableRow, TableValue } from '../../../results/format/schema.ts';
import type { SummaryRow } from '../../../results/values/summary.ts';
import { storedId } from '../../shared/runs/function-cases.ts';
import { fullRowName, storedAcrossRuns } from '../../shared/tables/stored-values.ts';

const SPEEDS = [COST, RATE, SPEED];
const COUNTS = [HANDOFFS, SLEEPS, RETRIES, CPUS_BUSY];
/** These are computed again from the trials of the series. A p99 is not, because labs define it differently. */
const FURTHER_QUANTITIES = [FAIRNESS, LEAST_SERVED, LONGEST_WAIT, TIMES_OVERTAKEN, CPUS_BUSY.quantity];

/**
 * Returns the table with the values of the whole series, or nothing if it has none.
 *
 * @param series - `runs` as one record.
 */
export function storedGrid(table: OverviewTable, series: Findings, runs: readonly LabResult[]): Grid | undefined {
  const { title, heads, bars } = table;
  const counts = COUNTS.filter(({ quantity }) =>
    table.columns.some((own) => own.isCount && own.quantity === quantity.id),
  );
  const columns = table.columns.flatMap((column, at) => {
    if (column.isCount) return [];
    const entries = table.rows.map((line) => {
      const value = storedAcrossRuns(runs, table, line, at);
      if (value === null) return undefined;
      const quantity = knownQuantity(column, value) ?? storedQuantity(value);
      const [row, than] = value.cells.map((id) => caseWith(series, id, value));
      return entryFor(series, { quantity, ...(line.detail && { detail: line.detail }) }, row, than);
    });
    const cell = entries.find(Boolean)?.row.cell;
    if (cell === undefined) return [];
    const isThreadCount = [String(cell.threads), countText(series, { name: title }, cell)].includes(heads[at]);
    const part: Part = { name: heads[at], ...(at === table.barColumn && { isMain: true }) };
    return [{ part, entries, threads: cell.threads, isThreadCount }];
  });
  if (columns.length === 0) return undefined;

  const isCurve = columns.length === 1 || new Set(columns.map(({ threads }) => threads)).size > 1;
  const others = columns.filter(({ isThreadCount }) => !(isCurve && isThreadCount)).map(({ part }) => part);
  const rows = table.rows.map((line, at) => ({
    name: rowName(line, table),
    entries: columns.map(({ entries }) => entries[at]),
  }));
  return {
    spec: {
      name: title,
      columns: others,
      count: counts,
      ...(others.length < columns.length && { byThreads: true }),
      ...(bars !== 'linear' && { bars }),
    },
    columns: columns.map(({ part }) => part),
    rows: rows.filter(({ entries }) => entries.some(Boolean)),
  };
}

/** Returns a case's value or, with `than`, its ratio to that case. */
export function entryFor(found: Findings, part: Part, row?: SummaryRow, than?: SummaryRow): Entry | undefined {
  const figure = found.figure(row, than, {}, part.quantity).at(0);
  return row && figure && { row, than, part, figure };
}

function knownQuantity({ isSpeed }: TableColumn, { quantity }: TableValue): Quantity | undefined {
  return (isSpeed ? SPEEDS : FURTHER_QUANTITIES).find(({ id }) => id === quantity);
}

/** Only the lab could compute this value. */
function storedQuantity({ quantity: id, unit, estimate, low, high }: TableValue): Quantity {
  return { id, unit, measure: () => ({ estimate, low, high }) };
}

/** A group that only sorts the rows, such as a family of locks, is no part of their names. */
function rowName(row: TableRow, { rows }: OverviewTable): string {
  return new Set(rows.map(({ name }) => name)).size < rows.length ? fullRowName(row) : row.name;
}

/** A comparison has a case for each function of a user's scenario. The stored id is that of the leading one. */
function caseWith(series: Findings, id: string, { functionIndex }: TableValue): SummaryRow | undefined {
  const own = series.record.cells.find((cell) => storedId(cell.id) === id && cell.functionIndex === functionIndex);
  return rowWithId(series, own?.id ?? id);
}
