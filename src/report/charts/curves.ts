/** Every curve by thread count, in panels that share both axes. Each line is named at its end. */

import type { Backend } from '../../contract.ts';
import { counted } from '../../io/counted.ts';
import { NOISY_MARK, NOISY_NOTE } from '../../results/caveats/noisy-value.ts';
import { statedValue } from '../../results/text/figure-text.ts';
import { lineStyle } from '../../results/values/series.ts';
import type { ShownFigure, Source } from '../../results/values/shown-figure.ts';
import { isTime } from '../../results/values/table-values.ts';
import { type Axis, enclosingLogAxis, labelLines, linearAxis, markText, sweptAxis } from './axis.ts';
import { boundaryLine, chartOptions, type LinePosition } from './options.ts';
import { revealingDashes } from './overlaps.ts';
import type { ChartValue, SavedChart } from './view.ts';

type Json = Record<string, unknown>;

export interface CurvePoint {
  readonly count: number;
  /** Its estimate is positive unless it is a count, and all points have one unit. */
  readonly value: ShownFigure;
}

export interface CurveLine {
  readonly name: string;
  /** Selects its colour, as in `algorithmColour`. */
  readonly style: number;
  /** Selects the shape of its points. Absent: WebAssembly. */
  readonly backend?: Backend;
  /** It is there only for comparison, and is grey. */
  readonly isControl?: boolean;
  /** A guide takes the place of the line between its points. */
  readonly isFitted?: boolean;
  /** The text above the chart is about it. */
  readonly isEmphasized?: boolean;
  /** What its speed costs, in parentheses after its last value. */
  readonly aside?: { readonly name: string; readonly text: string; readonly value: ShownFigure } | undefined;
  /** At least one, in ascending order of their counts. */
  readonly points: readonly CurvePoint[];
}

/** A thread count that fills a part of the machine. */
export interface Boundary {
  readonly count: number;
  /** `all cores` */
  readonly name: string;
}

/** The dataset of a line that was not measured, such as a fit or a limit. */
export type Guide = Json & {
  readonly data: readonly { x: number; y: number }[];
  readonly endLabel?: readonly string[];
};

export interface CurvePanel {
  /** Empty for the only panel. */
  readonly title: string;
  readonly lines: readonly CurveLine[];
  readonly guides?: readonly Guide[];
  readonly boundaries: readonly Boundary[];
}

export interface Curves {
  /** Says what the values are. */
  readonly title: string;
  /** For a chart without a caption. */
  readonly axisTitle?: string;
  /** The values are counts of events, which may be zero, so their axis is linear. */
  readonly areCounts?: true;
  /** What the axis calls a thread count, if not its number: `4 + 4`. */
  readonly countLabels?: ReadonlyMap<number, string>;
  readonly panels: readonly CurvePanel[];
  /** The values are speedups over one thread, so each panel also gets the ideal line. */
  readonly hasIdeal?: boolean;
  /** Sentences that stand below the charts. */
  readonly notes: readonly string[];
}

export interface PanelSize {
  /** Absent: the full width. */
  readonly widthPx?: number;
  readonly heightPx: number;
}

/** More lines than this cannot be followed where they cross, and their labels have no room for a value. */
export const MAX_LINES_PER_PANEL = 7;
const MAX_PANELS_PER_ROW = 4;
/** The value axis covers a confidence interval up to this factor from its estimate, because a wider one would flatten all lines. */
const MAX_WHISKER_RATIO = 2;
/** Boundaries lie close to other counts, as 14 does to 16, so their labels may nearly touch. */
const COUNT_GAP_PX = 3;
/** The share of a chart's height that the name of a boundary needs. */
const NAME_SHARE = 0.25;
const CONTROL = { series: undefined, borderColor: 'var(--muted)', backgroundColor: 'var(--paper)' };

/** Returns how many panels stand side by side, such that the rows are about equally full. */
export function panelsPerRow({ panels: { length } }: Curves): number {
  return Math.ceil(length / Math.ceil(length / MAX_PANELS_PER_ROW));
}

/** Returns a chart for each panel. */
export function panelCharts(curves: Curves, { widthPx, heightPx }: PanelSize): SavedChart[] {
  const { panels, hasIdeal = false } = curves;
  const guided = panels.flatMap(({ guides = [] }) => guides.flatMap(({ data }) => data.map(({ x }) => x)));
  const counts = countsOf(panels);
  const guidesOf = ({ guides = [] }: CurvePanel): Guide[] =>
    hasIdeal ? [...guides, idealLine(counts[0], counts[counts.length - 1])] : [...guides];
  const y = valueAxis(curves, panels.flatMap(guidesOf));
  const hasValues = panels.every(({ lines }) => lines.length <= MAX_LINES_PER_PANEL);
  const endLabels = panels.flatMap((panel) => [
    ...panel.lines.map((line) => endLabel(line, hasValues)),
    ...guidesOf(panel).map((guide) => guide.endLabel ?? []),
  ]);
  return panels.map((panel) => {
    const marks = countsOf([panel]).map((value) => ({ value, label: curves.countLabels?.get(value) ?? `${value}` }));
    const x = {
      ...sweptAxis(
        [...counts, ...guided].sort((a, b) => a - b),
        'threads',
      ),
      marks,
      markGapPx: COUNT_GAP_PX,
    };
    const boundaries = panel.boundaries.map((own) => [
      own.name,
      boundaryLine(own.count, own.name, freePosition(panel, own, y)),
    ]);
    return {
      type: 'scatterWithErrorBars',
      heightPx,
      ...(widthPx !== undefined && { widthPx }),
      source: sourceOfPanel(panel),
      furtherValues: panel.lines.flatMap(asideValue),
      data: { datasets: [...lineDatasets(panel, y, hasValues), ...guidesOf(panel)] },
      options: { ...chartOptions(x, y, Object.fromEntries(boundaries), false), endLabels, panel: panel.title },
    };
  });
}

function sourceOfPanel(panel: CurvePanel): Source {
  return pointsOf([panel]).some(({ value }) => value.source === 'simulated') ? 'simulated' : 'measured';
}

function asideValue({ name, points, aside }: CurveLine): ChartValue[] {
  if (aside === undefined) return [];
  const { quantity, unit, estimate } = aside.value;
  return [{ row: name, column: aside.name, x: points[points.length - 1].count, quantity, unit, value: estimate }];
}

/** As many times as fast as there are threads. */
export function idealLine(from: number, to: number): Guide {
  return limitLine(
    ['ideal'],
    [from, to].map((count) => ({ x: count, y: count })),
    [3, 4],
  );
}

export function limitLine(label: readonly string[], data: Guide['data'], dash: readonly number[]): Guide {
  const style = { borderColor: 'var(--muted)', borderDash: dash, borderWidth: 1 };
  return { type: 'line', label: label.join(' '), endLabel: label, data, ...style };
}

/** Returns how to read the charts, and then their own notes. */
export function curveNotes({ panels, notes, areCounts }: Curves): string[] {
  if (areCounts) return ['The axis of the threads is logarithmic.', ...notes];
  const points = pointsOf(panels);
  const direction = isTime(points[0].value) ? 'lower' : 'higher';
  const hasWhiskers = points.some(({ value: { low, high } }) => low !== high);
  const whiskers = hasWhiskers ? ['Whiskers are 95 % confidence intervals.'] : [];
  const ends = panels.flatMap(({ lines }) => lines.map((line) => line.points[line.points.length - 1]));
  const marks = ends.some(({ value }) => value.marks.includes('noisy')) ? [NOISY_NOTE] : [];
  return [`Both axes are logarithmic, and ${direction} is faster.`, ...whiskers, ...marks, ...notes];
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

/** Each mark has its unit. */
function valueAxis({ panels, axisTitle = '', areCounts }: Curves, guides: readonly Guide[]): Axis {
  const figures = pointsOf(panels).map(({ value }) => value);
  const values = figures.flatMap(({ estimate, low, high }) => [
    Math.max(low ?? estimate, estimate / MAX_WHISKER_RATIO),
    Math.min(high ?? estimate, estimate * MAX_WHISKER_RATIO),
  ]);
  values.push(...guides.flatMap(({ data }) => data.map(({ y }) => y)));
  const [{ quantity, unit }] = figures;
  const options = { title: axisTitle, measure: { quantity, unit } };
  if (areCounts) return linearAxis(1.1 * Math.max(1, ...values), options);
  const axis = enclosingLogAxis(Math.min(...values), Math.max(...values), options);
  return { ...axis, marks: axis.marks.map(({ value }) => ({ value, label: markText(value, unit) })) };
}

/** Returns how high a value stands in the chart, from 0 to 1. */
function heightOn({ type, min, max }: Axis, value: number): number {
  return type === 'linear' ? value / max : Math.log(value / min) / Math.log(max / min);
}

/** Chart.js draws the first dataset on top. The thick lines lie lowest, and a line that covers another has gaps. */
function lineDatasets({ lines }: CurvePanel, y: Axis, hasValues: boolean): Json[] {
  const fromTop = lines.toSorted((a, b) => Number(a.isEmphasized ?? false) - Number(b.isEmphasized ?? false));
  const heights = fromTop.map(
    ({ points }) => new Map(points.map(({ count, value }) => [count, heightOn(y, value.estimate)])),
  );
  const dashes = revealingDashes(heights);
  return fromTop.map((line, at) => ({
    ...lineDataset(line, hasValues),
    ...(dashes[at] && { borderDash: dashes[at] }),
  }));
}

function lineDataset(line: CurveLine, hasValues: boolean): Json {
  const { name, style, backend = 'wasm', points, isControl, isFitted, isEmphasized = false } = line;
  const data = points.map((point) => {
    const { estimate, low, high, marks } = point.value;
    const text = `${name}: ${pointText(point)}`;
    const interval = low === null || high === null ? {} : { yMin: low, yMax: high };
    return { x: point.count, y: estimate, ...interval, text, marks };
  });
  return {
    ...lineStyle({ name, subject: style, backend }),
    ...(isControl && CONTROL),
    showLine: !isFitted,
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
  if (!hasValue) return labelLines(name);
  const value = valueText(points[points.length - 1].value);
  return [...labelLines(name), aside === undefined ? value : `${value} (${aside.text})`];
}

function pointText(point: CurvePoint): string {
  return `${valueText(point.value)} with ${counted(point.count, 'thread')}`;
}

function valueText(value: ShownFigure): string {
  return `${value.marks.includes('noisy') ? NOISY_MARK : ''}${statedValue(value)}`;
}

/** Returns where no line crosses a boundary's name: at its foot, at its top, or else in the widest gap between the lines. */
function freePosition(panel: CurvePanel, { count }: Boundary, y: Axis): LinePosition {
  const crossings = pointsOf([panel]).filter((point) => point.count === count);
  const heights = crossings.map(({ value }) => heightOn(y, value.estimate));
  if (Math.min(...heights) >= NAME_SHARE) return 'start';
  if (Math.max(...heights) <= 1 - NAME_SHARE) return 'end';
  const edges = [0, ...heights.sort((a, b) => a - b), 1];
  const gaps = edges.slice(1).map((top, at) => ({ size: top - edges[at], middle: (top + edges[at]) / 2 }));
  const [widest] = gaps.sort((a, b) => b.size - a.size);
  return `${Math.round(100 * widest.middle)}%`;
}
