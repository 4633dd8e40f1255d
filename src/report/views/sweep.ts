/** How the cost of one operation depends on the swept parameter, with the law y = a + b/k where the section states it. */

import { percent, significant } from '../../io/quantity.ts';
import type { LabResult } from '../../results/format/schema.ts';
import { operationName } from '../../results/text/operation-name.ts';
import { paramWords } from '../../results/text/param-text.ts';
import { algorithmColour, seriesDash } from '../../results/text/series-style.ts';
import { fitLine } from '../../results/values/inverse-law.ts';
import { resamplingOf } from '../../results/values/resampling.ts';
import { type Series, seriesOf, sweptValues } from '../../results/values/series.ts';
import type { SectionSummary } from '../../results/values/summary.ts';
import { sumsThreads } from '../../results/values/thread-shares.ts';
import type { BootstrapOptions } from '../../stats/bootstrap.ts';
import type { InverseFit } from '../../stats/inverse-fit.ts';
import { sectionCurves, throughputs, timesPer } from '../charts/section-curves.ts';
import { withShownInterval } from '../charts/shown-summaries.ts';
import { sweptChart, sweptTable } from '../charts/swept-chart.ts';
import { noChart, type View, type ViewResult } from '../charts/view.ts';

type Fits = ReadonlyMap<Series, InverseFit>;

export default {
  name: 'sweep',
  title: 'Cost per operation',
  isCurve: true,
  build(record, section, summary) {
    const series = seriesOf(summary, { withZero: !section.fitsInverseLaw });
    if (series.length === 0) return noChart('no parameter was swept');
    if (section.x === 'threads') return threadSweep(record, summary, series);
    const fits = section.fitsInverseLaw ? fitsOf(series, resamplingOf(record)) : new Map();
    const curves = [...fits].map(([one, fit]) => curve(one, fit, sweptValues(series)));
    const notes = fits.size === 0 ? [] : ['curves: fit of a + b/k'];
    return {
      sentence: `Time per ${operationName(series[0].rows[0].cell.metric)} for each ${paramWords(section.x ?? '')}; lower is better.`,
      chart: sweptChart(series, summary, { curves, notes }),
      table: sweptTable(series, summary, fits.size === 0 ? { head: [], cells: () => [] } : fitColumns(fits)),
      repeatsMeasurements: fits.size === 0,
    };
  },
} satisfies View;

/** It shows throughput if the run's tables do, or if the threads add up their operations. */
function threadSweep(record: LabResult, summary: SectionSummary, series: readonly Series[]): ViewResult {
  const cells = series.flatMap(({ rows }) => rows.map(({ cell }) => cell));
  const figures = record.overview.tables.flatMap(({ rows }) => rows.flatMap((row) => row.figures));
  const rated = new Set(figures.flatMap((figure) => (figure?.quantity === 'rate' ? figure.cells : [])));
  const isThroughput = cells.some((cell) => rated.has(cell.id) || sumsThreads(cell));
  const values = isThroughput ? throughputs(series) : timesPer(operationName(cells[0].metric));
  return {
    title: `${isThroughput ? 'Throughput' : 'Time'} by thread count`,
    sentence: `The chart shows the ${values.title} for each thread count; ${isThroughput ? 'higher' : 'lower'} is better.`,
    chart: sectionCurves(record, summary, { series, values }),
    table: sweptTable(series, summary, { head: [], cells: () => [] }),
    repeatsMeasurements: true,
  };
}

function fitsOf(series: readonly Series[], options: BootstrapOptions): Fits {
  return new Map(
    series.flatMap((one) => {
      const fit = fitLine(one.rows, options);
      return fit === null ? [] : [[one, fit] as const];
    }),
  );
}

function curve({ subject }: Series, { a, b }: InverseFit, ks: readonly number[]): Record<string, unknown> {
  const steps = 32;
  const data = Array.from({ length: steps + 1 }, (_, i) => {
    const k = ks[0] * (ks[ks.length - 1] / ks[0]) ** (i / steps);
    return { x: k, y: a.estimate + b.estimate / k };
  }).filter(({ y }) => y > 0);
  const style = { borderColor: algorithmColour(subject), borderDash: seriesDash(subject), borderWidth: 1.25 };
  return { type: 'line', legend: false, series: subject, data, ...style };
}

function fitColumns(fits: Fits) {
  const head = ['a, ns', 'b, ns', 'r²', 'worst residual'];
  const cells = (series: Series) => {
    const fit = fits.get(series);
    if (fit === undefined) return ['–', '–', '–', '–'];
    const both = [fit.a, fit.b].map((one) => withShownInterval(significant(one.estimate), one, series.rows[0].cell));
    const worst = Math.max(...fit.residuals.map(({ relative }) => Math.abs(relative)));
    return [...both, fit.r2.toFixed(3), percent(worst)];
  };
  return { head, cells };
}
