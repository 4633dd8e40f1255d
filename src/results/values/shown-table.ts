/**
 * A table as the screen, the page, the slide and the CSV file take it. `shownTable` builds it from a lab's stored table, and
 * `tableFromColumns` for comparisons and collections.
 */

import { duration, formatInterval, type Notation, significant, twoDigits } from '../../io/quantity.ts';
import type { OverviewTable, TableColumn, TableRow, TableValue } from '../format/schema.ts';
import type { ShownFigure } from './shown-figure.ts';
import { betterOf, commonQuantity } from './table-values.ts';

export const MISSING_MARK = '–';
export const MISSING_NOTE = 'A dash means that there is no measurement.';

/** What a page adds to a value. */
export interface ValueStyle {
  readonly tone?: 'good' | 'bad' | 'quiet' | undefined;
  readonly remark?: string | undefined;
  /** Its ratio to the value of another machine, which stands in the same column. */
  readonly factor?: ShownValue | undefined;
  /** The n of the page's `--shade-n`. */
  readonly shade?: number | undefined;
  readonly isFramed?: boolean | undefined;
  readonly tooltip?: string | undefined;
  /** The id of the section that has its details. */
  readonly section?: string | undefined;
}

export interface ShownColumn extends TableColumn {
  /** The index of the machine or version whose values it has, which gives it a colour. */
  readonly series?: number;
  /** A page shows it below the head. */
  readonly detail?: string | undefined;
  /** Its values are words, which are aligned left. */
  readonly isText?: true;
  /** Its texts always have their confidence intervals. */
  readonly hasIntervals?: true;
  /** A heading above neighbouring columns. */
  readonly group?: string | undefined;
  /** The tooltip of its head. */
  readonly description?: string;
}

export interface ShownRow extends Omit<TableRow, 'values' | 'figures'> {
  /** `null` is a missing value. */
  readonly values: readonly (string | null)[];
  readonly figures: readonly (ShownFigure | null)[];
  readonly styles?: readonly ValueStyle[];
  /** The terminal shows it only with `--verbose`. */
  readonly isInReportOnly?: boolean;
  /** The id of a section on the same page. The row's name and values are links only if it is given. */
  readonly section?: string | undefined;
}

export interface ShownTable extends Omit<OverviewTable, 'columns' | 'rows'> {
  readonly columns: readonly ShownColumn[];
  readonly rows: readonly ShownRow[];
  /** The values of all series get bars, which share a scale within a row or within a group of rows. */
  readonly seriesBars?: 'by row' | 'by group';
}

export interface ShownValue extends ValueStyle {
  readonly text: string;
  /** Words have none. */
  readonly figure?: ShownFigure | undefined;
}

export interface ColumnValues extends Omit<ShownColumn, keyof TableColumn> {
  readonly head: string;
  /** One for each row; `null` is a missing value. */
  readonly values: readonly (ShownValue | null)[];
}

export type RowName = Pick<ShownRow, 'name' | 'detail' | 'group' | 'isInReportOnly' | 'isUnranked' | 'section'>;

export interface TableNotes {
  /** They explain marks, or prevent a misreading. The most important comes first. */
  readonly notes?: readonly string[];
  /** Settings and rules, which the default screen leaves out. */
  readonly background?: readonly string[];
}

/** The rows keep any further fields of their `names`. */
export function tableFromColumns<Name extends RowName>(
  title: string,
  names: readonly Name[],
  columns: readonly ColumnValues[],
  { notes = [], background = [] }: TableNotes = {},
): Omit<ShownTable, 'rows'> & { readonly rows: readonly (ShownRow & Name)[] } {
  const rows = names.map((name, at): ShownRow & Name => {
    const values = columns.map((column) => column.values[at]);
    return {
      ...name,
      size: 0,
      values: values.map((value) => value?.text ?? null),
      cells: values.map((value) => value?.figure?.cells.at(0) ?? null),
      figures: values.map((value) => value?.figure ?? null),
      styles: values.map((value) => value ?? {}),
    };
  });
  const missing = hasMissingValues({ rows }) ? [MISSING_NOTE] : [];
  return {
    title,
    heads: columns.map(({ head }) => head),
    columns: columns.map(({ head: _, values, ...column }) => {
      const figures = values.map((value) => value?.figure);
      return { ...column, quantity: commonQuantity(figures), better: betterOf(figures), isSpeed: false };
    }),
    rows,
    notes: [...new Set([...notes, ...missing, ...background])],
    onScreen: { title, notes },
    bars: 'none',
    barColumn: 0,
  };
}

/** Returns the headings above the columns, from the first column on, or none if all columns have the same. */
export function columnGroups({ columns }: ShownTable): { name: string; span: number }[] {
  const groups = [...Map.groupBy(columns, ({ group = '' }) => group)];
  return groups.length > 1 ? groups.map(([name, { length }]) => ({ name, span: length })) : [];
}

export function printedValues({ values }: Pick<ShownRow, 'values'>): string[] {
  return values.map((text) => text ?? MISSING_MARK);
}

/** A result file stores a missing value as it is printed. */
export function hasMissingValues({ rows }: Pick<ShownTable, 'rows'>): boolean {
  return rows.some((row) => printedValues(row).includes(MISSING_MARK));
}

/** Returns the table with the confidence interval after each value of these columns, by default of all. */
export function withIntervals(table: ShownTable, indices: readonly number[] = [...table.columns.keys()]): ShownTable {
  const extended = <Text extends string | null>(
    text: Text,
    figure: TableValue | null | undefined,
    at: number,
  ): Text | string => {
    const isWanted = indices.includes(at) && !table.columns[at].hasIntervals;
    const interval = figure && isWanted ? formatInterval(figure, notationOf(figure, table)) : '';
    return interval === '' ? text : `${text} (${interval})`;
  };
  const rows = table.rows.map((row) => {
    const values = row.values.map((text, at) => extended(text, row.figures[at], at));
    const styles = row.styles?.map(({ factor, ...style }, at) =>
      factor ? { ...style, factor: { ...factor, text: extended(factor.text, factor.figure, at) } } : style,
    );
    return { ...row, values, ...(styles && { styles }) };
  });
  return { ...table, rows };
}

/** Writes a time or a rate with three digits, in the unit that its confidence interval gets: `7.24 M/s`. */
export function preciseText(figure: Pick<TableValue, 'estimate' | 'unit'>): string | undefined {
  if (figure.unit === 'ns') return duration(figure.estimate);
  if (figure.unit !== 'M/s') return undefined;
  const { unit, divisor } = rateScale(figure.estimate);
  return `${significant(figure.estimate / divisor)}${unit}`;
}

/** The ends are in the unit of the value before them. */
function notationOf({ estimate, unit }: TableValue, { curve }: ShownTable): Notation {
  if (curve && unit === 'M/s') return { format: significant };
  if (unit === 'x') return { format: twoDigits };
  return { format: (end) => significant(end / divisorOf(estimate, unit)) };
}

function divisorOf(estimate: number, unit: string): number {
  if (unit === 'ns') return [1e9, 1e6, 1e3].find((size) => estimate >= size) ?? 1;
  if (unit === 'M/s') return rateScale(estimate).divisor;
  return unit === 'share' ? 0.01 : 1;
}

function rateScale(millions: number): { unit: string; divisor: number } {
  if (millions >= 1) return { unit: ' M/s', divisor: 1 };
  return millions >= 1e-3 ? { unit: ' k/s', divisor: 1e-3 } : { unit: '/s', divisor: 1e-6 };
}
