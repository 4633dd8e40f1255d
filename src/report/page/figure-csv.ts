/** The values behind a figure as CSV. All figures have the same columns. It also runs in the page. */

import { type CsvValue, csvLine } from '../../results/format/csv.ts';
import type { Mark, Source } from '../../results/values/shown-figure.ts';

export interface CsvEntry {
  /** A table's heading of rows, or a chart's panel. */
  readonly group?: string | undefined;
  /** A row, or a line of a chart. */
  readonly row: string;
  /** A column, a series of a chart with rows, or what `x` counts. */
  readonly column?: string | undefined;
  /** The position on a line, such as a thread count. */
  readonly x?: CsvValue;
  readonly quantity: string;
  /** A bound is no value, so it is given only as an end of the range. */
  readonly value: CsvValue;
  readonly low?: CsvValue;
  readonly high?: CsvValue;
  /** That of the value and of both ends. */
  readonly unit: string;
  readonly source: Source;
  readonly marks: readonly Mark[];
  /** A point's tooltip. */
  readonly description?: string | undefined;
}

const HEADS = [
  'group',
  'row',
  'column',
  'x',
  'quantity',
  'value',
  'low',
  'high',
  'unit',
  'source',
  'description',
  'marks',
];

/** The result files' ids of quantities that say little to a reader. */
const QUANTITY_NAMES: Readonly<Record<string, string>> = { cost: 'time', rate: 'throughput', speed: 'speedup' };

export function figureCsv(entries: readonly CsvEntry[]): string {
  const lines = entries.map(
    ({ group, row, column, x, quantity, value, low, high, unit, source, description, marks }) => {
      const name = QUANTITY_NAMES[quantity] ?? quantity;
      return [group, row, column, x, name, value, low, high, unit, source, description, marks.join('; ')];
    },
  );
  return [HEADS, ...lines].map(csvLine).join('');
}
