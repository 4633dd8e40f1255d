/**
 * Before `lab-result` 1.14, a table stored only the texts of its values and the lengths of its bars. This module reads the
 * numbers back, and recognizes a column of times or rates by comparing it with the trials of its cases.
 */

import { typicalValue } from '../../stats/paired-blocks.ts';
import { functionViews } from '../values/function-views.ts';
import { betterOf, commonQuantity, speedOfFigure } from '../values/table-values.ts';
import { isPlausibleNs } from '../values/trial-score.ts';
import { atOneDistance, withAllTrials } from '../values/trials-at-distance.ts';
import { cellValues, nsPerOp, valuesByBlock } from '../values/value.ts';
import type { Cell, OverviewTable, RunFields, StoredTable, TableColumn, TableValue } from './schema.ts';

/** Another version may have estimated a stored value slightly differently. */
const MAX_STORED_ERROR = 1.25;

/** For each printed unit, the unit of a figure and the factor that converts to it. */
const UNITS: ReadonlyMap<string, readonly [unit: string, factor: number]> = new Map([
  ['ns', ['ns', 1]],
  ['µs', ['ns', 1e3]],
  ['ms', ['ns', 1e6]],
  ['s', ['ns', 1e9]],
  ['/s', ['M/s', 1e-6]],
  ['k/s', ['M/s', 1e-3]],
  ['%', ['share', 0.01]],
]);

const UNKNOWN_QUANTITY = 'unknown';
/** The quantity of a case's own speed in each unit. */
const SPEED_QUANTITIES: ReadonlyMap<string, string> = new Map([
  ['ns', 'cost'],
  ['M/s', 'rate'],
  ['x', 'speed'],
]);

type Values = readonly (TableValue | null)[];
type Cases = ReadonlyMap<string, Cell>;

export function upgradeTables(run: RunFields): RunFields {
  let readings: Cases[] | undefined;
  const upgrade = (table: StoredTable): OverviewTable => {
    if (hasNumbers(table)) return table;
    readings ??= readingsOf(run);
    return withNumbers(table, readings);
  };
  const { tables, otherDistance } = run.overview;
  const other = otherDistance?.table && { otherDistance: { ...otherDistance, table: upgrade(otherDistance.table) } };
  return { ...run, overview: { ...run.overview, tables: tables.map(upgrade), ...other } };
}

function hasNumbers(table: StoredTable): table is OverviewTable {
  const { heads, columns, rows } = table;
  return columns?.length === heads.length && rows.every(({ figures }) => figures?.length === heads.length);
}

/** Returns each set of cases that a table may show: those of the run, or those of one function of a user's scenario. */
function readingsOf(run: RunFields): Cases[] {
  const record: RunFields = run.mixesDistances ? withAllTrials(run) : atOneDistance(run);
  const views = functionViews(record).map((view) => view.record);
  return [...views, record].map(({ cells }) => new Map(cells.map((cell) => [cell.id, cell])));
}

function withNumbers(table: StoredTable, readings: readonly Cases[]): OverviewTable {
  const printed = table.heads.map((_, column) => table.rows.map((row) => printedValue(table, row, column)));
  const barValues = printed[table.barColumn] ?? [];
  const [cases] = readings.toSorted((a, b) => misfit(barValues, a) - misfit(barValues, b));
  const showsSpeeds = table.shaded === true || misfit(barValues, cases) <= MAX_STORED_ERROR;
  const isSpeed = table.heads.map((_, column) => showsSpeeds && !repeatsCases(table, column));
  const values = printed.map((own, column) => own.map((value) => (isSpeed[column] ? asSpeed(value, cases) : value)));
  const columns = values.map(
    (own, column): TableColumn => ({
      quantity: commonQuantity(own),
      better: betterOf(own),
      isSpeed: isSpeed[column],
      ...(column === table.countColumn && { isCount: true }),
    }),
  );
  const rows = table.rows.map((row, at) => ({
    ...row,
    figures: values.map((own) => own[at]),
    ...(row.size === 0 && speedOfFigure(barValues[at]) > 0 && { isUnranked: true as const }),
  }));
  return { ...table, columns, rows };
}

function printedValue(table: StoredTable, row: StoredTable['rows'][number], column: number): TableValue | null {
  const id = row.cells[column];
  const [, mark, digits, printedUnit] = /^(~?)(\d[\d.,]*)\s?(\S*)$/.exec(row.values[column] ?? '') ?? [];
  if (!id || digits === undefined) return null;
  const [unit, factor] = UNITS.get(printedUnit) ?? [printedUnit, 1];
  const rounded = factor * Number(digits.replaceAll(',', ''));
  if (!Number.isFinite(rounded)) return null;

  const hasBar = column === table.barColumn && row.size > 0;
  const isTime = unit === 'ns' || (unit === 'x' && barsShowSlowdowns(table));
  const ofBar = isTime ? 1 / row.size : row.size;
  return {
    cells: [id],
    quantity: unit === 'x' && isTime && hasBar ? 'cost' : UNKNOWN_QUANTITY,
    unit,
    estimate: hasBar ? ofBar : rounded,
    low: null,
    high: null,
    ...(mark !== '' && { isNoisy: true }),
  };
}

/** Returns whether the ratios beside the bars are ratios of times. Files before 1.11 do not say so. */
function barsShowSlowdowns({ barQuantity, barColumn, rows }: StoredTable): boolean {
  if (barQuantity !== undefined) return barQuantity !== 'speed';
  // A ratio of times and its speed lie on opposite sides of 1.
  return rows.some(({ values, size }) => {
    const ratio = Number(values[barColumn]?.replaceAll(/[~,x]/g, ''));
    return size > 0 && (ratio - 1) * (size - 1) < 0;
  });
}

/** Returns the largest factor between these values and the times or rates of their cases. */
function misfit(values: Values, cases: Cases): number {
  const factors = values
    .filter((value) => value !== null)
    .map(({ cells: [id], unit, estimate }) => {
      const timeNs = typicalNs(cases.get(id));
      if (timeNs === undefined || (unit !== 'ns' && unit !== 'M/s')) return Number.MAX_VALUE;
      const ratio = unit === 'ns' ? estimate / timeNs : (estimate * timeNs) / 1e3;
      return Math.max(ratio, 1 / ratio);
    });
  return factors.length > 0 ? Math.max(...factors) : Number.MAX_VALUE;
}

function typicalNs(cell: Cell | undefined): number | undefined {
  if (cell === undefined || cell.trials.length === 0) return undefined;
  if (!cellValues(cell).every((value) => isPlausibleNs(nsPerOp(cell, value)))) return undefined;
  return nsPerOp(cell, typicalValue([...valuesByBlock(cell).values()]).estimate);
}

/** A column that repeats the cases of an earlier one shows another quantity of them. */
function repeatsCases({ rows }: StoredTable, column: number): boolean {
  return rows.every(({ cells }) => cells[column] === null || cells.indexOf(cells[column]) < column);
}

function asSpeed(value: TableValue | null, cases: Cases): TableValue | null {
  if (value === null) return null;
  const functionIndex = cases.get(value.cells[0])?.functionIndex;
  const quantity = SPEED_QUANTITIES.get(value.unit) ?? value.quantity;
  return { ...value, quantity, ...(functionIndex !== undefined && { functionIndex }) };
}
