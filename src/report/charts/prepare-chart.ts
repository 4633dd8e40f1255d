/**
 * From a chart specification to what Chart.js takes: what all charts have in common is added here. Runs in the page and in the picture
 * writer: the page receives its text and that of the files it imports.
 */
import { drawEndLabels, endLabelsWidth, type LabelledChart } from './end-labels.ts';
import { type Matrix, prepareMatrix } from './prepare-matrix.ts';

type Json = Record<string, unknown>;
type ColourOf = (name: string) => string;

interface Config {
  readonly options: Json & { readonly scales: Record<string, Json>; readonly plugins: Record<string, Json> };
  readonly data: { datasets: Json[] };
}

interface Mark {
  readonly value: number;
  readonly label: string | readonly string[];
  /** In the colour of notes. */
  readonly quiet?: boolean;
}

/** One without a text is a bend of its line. */
interface Point {
  readonly xMax?: number;
  readonly text?: string;
  /** Written after the bar or the point's interval; where bars have intervals, in a column on the right. */
  readonly figure?: string;
}

/** Wider charts have room for names on one line. */
export const WIDE_PX = 700;

/** @param colourOf - gives the value of a CSS variable by name. */
export function prepareChart(spec: Json, colourOf: ColourOf): Json {
  const config = withColours(spec, colourOf) as Config;
  const { options, data } = config;
  const stacked = data.datasets.some((dataset) => dataset.stacked === true);
  for (const scale of Object.values(options.scales)) Object.assign(scale, { stacked }, scaleOf(scale, colourOf));
  data.datasets = data.datasets.map(prepareDataset);
  const { annotation, legend } = options.plugins;
  const endLabels = (options.endLabels ?? []) as string[][];
  Object.assign(options, {
    responsive: true,
    maintainAspectRatio: false,
    animation: false,
    layout: {
      padding: ({ chart }: { chart: DrawnChart & LabelledChart }) => ({
        ...(options.margins as Json),
        right: 12 + widestFigure(chart) + endLabelsWidth(chart, endLabels),
      }),
    },
    plugins: {
      annotation,
      // A part that a click took away would leave bars that are no whole.
      legend: { ...legend, ...legendOf(data.datasets, colourOf), ...(stacked && { onClick: null }) },
      tooltip: tooltipOf(colourOf),
    },
  });
  const matrix = options.matrix as Matrix | undefined;
  const figures = { id: 'figures', afterDatasetsDraw: (chart: DrawnChart) => drawFigures(chart, colourOf) };
  const names = { id: 'names', afterDatasetsDraw: (chart: LabelledChart) => drawEndLabels(chart, colourOf('--paper')) };
  const plugins = matrix === undefined ? [figures, names] : [prepareMatrix(matrix, data.datasets, options)];
  return { ...config, plugins };
}

function withColours(value: unknown, colourOf: ColourOf): unknown {
  if (typeof value === 'string') return value.replace(/^var\((--[\w-]+)\)$/, (_, name: string) => colourOf(name));
  if (Array.isArray(value)) return value.map((item) => withColours(item, colourOf));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withColours(item, colourOf)]));
}

/** Ticks exactly at the scale's marks, with their labels; none of a row is left out. */
function scaleOf(scale: Json, colourOf: ColourOf): Json {
  const marks = scale.marks as Mark[];
  const labels = new Map(marks.map(({ value, label }) => [value, label]));
  const quiet = new Set(marks.flatMap(({ value, quiet }) => (quiet === true ? [value] : [])));
  const [ink, muted] = ['--ink', '--muted'].map(colourOf);
  return {
    grid: { color: colourOf('--grid'), ...(scale.grid as Json) },
    border: { color: colourOf('--axis') },
    title: { color: colourOf('--muted'), font: smallOnPhones, ...(scale.title as Json) },
    ticks: {
      font: smallOnPhones,
      color: ({ tick }: { tick?: { value: number } }) =>
        scale.rows === true && !quiet.has(tick?.value ?? Number.NaN) ? ink : muted,
      maxRotation: 0,
      autoSkip: scale.rows !== true,
      autoSkipPadding: scale.markGapPx ?? 20,
      callback(this: { chart: { width: number } }, value: number) {
        const label = labels.get(value) ?? '';
        return typeof label === 'string' || this.chart.width < WIDE_PX ? label : label.join(' ');
      },
    },
    afterBuildTicks: (built: { ticks: { value: number }[] }) => {
      built.ticks = marks.map(({ value }) => ({ value }));
    },
    afterFit: fitLabels,
  };
}

interface FittedAxis {
  readonly axis: string;
  readonly chart: DrawnChart & { readonly width: number };
  readonly ticks: readonly { readonly label?: string | readonly string[] }[];
  readonly options: { readonly title: { readonly display: boolean } };
  width: number;
}

/** A tick and the space around its label. */
const TICK_PX = 14;
const TITLE_PX = 24;

/** Chart.js lets the vertical axes share half of the chart, even stacked ones, which cuts labels off on a narrow page. */
function fitLabels(built: FittedAxis): void {
  if (built.axis !== 'y') return;
  const { chart } = built;
  const { ctx, options } = chart;
  ctx.save();
  ctx.font = `${smallOnPhones({ chart }).size}px ${options.font.family}`;
  const widths = built.ticks.flatMap(({ label = '' }) => [label].flat().map((line) => ctx.measureText(line).width));
  ctx.restore();
  const neededPx = (built.options.title.display ? TITLE_PX : 0) + TICK_PX + Math.max(0, ...widths);
  built.width = Math.max(built.width, Math.min(chart.width / 2, neededPx));
}

function smallOnPhones({ chart }: { chart: { width: number } }): Json {
  return { size: chart.width < 350 ? 11 : 12 };
}

/** A tinted bar is filled with its border's colour at 60 %, so that its whisker shows. */
const TINT_ALPHA = '99';

/** Error bars have the colour of the points, unless the dataset names another. */
function prepareDataset(dataset: Json): Json {
  const colour = dataset.errorBarColor ?? dataset.borderColor;
  return {
    errorBarColor: colour,
    errorBarWhiskerColor: colour,
    errorBarLineWidth: 1.5,
    errorBarWhiskerLineWidth: 1.5,
    errorBarWhiskerSize: 7,
    radius: ({ raw }: { raw?: Point }) => (raw?.text === undefined ? 0 : 4),
    ...dataset,
    ...(dataset.isTinted === true && {
      backgroundColor: (dataset.borderColor as string[]).map((hex) => hex + TINT_ALPHA),
    }),
  };
}

function legendOf(datasets: readonly Json[], colourOf: ColourOf): Json {
  const filter = ({ datasetIndex }: { datasetIndex: number }): boolean => {
    const { legend, data } = datasets[datasetIndex];
    // A row without a bar has a point without a value.
    return legend !== false && (data as (Json | null)[]).some((point) => point !== null && point.x !== null);
  };
  // Where each row has its algorithm's colour, the legend explains only shapes and fills.
  const isByRow = datasets.every(({ borderColor }) => Array.isArray(borderColor));
  const generateLabels = (chart: DrawnChart): Json[] =>
    datasets.map(({ label, pointStyle, backgroundColor }, datasetIndex) => ({
      text: label,
      datasetIndex,
      pointStyle,
      hidden: !chart.isDatasetVisible(datasetIndex),
      fontColor: colourOf('--ink'),
      strokeStyle: colourOf('--muted'),
      fillStyle: Array.isArray(backgroundColor) ? colourOf('--muted') : backgroundColor,
    }));
  const labels = {
    usePointStyle: true,
    boxHeight: 7,
    color: colourOf('--ink'),
    filter,
    ...(isByRow && { generateLabels }),
  };
  return { position: 'top', align: 'start', labels };
}

function tooltipOf(colourOf: ColourOf): Json {
  return {
    backgroundColor: colourOf('--ink'),
    bodyColor: colourOf('--paper'),
    displayColors: false,
    filter: ({ raw }: { raw?: Point }) => raw?.text !== undefined,
    callbacks: { title: () => '', label: tooltipLines },
  };
}

/** The padding and the caret of a tooltip. */
const TOOLTIP_FRAME_PX = 24;

/** Chart.js neither wraps a tooltip nor draws it beyond its chart. */
function tooltipLines({ chart, raw }: { chart: FittedAxis['chart']; raw: Point }): string[] {
  const { ctx } = chart;
  ctx.save();
  ctx.font = fontOf(chart);
  const lines: string[] = [];
  for (const word of (raw.text ?? '').split(' ')) {
    const longer = `${lines.at(-1)} ${word}`;
    const fits = lines.length > 0 && ctx.measureText(longer).width <= chart.width - TOOLTIP_FRAME_PX;
    if (fits) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  ctx.restore();
  return lines;
}

/** A bar or a point, in pixels. */
interface Drawn {
  readonly x: number;
  readonly y: number;
  /** Where a bar starts. A point has none. */
  readonly base?: number;
  readonly options: { readonly radius?: number };
}

interface DrawnChart {
  readonly ctx: CanvasRenderingContext2D;
  readonly options: { readonly font: { readonly size: number; readonly family: string } };
  /** `stacked`: parts of a whole, with their figures on them. */
  readonly data: { datasets: { stacked?: true; data: (Point | null)[] }[] };
  readonly chartArea: { readonly right: number };
  readonly scales: { x: { getPixelForValue(value: number): number } };
  getDatasetMeta(index: number): { data: Drawn[] };
  isDatasetVisible(index: number): boolean;
}

/** Figures have room beside the longest bar, however narrow the page is. */
function widestFigure(chart: DrawnChart): number {
  const outside = chart.data.datasets.filter(({ stacked }) => stacked !== true);
  const figures = outside.flatMap(({ data }) => data.flatMap((point) => point?.figure ?? []));
  chart.ctx.font = fontOf(chart);
  return Math.max(0, ...figures.map((figure) => chart.ctx.measureText(figure).width));
}

function fontOf({ options: { font } }: DrawnChart): string {
  return `${font.size}px ${font.family}`;
}

function drawFigures(chart: DrawnChart, colourOf: ColourOf): void {
  const { ctx } = chart;
  ctx.save();
  Object.assign(ctx, { font: fontOf(chart), textBaseline: 'middle', lineWidth: 3, lineJoin: 'round' });
  ctx.strokeStyle = colourOf('--paper');
  const hasIntervals = chart.data.datasets.some(({ data }) => data.some((point) => point?.xMax !== undefined));
  chart.data.datasets.forEach(({ stacked, data }, index) => {
    if (!chart.isDatasetVisible(index)) return;
    ctx.fillStyle = colourOf(stacked === true ? '--paper' : '--ink');
    data.forEach((point, at) => {
      if (point?.figure === undefined) return;
      const mark = chart.getDatasetMeta(index).data[at];
      const intervalEnd = point.xMax === undefined ? 0 : chart.scales.x.getPixelForValue(point.xMax);
      const end = Math.max(intervalEnd, mark.x + (mark.options.radius ?? 0));
      // After a whisker, a bar's value would be read as the end of its interval.
      const outside = hasIntervals && mark.base !== undefined ? chart.chartArea.right + 5 : end;
      const x = 5 + (stacked === true ? Number(mark.base) : outside);
      if (stacked !== true) ctx.strokeText(point.figure, x, mark.y);
      ctx.fillText(point.figure, x, mark.y);
    });
  });
  ctx.restore();
}
