/** The numbers of a table as CSV, which its figure carries for the button that saves them. */

import { type Content, html } from '../../io/html/html.ts';
import type { Figure } from '../../results/format/schema.ts';
import type { ShownTable } from '../../results/values/shown-table.ts';
import { type CsvEntry, figureCsv } from './figure-csv.ts';

/** Returns the attribute `data-csv`, or nothing without entries. */
export function csvAttribute(entries: readonly CsvEntry[]): Content {
  return entries.length > 0 && html` data-csv="${figureCsv(entries)}"`;
}

export function tableEntries({ heads, columns, rows }: ShownTable): CsvEntry[] {
  return rows.flatMap(({ name, group, figures }) =>
    figures.flatMap((figure, at) => {
      if (!figure) return [];
      const { threads, isSimulated = false } = columns[at];
      const { quantity, unit } = figure;
      return {
        group,
        row: name,
        column: heads[at],
        x: threads,
        quantity,
        ...valueWithRange(figure),
        unit,
        isSimulated,
      };
    }),
  );
}

function valueWithRange({
  estimate,
  low,
  high,
  isLowerBound,
  isUpperBound,
}: Figure): Pick<CsvEntry, 'value' | 'low' | 'high'> {
  if (isUpperBound) return { value: null, high: estimate };
  return isLowerBound ? { value: null, low: estimate } : { value: estimate, low, high };
}
