/** Latency against offered load: p50, p99 and the consumer's CPU use in three panels, or in rows where there is no curve. */

import { duration, percent } from '../../io/quantity.ts';
import { BY_MACHINE } from '../../results/caveats/tail.ts';
import type { Section } from '../../results/format/schema.ts';
import { sweptLabel } from '../../results/text/cell-name.ts';
import { exactDuration, paramValue, paramWords } from '../../results/text/param-text.ts';
import { algorithmColour } from '../../results/text/series-style.ts';
import {
  cpuText,
  deliveredText,
  type LoadPoint,
  loadPoints,
  MIN_DELIVERED_SHARE,
  OFFERED_LOAD,
  p99Text,
} from '../../results/values/load.ts';
import { lineStyle, MIN_CURVE_POINTS } from '../../results/values/series.ts';
import type { Mark } from '../../results/values/shown-figure.ts';
import { costAxis, logAxis, sweptPosition } from '../charts/axis.ts';
import { band, chartOptions, horizontalLine, verticalLine } from '../charts/options.ts';
import { dotRows } from '../charts/row-chart.ts';
import { type ChartSpec, type ChartValue, noChart, type TextTwin, type View } from '../charts/view.ts';

type Json = Record<string, unknown>;

interface Panel {
  /** The name of its vertical scale. */
  readonly scale: string;
  readonly title: string;
  value(point: LoadPoint): number | null;
  text(value: number): string;
}

const P50: Panel = { scale: 'y', title: 'p50', value: ({ p50Ns }) => p50Ns, text: duration };
const P99: Panel = { scale: 'yTail', title: 'p99', value: ({ p99Ns }) => p99Ns, text: duration };
const CPU: Panel = { scale: 'yCpu', title: 'consumer’s CPU', value: ({ cpuShare }) => cpuShare, text: percent };

/** All series run in JavaScript, so the shape is free to tell them apart. */
const SHAPES = ['circle', 'triangle', 'rect', 'rectRot', 'rectRounded'];

export default {
  name: 'load',
  title: 'Latency and CPU use',
  build({ subjects }, section, summary) {
    const isObject = ({ row }: LoadPoint): boolean =>
      subjects.some(({ name, facts }) => name === row.cell.subject && facts.object !== undefined);
    const points = loadPoints(summary).sort((a, b) => Number(isObject(b)) - Number(isObject(a)));
    if (points.length === 0) return noChart('no case of an open loop has a result');
    const xs = [...new Set(points.flatMap(({ row }) => row.x ?? []))].sort((a, b) => a - b);
    const sustained = points.filter(({ isSaturated }) => !isSaturated);
    const isCurve = xs.length >= MIN_CURVE_POINTS;
    const chart = sustained.length === 0 ? null : isCurve ? curves(sustained, xs, section) : rows(points, section);
    const [{ floorNs }] = points;
    return {
      sentence: caption(sustained.length < points.length, floorNs),
      chart,
      ...(floorNs !== null && { chartNote: jitterNote(floorNs, sustained) }),
      table: table(points, section),
    };
  },
} satisfies View;

function jitterNote(floorNs: number, drawn: readonly LoadPoint[]): string {
  const line = `Grey dashed line: the machine’s jitter, the p99 of threads that only read the clock (${duration(floorNs)}).`;
  const hasHollow = drawn.some(({ isDecidedByMachine }) => isDecidedByMachine);
  return hasHollow ? `${line} Hollow points: jitter or preemption decided that p99, not the queue.` : line;
}

function caption(hasSaturated: boolean, floorNs: number | null): string {
  const floor = floorNs === null ? '' : ` A p99 with a * is ${BY_MACHINE}, and ranks no queue.`;
  const saturated = ` A case whose median trial delivers less than ${percent(MIN_DELIVERED_SHARE)} of its load is saturated and has no point: its latency grows for as long as the load lasts, so its time in the table of measurements depends on the length of a trial.`;
  return `Latency runs from the time when an item was due until the consumer is done with it, and includes up to 2 clock reads. The p50 and p99 are those of the median trial, since a few stalls can decide those of all trials.${floor} CPU use is the consumer’s.${hasSaturated ? saturated : ''}`;
}

function curves(points: readonly LoadPoint[], xs: readonly number[], section: Section): ChartSpec {
  const parameter = section.x ?? '';
  const lines = [...Map.groupBy(points, ({ name }) => name)];
  const datasets = [P50, P99, CPU].flatMap((panel) =>
    lines.map(([name, line], at) => ({
      ...lineStyle({ name, subject: line[0].row.style, backend: 'js' }),
      pointStyle: SHAPES[at % SHAPES.length],
      borderWidth: 1.75,
      yAxisID: panel.scale,
      legend: panel === P50,
      ...coloursOf(line, panel),
      borderColor: algorithmColour(line[0].row.style),
      data: line.flatMap((point) => {
        const y = panel.value(point);
        if (y === null) return [];
        const text = `${nameOf(point, section)}, ${panel.title}: ${panel.text(y)}`;
        return {
          x: sweptPosition(point.row.x ?? 0, xs),
          actual: { x: point.row.x },
          y,
          text,
          marks: marksOf(point, panel),
        };
      }),
    })),
  );
  const marks = xs.map((x) => ({ value: sweptPosition(x, xs), label: paramValue(parameter, x) }));
  const title = parameter === OFFERED_LOAD ? 'offered load, items per second' : paramWords(parameter);
  const x = { ...logAxis(marks[0].value, marks[marks.length - 1].value, { title }), marks };
  const [{ floorNs }] = points;
  const floor = floorNs !== null && { floor: { ...horizontalLine(floorNs), yScaleID: P99.scale } };
  const { plugins } = chartOptions(x, {}, { middle: band({ yScaleID: P99.scale }), ...floor }, true);
  // Chart.js stacks scales from the bottom up.
  const scales = {
    x,
    [CPU.scale]: stacked(cpuAxis(), 2),
    [P99.scale]: stacked(latencyAxis(points, P99, floorNs), 3),
    [P50.scale]: stacked(latencyAxis(points, P50), 3),
  };
  return {
    type: 'scatter',
    heightPx: 640,
    data: { datasets },
    options: { scales, plugins },
    furtherValues: jitterValue(floorNs),
  };
}

function jitterValue(floorNs: number | null): ChartValue[] {
  return floorNs === null ? [] : [{ row: 'the machine’s jitter', quantity: 'p99 latency', unit: 'ns', value: floorNs }];
}

/** Each point has its algorithm's colour. A p99 that the machine has decided is hollow. */
function coloursOf(points: readonly LoadPoint[], panel: Panel): Json {
  const drawn = points.filter((point) => !point.isSaturated && panel.value(point) !== null);
  const colours = drawn.map(({ row }) => algorithmColour(row.style));
  const fills = drawn.map((point, at) => (marksOf(point, panel).includes('unranked') ? 'var(--paper)' : colours[at]));
  return { backgroundColor: fills, pointBackgroundColor: fills, borderColor: colours, pointBorderColor: colours };
}

function marksOf({ isDecidedByMachine }: LoadPoint, panel: Panel): Mark[] {
  return panel === P99 && isDecidedByMachine ? ['unranked'] : [];
}

function stacked(axis: Json, height: number): Json {
  return { ...axis, axis: 'y', position: 'left', stack: 'panels', stackWeight: height };
}

/** With room above the largest value, which separates the panels. */
function latencyAxis(points: readonly LoadPoint[], panel: Panel, floorNs: number | null = null): Json {
  const values = points.map((point) => panel.value(point) ?? point.p50Ns).concat(floorNs ?? []);
  const [least, most] = [Math.min(...values) / 1.5, Math.max(...values) * 1.5];
  const axis = logAxis(least, most, {
    title: `${panel.title} latency`,
    measure: { quantity: `${panel.title} latency`, unit: 'ns' },
  });
  const marks = axis.marks.map(({ value }) => ({ value, label: exactDuration(value) }));
  return { ...axis, max: axis.max * (most / least) ** 0.12, marks };
}

function cpuAxis(): Json {
  const marks = [0, 0.5, 1].map((value) => ({ value, label: percent(value) }));
  const measure = { quantity: CPU.title, unit: 'share' };
  return { type: 'linear', min: 0, max: 1.25, title: { display: true, text: CPU.title }, marks, measure };
}

function rows(points: readonly LoadPoint[], section: Section): ChartSpec {
  const names = points.map((point) => `${nameOf(point, section)}${point.isSaturated ? ': saturated' : ''}`);
  const datasets = [P50, P99].map((panel, at) => ({
    label: panel.title,
    pointStyle: SHAPES[at],
    ...coloursOf(points, panel),
    data: points.flatMap((point, y) => {
      const x = point.isSaturated ? null : panel.value(point);
      if (x === null) return [];
      const cpu = panel === P99 && point.cpuShare !== null && { figure: `${cpuText(point)} consumer’s CPU` };
      return { x, y, text: `${names[y]}, ${panel.title}: ${duration(x)}`, marks: marksOf(point, panel), ...cpu };
    }),
  }));
  const [{ floorNs }] = points;
  const values = datasets.flatMap(({ data }) => data.map(({ x }) => x)).concat(floorNs ?? []);
  const annotations = floorNs === null ? {} : { floor: verticalLine(floorNs) };
  const chart = dotRows({
    names,
    datasets,
    annotations,
    x: costAxis(values, { title: 'of latency', measure: { quantity: 'latency', unit: 'ns' } }),
  });
  const shares = points.flatMap(({ isSaturated, cpuShare }, y) =>
    isSaturated || cpuShare === null ? [] : { row: names[y], quantity: CPU.title, unit: 'share', value: cpuShare },
  );
  return { ...chart, furtherValues: [...shares, ...jitterValue(floorNs)] };
}

function nameOf({ name, row }: LoadPoint, section: Section): string {
  return sweptLabel({ label: name, x: row.x }, section);
}

function table(points: readonly LoadPoint[], section: Section): TextTwin {
  const latencies = (point: LoadPoint): string[] =>
    point.isSaturated
      ? ['saturated', '–', '–', '–']
      : [
          duration(point.p50Ns),
          point.pooledP99Ns === null ? '–' : duration(point.pooledP99Ns),
          p99Text(point),
          point.p99RangeNs?.map(duration).join(' to ') ?? '–',
        ];
  return {
    head: [
      'case',
      'delivered, median trial',
      'p50, median trial',
      'p99, all trials',
      'p99, median trial',
      'p99, single trials',
      'CPU use',
    ],
    rows: points.map((point) => [nameOf(point, section), deliveredText(point), ...latencies(point), cpuText(point)]),
  };
}
