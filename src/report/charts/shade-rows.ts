/** Points out, in a chart with a named row for each case, the cases that a sentence is about. */
import { cellName } from '../../results/text/cell-name.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { rowBand } from './options.ts';
import type { ViewResult } from './view.ts';

interface RowOptions {
  readonly scales?: {
    readonly y?: { readonly marks?: readonly { readonly value: number; readonly label: string | readonly string[] }[] };
  };
  readonly plugins?: { readonly annotation?: { readonly annotations?: object } };
}

/** Unchanged where the chart has no such rows, or no others. */
export function shadeRows(result: ViewResult, summary: SectionSummary, ids: readonly string[]): ViewResult {
  const { chart } = result;
  if (chart === null) return result;
  const { scales, plugins } = chart.options as RowOptions;
  const marks = scales?.y?.marks ?? [];
  const names = summary.rows
    .filter(({ cell }) => ids.includes(cell.id))
    .flatMap((row) => [cellName(row, summary), cellName(row, summary, 'backend')]);
  const shaded = marks.filter(({ label }) => names.includes([label].flat().join(' ')));
  if (shaded.length === 0 || shaded.length === marks.length) return result;
  const bands = Object.fromEntries(shaded.map(({ value }) => [`shaded${value}`, rowBand(value)]));
  const annotation = { annotations: { ...plugins?.annotation?.annotations, ...bands } };
  return { ...result, chart: { ...chart, options: { ...chart.options, plugins: { ...plugins, annotation } } } };
}
