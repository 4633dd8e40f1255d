/** Every trial where it happened: drift, noisy minutes and second modes show as patterns that a median hides. */

import { percent, significant, times } from '../../io/quantity.ts';
import { isSimulated } from '../../results/caveats/model-error.ts';
import { cellName } from '../../results/text/cell-name.ts';
import { sectionScale } from '../../results/text/section-scale.ts';
import { backendStyles, pointShape } from '../../results/text/series-style.ts';
import type { SectionSummary, SummaryRow } from '../../results/values/summary.ts';
import { median } from '../../stats/median.ts';
import { quantile } from '../../stats/quantile.ts';
import { linearAxis, logAxis } from '../charts/axis.ts';
import { greatest } from '../charts/extremes.ts';
import { chartOptions, floorBand } from '../charts/options.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

interface Dot {
  readonly name: string;
  readonly backend: 'js' | 'wasm';
  /** From 1. */
  readonly trial: number;
  readonly startNs: bigint;
  /** Speed over its case's median, as the table has it. */
  readonly relative: number;
}

export default {
  name: 'trials',
  title: 'Variation between trials',
  isDiagnostic: true,
  build(record, _section, summary) {
    const dots = summary.rows.flatMap((row) => dotsOf(row, cellName(row, summary)));
    if (dots.length === 0) return noChart('no case has a result');
    // Each simulated trial has a virtual clock of its own, so there is no timeline to draw.
    return {
      sentence: sentence(dots),
      chart: isSimulated(record) ? null : chart(dots, summary),
      table: table(summary),
    };
  },
} satisfies View;

function dotsOf(row: SummaryRow, name: string): Dot[] {
  if (row.median === null) return [];
  const { cell, values } = row;
  const middle = median(values);
  return values
    .map((value, at) => {
      const { i, startNs } = cell.trials[at];
      const relative = cell.metric.better === 'higher' ? value / middle : middle / value;
      return { name, backend: cell.backend, trial: i + 1, startNs: BigInt(startNs), relative };
    })
    .filter(({ relative }) => relative > 0 && Number.isFinite(relative));
}

function sentence(dots: readonly Dot[]): string {
  const distance = ({ relative }: Dot) => Math.abs(Math.log(relative));
  const usual = Math.exp(median(dots.map(distance))) - 1;
  const furthest = greatest(dots, distance);
  return `Half of the trials are within ${percent(usual)} of their case’s median speed. Trial ${furthest.trial} of ${furthest.name} is furthest off: ${times(furthest.relative)} its median speed.`;
}

function chart(dots: readonly Dot[], { floor }: SectionSummary): ChartSpec {
  const [first] = dots.map((dot) => dot.startNs).sort((a, b) => (a < b ? -1 : 1));
  const seconds = (dot: Dot) => Number(dot.startNs - first) / 1e9;
  const datasets = backendStyles(dots.map(({ backend }) => backend)).map(({ backend, style }) => ({
    ...style,
    pointStyle: pointShape(backend),
    radius: 3.5,
    data: dots
      .filter((dot) => dot.backend === backend)
      .map((dot) => ({
        x: Number(seconds(dot).toFixed(2)),
        y: Number(dot.relative.toPrecision(4)),
        text: `${dot.name}, trial ${dot.trial}: ${times(dot.relative)}`,
      })),
  }));
  const relatives = dots.map(({ relative }) => relative);
  const y = logAxis(Math.min(0.8, ...relatives), Math.max(1.25, ...relatives), {
    title: 'speed over median',
    measure: { quantity: 'speed over median', unit: 'x' },
  });
  const title = ['seconds since the first trial', `band: ±${percent(floor.ratio)}, treated as equal`];
  return {
    type: 'scatter',
    heightPx: 320,
    data: { datasets },
    options: chartOptions(
      linearAxis(1.02 * Math.max(1, ...dots.map(seconds)), { title }),
      y,
      { floor: floorBand(floor.ratio, 'y') },
      true,
    ),
  };
}

function table(summary: SectionSummary): TextTwin {
  const { unit, divisor } = sectionScale(summary);
  const quantiles = [0, 0.25, 0.5, 0.75, 1] as const;
  const rows = summary.rows
    .filter((row) => row.median !== null)
    .map((row) => [
      cellName(row, summary),
      String(row.n),
      ...quantiles.map((q) => significant(quantile(row.values, q) / divisor)),
    ]);
  return { head: [unit, 'trials', 'lowest', '25 %', 'median', '75 %', 'highest'], rows };
}
