/** Lines over the number of threads, with the machine's boundaries marked. */
import { sweptAxis } from './axis.ts';
import { boundaryLine, chartOptions, type LinePosition } from './options.ts';
import type { ChartSpec } from './view.ts';

type Json = Record<string, unknown>;

/** A thread count that fills a part of the machine. */
export interface Boundary {
  readonly count: number;
  /** `all cores` */
  readonly name: string;
}

interface ThreadChart {
  readonly datasets: readonly Json[];
  /** In ascending order. */
  readonly counts: readonly number[];
  /** The counts that the axis marks, and what it calls them: `4 + 4`. Absent: all, by their numbers. */
  readonly countLabels?: ReadonlyMap<number, string> | undefined;
  readonly y: Json;
  /** A name without a position stands at the foot of its line. */
  readonly boundaries: readonly (Boundary & { readonly position?: LinePosition })[];
  readonly hasLegend: boolean;
  readonly heightPx: number;
}

/** Boundaries lie close to other counts, as 14 does to 16, so their labels may nearly touch. */
const COUNT_GAP_PX = 3;

export function threadChart(chart: ThreadChart): ChartSpec {
  const { datasets, counts, countLabels, y, boundaries, hasLegend, heightPx } = chart;
  const labels = countLabels ?? new Map(counts.map((count) => [count, String(count)]));
  const marks = [...labels].map(([value, label]) => ({ value, label }));
  const x = { ...sweptAxis(counts, 'threads'), marks, markGapPx: COUNT_GAP_PX };
  const lines = boundaries.map(({ count, name, position }) => [name, boundaryLine(count, name, position)]);
  return {
    type: 'scatterWithErrorBars',
    heightPx,
    data: { datasets },
    options: chartOptions(x, y, Object.fromEntries(lines), hasLegend),
  };
}

/** As many times as fast as there are threads. */
export function idealLine(from: number, to: number): Json {
  const data = [from, to].map((value) => ({ x: value, y: value }));
  const style = { borderColor: 'var(--muted)', borderDash: [3, 4], borderWidth: 1, pointStyle: 'line' };
  return { type: 'line', label: 'ideal', data, ...style };
}
