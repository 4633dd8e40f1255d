/** The numbers of a table as CSV, which its figure carries for the button that saves them. */

import { type Content, html } from '../../io/html/html.ts';
import { csvLine } from '../../results/format/csv.ts';
import type { Figure } from '../../results/format/schema.ts';
import type { ShownTable } from '../../results/values/shown-table.ts';

/** Returns the attribute `data-csv`, or nothing for a table without numbers. */
export function csvAttribute({ heads, rows }: ShownTable): Content {
  const lines = rows.flatMap(({ name, group, figures }) =>
    figures.flatMap((value, column) =>
      value ? [[group, name, heads[column], ...valueWithRange(value), value.unit]] : [],
    ),
  );
  return csvData(['group', 'row', 'column', 'value', 'low', 'high', 'unit'], lines);
}

/** A bound is no value, so it is given only as an end of the range. */
function valueWithRange({ estimate, low, high, isLowerBound, isUpperBound }: Figure): (number | null)[] {
  if (isUpperBound) return [null, null, estimate];
  return isLowerBound ? [null, estimate, null] : [estimate, low, high];
}

export function csvData(heads: readonly string[], lines: readonly Parameters<typeof csvLine>[0][]): Content {
  return lines.length > 0 && html` data-csv="${[heads, ...lines].map(csvLine).join('')}"`;
}
