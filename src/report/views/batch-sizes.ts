/** How many units should share a coordination step: all lines of the record that follow a + b/k, with their knees. */

import { duration, percent, significant } from '../../io/quantity.ts';
import {
  type BatchCost,
  batchLines,
  hasKnee,
  KNEE_SHARE,
  kneeText,
  type NoKnee,
} from '../../results/values/batch-costs.ts';
import { costBounds, lineStyle, sweptValues } from '../../results/values/series.ts';
import { logAxis, TIME } from '../charts/axis.ts';
import { chartOptions } from '../charts/options.ts';
import { withShownInterval } from '../charts/shown-summaries.ts';
import { type ChartSpec, noChart, type TextTwin, type View } from '../charts/view.ts';

type Json = Record<string, unknown>;

const KNEE_STYLE = { borderDash: [2, 3], pointStyle: 'rectRot' };

/** Knees stand in rows of their own below the curves, the largest first, so that no line crosses a figure. */
const ROW_DECADES = 0.09;

export default {
  name: 'batch-sizes',
  title: 'Cost per unit, and the knees',
  build(record) {
    const lines = batchLines(record);
    const costs = lines.filter(hasKnee);
    const others = lines.flatMap((line) => (hasKnee(line) ? [] : line));
    if (costs.length === 0)
      return noChart([...new Set(others.map(({ why }) => why))].join('; ') || 'no line has a knee');
    return { sentence: sentence(costs, others), chart: chart(costs), table: table(costs) };
  },
} satisfies View;

function sentence(costs: readonly BatchCost[], others: readonly NoKnee[]): string {
  const knees = costs.map(({ name, knee }) => `${name}: ${kneeText(knee.estimate)}`);
  const missing = others.map(({ name, why }) => ` Not shown: ${name}, as ${why}.`).join('');
  return `The marks below the curves are their knees: the batch sizes from which, by the fit, coordination adds less than ${percent(KNEE_SHARE)} to the work. ${knees.join('; ')}.${missing}`;
}

function chart(costs: readonly BatchCost[]): ChartSpec {
  const ks = sweptValues(costs.map(({ series }) => series));
  const points = costs.map(({ name, series }) => ({
    ...lineStyle({ ...series, name }),
    showLine: false,
    data: series.rows.map((row) => {
      const [yMin, yMax] = costBounds(row);
      return { x: row.x, y: row.perOpNs, yMin, yMax, text: `${name}: ${duration(row.perOpNs)} with ${row.x}` };
    }),
  }));
  const xs = [...ks, ...costs.flatMap(({ knee }) => [knee.low, knee.high])];
  const [first, last] = [Math.min(...xs), Math.max(...xs)];
  const ys = points.flatMap(({ data }) => data.flatMap(({ yMin, yMax }) => [yMin, yMax]));
  const least = Math.min(...ys);
  const byKnee = [...costs].sort((a, b) => b.knee.estimate - a.knee.estimate);
  const rowOf = (row: number) => least / 10 ** (ROW_DECADES * (row + 1));
  const curves = costs.map((cost) => ({ ...quietLine(cost), data: curveOf(cost, first, last) }));
  const knees = costs.map((cost) => ({
    ...quietLine(cost),
    ...KNEE_STYLE,
    name: cost.name,
    xMeasure: { quantity: 'knee', unit: 'units per step' },
    data: kneeOf(cost, rowOf(byKnee.indexOf(cost))),
  }));
  const x = logAxis(first, last, {
    title: ['units per coordination step', 'curves: fit of a + b/k; marks below: knees'],
  });
  const marks = ks.map((value) => ({ value, label: String(value) }));
  const y = logAxis(rowOf(costs.length - 1), Math.max(...ys), { title: 'ns per unit', measure: TIME });
  const above = (y.marks as readonly { readonly value: number }[]).filter(({ value }) => value >= least);
  return {
    type: 'scatterWithErrorBars',
    heightPx: 460,
    showsTimes: true,
    data: { datasets: [...points, ...curves, ...knees] },
    options: chartOptions({ ...x, marks }, { ...y, marks: above }, {}, true),
  };
}

function quietLine({ series }: BatchCost): Json {
  const { borderColor, backgroundColor } = lineStyle(series);
  return { legend: false, showLine: true, borderColor, backgroundColor, borderWidth: 1.25 };
}

function curveOf({ fit: { a, b } }: BatchCost, first: number, last: number): Json[] {
  const steps = 32;
  return Array.from({ length: steps + 1 }, (_, step) => {
    const x = first * (last / first) ** (step / steps);
    return { x, y: a.estimate + b.estimate / x };
  });
}

/** From the curve down to the mark. */
function kneeOf({ name, knee, fit, workNs, series }: BatchCost, y: number): Json[] {
  const { estimate: x, low: xMin, high: xMax } = knee;
  const text = `${name}: ${withShownInterval(kneeText(x), knee, series.rows[0].cell)}, ${duration(workNs.estimate)} of work`;
  return [
    { x, y: fit.a.estimate + fit.b.estimate / x },
    { x, y, xMin, xMax, text, figure: kneeText(x) },
  ];
}

function table(costs: readonly BatchCost[]): TextTwin {
  const ks = sweptValues(costs.map(({ series }) => series));
  const rows = costs.map(({ name, series, fit, knee, workNs }) => [
    name,
    withShownInterval(kneeText(knee.estimate), knee, series.rows[0].cell),
    duration(workNs.estimate),
    ...[fit.a, fit.b].map((one) => withShownInterval(significant(one.estimate), one, series.rows[0].cell)),
    ...ks.map((k) => {
      const row = series.rows.find(({ x }) => x === k);
      return row === undefined ? '–' : significant(row.perOpNs);
    }),
  ]);
  return { head: ['ns per unit', 'knee', 'work per step', 'a, ns', 'b, ns', ...ks.map((k) => `k = ${k}`)], rows };
}
