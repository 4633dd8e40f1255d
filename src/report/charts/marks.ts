/** What a chart has to show, by which a page decides whether it is worth its space. */
import type { ChartSpec } from './view.ts';

/** Fewer points show no shape. */
export const MIN_CURVE_POINTS = 3;

interface Scales {
  readonly y?: { readonly rows?: boolean };
}

export function hasBars({ type }: ChartSpec): boolean {
  return type === 'barWithErrorBars';
}

/** Returns the number of bars or points. The parts of a stacked bar count as one. */
export function markCount(chart: ChartSpec): number {
  const lengths = seriesLengths(chart);
  const isStacked = chart.data.datasets.some(({ stacked }) => stacked);
  return isStacked ? Math.max(...lengths) : lengths.reduce((sum, length) => sum + length, 0);
}

/** Returns whether a chart shows more than a table of its values would: a curve, a distribution or a map. */
export function showsShape(chart: ChartSpec): boolean {
  if (chart.options.matrix || chart.addsToTimes) return true;
  const { y }: Scales = chart.options.scales ?? {};
  return !y?.rows && seriesLengths(chart).some((length) => length >= MIN_CURVE_POINTS);
}

function seriesLengths({ data: { datasets } }: ChartSpec): number[] {
  return datasets.map(({ data = [] }) => (data as readonly unknown[]).length);
}
