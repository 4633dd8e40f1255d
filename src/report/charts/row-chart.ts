/** Charts with a named row for each entry. Names have lines of their own on a narrow page, and figures stand beside the marks. */
import { categoryAxis, rowAxis, rowHeightPx } from './axis.ts';
import { chartOptions } from './options.ts';
import type { ChartSpec } from './view.ts';

type Json = Record<string, unknown>;

interface RowChart {
  readonly names: readonly string[];
  readonly datasets: readonly Json[];
  readonly x: Json;
  readonly annotations?: Json;
  /** Least height of a row. */
  readonly rowPx?: number;
  /** Absent: where there are several datasets. */
  readonly legend?: boolean;
}

/** Points with their intervals; `y` of a point is the number of its row. */
export function dotRows({ names, datasets, x, annotations = {}, rowPx = 26, ...rest }: RowChart): ChartSpec {
  const { legend = datasets.length > 1 } = rest;
  return {
    type: 'scatterWithErrorBars',
    heightPx: chartHeightPx(x, legend, rowHeightPx(names, rowPx) * names.length),
    data: { datasets },
    options: chartOptions(x, rowAxis(names), annotations, legend),
  };
}

/** Bars from zero; each dataset has a point for each row, `x: null` where it has no bar. */
export function barRows({ names, datasets, x, annotations = {}, rowPx = 26, ...rest }: RowChart): ChartSpec {
  const { legend = datasets.length > 1 } = rest;
  const bars = datasets.map((dataset) => ({ barPercentage: 0.86, categoryPercentage: 0.86, ...dataset }));
  return {
    type: 'barWithErrorBars',
    heightPx: chartHeightPx(x, legend, rowHeightPx(names, rowPx) * names.length),
    data: { labels: names, datasets: bars },
    options: { ...chartOptions(x, categoryAxis(names), annotations, legend), indexAxis: 'y' },
  };
}

/** Chart.js gives an axis at most half of the chart. */
function chartHeightPx({ title }: Json, legend: boolean, rowsPx: number): number {
  const { text } = title as { text: string | readonly string[] };
  const axisPx = 45 + 15 * [text].flat().length;
  return (legend ? 25 : 0) + axisPx + Math.max(axisPx, rowsPx);
}
