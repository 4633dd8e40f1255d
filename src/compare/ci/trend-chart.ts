/** Lines over the steps of a trend. */
import { day, moment } from '../../io/moment.ts';
import { chartOptions, verticalLine } from '../../report/charts/options.ts';
import type { ChartSpec } from '../../report/charts/view.ts';
import { lineStyle } from '../../results/values/series.ts';
import type { FigureWithin } from '../shared/schema.ts';
import type { Trend } from './trend.ts';

export interface TrendLine {
  readonly name: string;
  /** `text`: the value in words. */
  readonly points: readonly { readonly step: number; readonly figure: FigureWithin; readonly text: string }[];
}

/** @param yAxis - gets all values and the ends of their intervals. */
export function trendChart(
  lines: readonly TrendLine[],
  { steps, changes }: Trend,
  yAxis: (values: readonly number[]) => Record<string, unknown>,
): ChartSpec {
  const datasets = lines.map(({ name, points }, at) => ({
    ...lineStyle({ name, subject: at, backend: 'wasm' }),
    data: points.map(({ step, figure: { estimate, low, high }, text }) => ({
      x: step + 1,
      y: estimate,
      yMin: low ?? estimate,
      yMax: high ?? estimate,
      text: `${name}: ${text}, ${[stepText(steps[step]), ...changes[step]].join('; ')}`,
    })),
  }));
  const values = datasets.flatMap(({ data }) => data.flatMap(({ yMin, yMax }) => [yMin, yMax]));
  const marks = changes.flatMap(({ length }, step) =>
    length > 0 ? [[`change-${step}`, verticalLine(step + 0.5)]] : [],
  );
  return {
    type: 'scatterWithErrorBars',
    heightPx: 360,
    data: { datasets },
    options: chartOptions(stepAxis(steps), yAxis(values), Object.fromEntries(marks), true),
  };
}

function stepText({ startedAt, machine, lab }: Trend['steps'][number]): string {
  return [moment(startedAt), machine.label, lab.commit?.slice(0, 7)].filter(Boolean).join(', ');
}

/** Evenly spaced, so that the runs of one day stay apart. */
function stepAxis(steps: Trend['steps']): Record<string, unknown> {
  const [first, last] = [steps[0], steps[steps.length - 1]].map(({ startedAt }) => day(startedAt));
  return {
    type: 'linear',
    min: 0.5,
    max: steps.length + 0.5,
    title: { display: true, text: ['measurement', first === last ? first : `${first} to ${last}`] },
    marks: steps.map((_, at) => ({ value: at + 1, label: String(at + 1) })),
  };
}
