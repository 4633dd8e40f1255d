/** The values behind the points of a chart. Runs in the page. */
import type { Mark, Source } from '../../results/values/shown-figure.ts';
import type { Measure } from '../charts/axis.ts';
import type { Matrix, MatrixCell } from '../charts/prepare-matrix.ts';
import type { SavedChart } from '../charts/view.ts';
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
  /** The whole name of its row, if the axis shortens that. */
  readonly row?: string;
  readonly marks?: readonly Mark[];
}

interface Dataset {
  readonly label?: string;
  /** Its own name, if its label stands for several datasets. */
  readonly name?: string;
  readonly source?: Source;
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

type Values = Omit<CsvEntry, 'group' | 'source' | 'marks'>;

export function chartEntries(chart: SavedChart): CsvEntry[] {
  const { scales, matrix, panel: group } = chart.options as unknown as Options;
  const drawn = (chart.data.datasets as readonly Dataset[]).flatMap((dataset): CsvEntry[] => {
    const { source = chart.source, cells = [], data = [] } = dataset;
    if (matrix) return cells.map((cell) => ({ ...pairValues(matrix, cell), group, source, marks: [] }));
    return data.filter(isValue).map((point) => {
      const values = pointValues(scales, dataset, { ...point, ...point.actual });
      return { ...values, group, source, marks: point.marks ?? [] };
    });
  });
  const further = (chart.furtherValues ?? []).map((values) => ({ ...values, group, source: chart.source, marks: [] }));
  return [...drawn, ...further];
}

/** The other points belong to a fitted or an ideal line. */
function isValue(point: Point | null): point is Point {
  return point?.text !== undefined || point?.actual !== undefined;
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
function rowName({ marks }: Axis, { y, row }: Point): string {
  if (row !== undefined) return row;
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
