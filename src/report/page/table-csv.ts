/** The numbers of a table as CSV, which its figure carries for the button that saves them. */

import { type Content, html } from '../../io/html/html.ts';
import type { ShownFigure } from '../../results/values/shown-figure.ts';
import type { ShownTable } from '../../results/values/shown-table.ts';
import { type CsvEntry, figureCsv } from './figure-csv.ts';

/** Returns the attribute `data-csv`, or nothing without entries. */
export function csvAttribute(entries: readonly CsvEntry[]): Content {
  return entries.length > 0 && html` data-csv="${figureCsv(entries)}"`;
}

export function tableEntries({ heads, columns, rows }: ShownTable): CsvEntry[] {
  return rows.flatMap(({ name, group, figures, styles }) =>
    figures.flatMap((figure, at) => {
      if (!figure) return [];
      const { quantity, unit, source, marks, trials = [] } = figure;
      const common = { group, row: name, quantity, unit, source };
      const column = heads[at];
      const factor = styles?.[at].factor?.figure;
      return [
        { ...common, column, x: columns[at].threads, ...valueWithRange(figure), marks },
        ...(factor ? [factorEntry({ ...common, column }, factor)] : []),
        ...trialEntries({ ...common, column }, trials),
      ];
    }),
  );
}

function factorEntry(of: Omit<CsvEntry, 'value' | 'marks'>, factor: ShownFigure): CsvEntry {
  const { quantity, unit, source, marks } = factor;
  return { ...of, column: `${of.column}, factor`, quantity, unit, source, ...valueWithRange(factor), marks };
}

/** Returns a line for each dot beside a value, with the trial's number in `x`. */
export function trialEntries(of: Omit<CsvEntry, 'value' | 'marks'>, trials: readonly number[]): CsvEntry[] {
  return trials.map((value, at) => ({ ...of, column: `${of.column}, trial`, x: at + 1, value, marks: [] }));
}

function valueWithRange({ estimate, low, high, marks }: ShownFigure): Pick<CsvEntry, 'value' | 'low' | 'high'> {
  if (marks.includes('upper bound')) return { value: null, high: estimate };
  return marks.includes('lower bound') ? { value: null, low: estimate } : { value: estimate, low, high };
}
