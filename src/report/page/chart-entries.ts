/** The values behind the points of a chart. Runs in the page. */
import type { Measure } from '../charts/axis.ts';
import type { Matrix, MatrixCell } from '../charts/prepare-matrix.ts';
import type { ChartSpec } from '../charts/view.ts';
import type { CsvEntry } from './figure-csv.ts';

interface Axis {
  readonly title?: { readonly text?: string | readonly string[] };
  readonly measure?: Measure;
  /** Its values number the rows, which its marks name. */
  readonly rows?: boolean;
  readonly marks: readonly { readonly label: string | readonly string[] }[];
}

type Position = Readonly<Partial<Record<`${'x' | 'y'}${'' | 'Min' | 'Max'}`, number | string | null>>>;

interface Point extends Position {
  readonly text?: string;
  /** Where the point is drawn elsewhere than at its value, as 0 is on a logarithmic axis. */
  readonly actual?: Position;
}

interface Dataset {
  readonly label?: string;
  /** Its own name, if its label stands for several datasets. */
  readonly name?: string;
  readonly yAxisID?: string;
  /** Its points mark a value of the horizontal axis, and their height means nothing. */
  readonly xMeasure?: Measure;
  readonly data?: readonly (Point | null)[];
  readonly cells?: readonly MatrixCell[];
}

interface Options {
  readonly scales: Readonly<Record<string, Axis>>;
  readonly matrix?: Matrix;
  /** The title of a panel, if a figure has several. */
  readonly panel?: string;
}

type Values = Omit<CsvEntry, 'group' | 'isSimulated'>;

export function chartEntries(chart: ChartSpec): CsvEntry[] {
  const { scales, matrix, panel } = chart.options as unknown as Options;
  const values = (chart.data.datasets as readonly Dataset[]).flatMap((dataset) => {
    if (matrix) return (dataset.cells ?? []).map((cell) => pairValues(matrix, cell));
    // A point without a text belongs to a fitted or an ideal line.
    const points = (dataset.data ?? []).flatMap((point) => (point?.text === undefined ? [] : point));
    return points.map((point) => pointValues(scales, dataset, { ...point, ...point.actual }));
  });
  return values.map((own) => ({ ...own, group: panel, isSimulated: chart.isSimulated === true }));
}

function pointValues(scales: Options['scales'], dataset: Dataset, point: Point): Values {
  const series = dataset.name ?? dataset.label ?? '';
  const y = scales[dataset.yAxisID ?? 'y'];
  const horizontal = { value: point.x, low: point.xMin, high: point.xMax, description: point.text };
  if (dataset.xMeasure) return { row: series, ...dataset.xMeasure, ...horizontal };
  if (y.rows) return { row: rowName(y, point), column: series, ...measureOf(scales.x), ...horizontal };
  const vertical = { value: point.y, low: point.yMin, high: point.yMax, description: point.text };
  return { row: series, column: titleOf(scales.x), x: point.x, ...measureOf(y), ...vertical };
}

/** The points of several series stand a little above and below their row. */
function rowName({ marks }: Axis, { y }: Point): string {
  return typeof y === 'number' ? [marks[Math.round(y)]?.label ?? ''].flat().join(' ') : (y ?? '');
}

/** An exercise names the values of its own chart only in the axis title. */
function measureOf(axis: Axis): Measure {
  return axis.measure ?? { quantity: titleOf(axis), unit: '' };
}

function titleOf({ title }: Axis): string {
  return [title?.text ?? ''].flat()[0];
}

function pairValues({ cpus, names }: Matrix, [row, column, ns]: MatrixCell): Values {
  const [below, above = below] = names;
  const pair = { row: `CPU ${cpus[row]}`, column: `CPU ${cpus[column]}` };
  return { ...pair, quantity: 'latency', value: ns, unit: 'ns', description: row > column ? below : above };
}
