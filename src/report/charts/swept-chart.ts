/** The cost of an operation over the swept parameter, as lines and as a table. */

import { duration } from '../../io/quantity.ts';
import { sharedTraits } from '../../results/text/cell-name.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { paramText } from '../../results/text/param-text.ts';
import { withDetails } from '../../results/text/row-label.ts';
import { costBounds, lineStyle, type Series, sweptValues } from '../../results/values/series.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { costAxis, sweptAxis, sweptPosition } from './axis.ts';
import { chartOptions } from './options.ts';
import type { ChartSpec, TextTwin } from './view.ts';

type Json = Record<string, unknown>;

interface Additions {
  /** Take the place of the lines between the points. */
  readonly curves?: readonly Json[];
  readonly annotations?: Json;
  /** Below the title of the parameter. */
  readonly notes?: readonly string[];
}

export function sweptChart(
  series: readonly Series[],
  summary: SectionSummary,
  { curves = [], annotations = {}, notes = [] }: Additions,
): ChartSpec {
  const parameter = summary.section.x ?? '';
  const values = sweptValues(series);
  const lines = series.map((one) => ({
    ...lineStyle(one),
    showLine: curves.length === 0,
    data: one.rows.map((row) => {
      const [yMin, yMax] = costBounds(row);
      const text = `${withDetails(one.name, [paramText(parameter, row.x)])}: ${duration(row.perOpNs)}`;
      return { x: sweptPosition(row.x, values), actual: { x: row.x }, y: row.perOpNs, yMin, yMax, text };
    }),
  }));
  const costs = lines.flatMap(({ data }) => data.flatMap(({ y, yMin, yMax }) => [y, yMin, yMax]));
  const title = [`per ${operationOf(series)}`, ...sharedTraits(summary)].join(' ');
  const y = costAxis(costs, { title: `${title}, lower is faster`, captioned: Object.keys(annotations).length > 0 });
  return {
    type: 'scatterWithErrorBars',
    heightPx: 400,
    showsTimes: true,
    data: { datasets: [...lines, ...curves] },
    options: chartOptions(sweptAxis(values, parameter, notes), y, annotations, series.length > 1),
  };
}

/** A row for each line, a column for each value; then what `head` and `cells` add. */
export function sweptTable(
  series: readonly Series[],
  { section }: SectionSummary,
  { head, cells }: { readonly head: readonly string[]; readonly cells: (series: Series) => readonly string[] },
): TextTwin {
  const xs = sweptValues(series);
  const rows = series.map((one) => {
    const costs = xs.map((x) => {
      const row = one.rows.find((row) => row.x === x);
      return row === undefined ? '–' : duration(row.perOpNs);
    });
    return [one.name, ...costs, ...cells(one)];
  });
  const columns = xs.map((x) => paramText(section.x ?? '', x));
  return { head: [`per ${operationOf(series)}`, ...columns, ...head], rows };
}

function operationOf([{ rows }]: readonly Series[]): string {
  return operationName(rows[0].cell.metric);
}
