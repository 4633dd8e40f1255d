/** Curves by thread count, in panels that share both axes. Each line is named at its end. */
import { counted } from '../../io/counted.ts';
import type { Figure } from '../../results/format/schema.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { lineStyle } from '../../results/values/series.ts';
import { isTime } from '../../results/values/table-values.ts';
import { labelLines, logAxis, markText } from './axis.ts';
import type { LinePosition } from './options.ts';
import { type Boundary, idealLine, threadChart } from './thread-chart.ts';
import type { ChartSpec } from './view.ts';

type Json = Record<string, unknown>;

export interface CurvePoint {
  readonly count: number;
  /** Its estimate is positive, and all points have one unit. */
  readonly value: Figure;
}

export interface CurveLine {
  readonly name: string;
  /** Selects its colour, as in `algorithmColour`. */
  readonly style: number;
  /** The text above the chart is about it. */
  readonly isEmphasized?: boolean;
  /** What its speed costs, in parentheses after its last value. */
  readonly aside?: string | undefined;
  /** At least one, in ascending order of their counts. */
  readonly points: readonly CurvePoint[];
}

export interface CurvePanel {
  /** Empty for the only panel. */
  readonly title: string;
  readonly lines: readonly CurveLine[];
  readonly boundaries: readonly Boundary[];
}

export interface Curves {
  /** Says what the values are. */
  readonly title: string;
  /** What the axis calls a thread count, if not its number: `4 + 4`. */
  readonly countLabels?: ReadonlyMap<number, string>;
  readonly panels: readonly CurvePanel[];
  /** The values are speedups over one thread, so each panel also gets the ideal line. */
  readonly hasIdeal?: boolean;
  /** Sentences that stand below the charts. */
  readonly notes: readonly string[];
}

export interface PanelSize {
  readonly widthPx: number;
  readonly heightPx: number;
}

/** More lines than this cannot be followed where they cross, and their labels have no room for a value. */
export const MAX_LINES_PER_PANEL = 7;
const MAX_PANELS_PER_ROW = 4;
/** The value axis extends by this factor beyond the estimates, so that differences of a few percent do not fill it. */
const HEADROOM = 1.15;
/** The share of a chart's height that the name of a boundary needs. */
const NAME_SHARE = 0.25;

/** Returns how many panels stand side by side, such that the rows are about equally full. */
export function panelsPerRow({ panels: { length } }: Curves): number {
  return Math.ceil(length / Math.ceil(length / MAX_PANELS_PER_ROW));
}

/** Returns a chart for each panel. */
export function panelCharts(curves: Curves, { widthPx, heightPx }: PanelSize): ChartSpec[] {
  const { panels, hasIdeal = false } = curves;
  const counts = countsOf(panels);
  const ends = [counts[0], counts[counts.length - 1]] as const;
  const y = valueAxis(pointsOf(panels), hasIdeal ? counts : []);
  const ideal = hasIdeal ? [{ ...idealLine(...ends), endLabel: ['ideal'] }] : [];
  const hasValues = panels.every(({ lines }) => lines.length <= MAX_LINES_PER_PANEL);
  const endLabels = panels.flatMap(({ lines }) => lines.map((line) => endLabel(line, hasValues)));
  return panels.map((panel) => {
    // Chart.js draws the first dataset on top.
    const lines = panel.lines.toSorted((a, b) => Number(b.isEmphasized ?? false) - Number(a.isEmphasized ?? false));
    const datasets = [...lines.map((line) => lineDataset(line, hasValues)), ...ideal];
    const countLabels = new Map(
      countsOf([panel]).map((count) => [count, curves.countLabels?.get(count) ?? `${count}`]),
    );
    const boundaries = panel.boundaries.map((own) => ({ ...own, position: freePosition(panel, own, y) }));
    const chart = threadChart({ datasets, counts, countLabels, y, boundaries, hasLegend: false, heightPx });
    return { ...chart, widthPx, options: { ...chart.options, endLabels, panel: panel.title } };
  });
}

/** Returns how to read the charts, and then their own notes. */
export function curveNotes({ panels, notes }: Curves): string {
  const points = pointsOf(panels);
  const direction = isTime(points[0].value) ? 'lower' : 'higher';
  const hasWhiskers = points.some(({ value: { low, high } }) => low !== high);
  const whiskers = hasWhiskers ? ['Whiskers are 95 % confidence intervals.'] : [];
  return [`Both axes are logarithmic, and ${direction} is faster.`, ...whiskers, ...notes].join(' ');
}

/** Returns what a panel shows, for readers who cannot see it. */
export function panelText({ lines }: CurvePanel): string {
  const sentences = lines.map(({ name, points }) => {
    const ends = new Set([points[0], points[points.length - 1]]);
    return `${name}: ${[...ends].map((point) => pointText(point)).join(', and ')}.`;
  });
  return sentences.join(' ');
}

function countsOf(panels: readonly CurvePanel[]): number[] {
  return [...new Set(pointsOf(panels).map(({ count }) => count))].sort((a, b) => a - b);
}

function pointsOf(panels: readonly CurvePanel[]): CurvePoint[] {
  return panels.flatMap(({ lines }) => lines.flatMap(({ points }) => points));
}

/** The estimates set the range, because one wide interval would flatten all lines. Each mark has its unit. */
function valueAxis(points: readonly CurvePoint[], idealSpeedups: readonly number[]): ReturnType<typeof logAxis> {
  const values = [...points.map(({ value }) => value.estimate), ...idealSpeedups];
  const axis = logAxis(Math.min(...values) / HEADROOM, Math.max(...values) * HEADROOM, { title: '' });
  const { unit } = points[0].value;
  const marked = idealSpeedups.length > 0 ? idealSpeedups : axis.marks.map(({ value }) => value);
  const marks = marked.map((value) => ({ value, label: markText(value, unit) }));
  return { ...axis, marks, title: { display: false, text: unit } };
}

function lineDataset(line: CurveLine, hasValues: boolean): Json {
  const { name, style, points, isEmphasized = false } = line;
  const data = points.map((point) => {
    const { estimate, low, high } = point.value;
    const text = `${name}: ${pointText(point)}`;
    const interval = low === null || high === null ? {} : { yMin: low, yMax: high };
    return { x: point.count, y: estimate, ...interval, text };
  });
  return {
    ...lineStyle({ name, subject: style, backend: 'wasm' }),
    borderWidth: isEmphasized ? 3 : 1.5,
    radius: isEmphasized ? 3.5 : 2.5,
    errorBarLineWidth: 1,
    errorBarWhiskerLineWidth: 1,
    errorBarWhiskerSize: 5,
    isEmphasized,
    endLabel: endLabel(line, hasValues),
    data,
  };
}

function endLabel({ name, points, aside }: CurveLine, hasValue: boolean): string[] {
  if (!hasValue) return [name];
  const value = statedValue(points[points.length - 1].value);
  return [...labelLines(name), aside === undefined ? value : `${value} (${aside})`];
}

function pointText(point: CurvePoint): string {
  return `${statedValue(point.value)} with ${counted(point.count, 'thread')}`;
}

/** Returns where no line crosses a boundary's name: at its foot, at its top, or else in the widest gap between the lines. */
function freePosition(panel: CurvePanel, { count }: Boundary, { min, max }: ReturnType<typeof logAxis>): LinePosition {
  const crossings = pointsOf([panel]).filter((point) => point.count === count);
  const heights = crossings.map(({ value }) => Math.log(value.estimate / min) / Math.log(max / min));
  if (Math.min(...heights) >= NAME_SHARE) return 'start';
  if (Math.max(...heights) <= 1 - NAME_SHARE) return 'end';
  const edges = [0, ...heights.sort((a, b) => a - b), 1];
  const gaps = edges.slice(1).map((top, at) => ({ size: top - edges[at], middle: (top + edges[at]) / 2 }));
  const [widest] = gaps.sort((a, b) => b.size - a.size);
  return `${Math.round(100 * widest.middle)}%`;
}
