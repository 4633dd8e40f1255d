/** The points of a chart as CSV, in the units that its axes name. Runs in the page. */
import { type CsvValue, csvLine } from '../../results/format/csv.ts';

interface Axis {
  readonly title?: { readonly text?: string | readonly string[] };
  /** The title's unit, as a multiple of the points' unit. */
  readonly divisor?: number;
  /** Its values number the rows, which its marks name. */
  readonly rows?: boolean;
  readonly marks: readonly { readonly value: number; readonly label: string | readonly string[] }[];
}

type Direction = 'x' | 'y';
type Position = Readonly<Partial<Record<`${Direction}${'' | 'Min' | 'Max'}`, number | string | null>>>;

interface Point extends Position {
  readonly text?: string;
  /** Where the point is drawn elsewhere than at its value, as 0 is on a logarithmic axis. */
  readonly actual?: Position;
  /** In a matrix. */
  readonly ns?: number;
}

/** A chart as `prepareChart` returns it. */
export interface PreparedChart {
  readonly data: {
    readonly datasets: readonly { readonly label?: string; readonly data: readonly (Point | null)[] }[];
  };
  readonly options: {
    readonly scales: Readonly<Record<Direction, Axis>>;
    readonly matrix?: { readonly cpus: readonly number[] };
    /** The title of a panel, if a figure has several. */
    readonly panel?: string;
  };
}

/** @param charts - the panels of one figure, which share their axes. */
export function chartCsv(charts: readonly PreparedChart[]): string {
  const { scales, matrix } = charts[0].options;
  const heads = matrix ? ['CPU', 'other CPU', 'ns'] : [axisName(scales.x), axisName(scales.y), 'low', 'high'];
  const lines = charts.flatMap(({ data, options }) =>
    data.datasets.flatMap(({ label, data: points }) => {
      const series = [options.panel, label].filter(Boolean).join(': ');
      // A point without a text belongs to a fitted or an ideal line.
      const measured = points.flatMap((point) => (point?.text === undefined ? [] : point));
      return measured.map((point) => [series, ...valuesOf({ ...point, ...point.actual }, options), point.text]);
    }),
  );
  return [['series', ...heads, 'description'], ...lines].map(csvLine).join('');
}

function axisName({ title, rows }: Axis): string {
  return rows ? 'row' : [title?.text ?? ''].flat().join(', ');
}

function valuesOf(point: Point, { scales, matrix }: PreparedChart['options']): CsvValue[] {
  if (matrix) return [matrix.cpus[Number(point.y)], matrix.cpus[Number(point.x)], point.ns];
  const interval =
    point.yMin === undefined
      ? [point.xMin, point.xMax].map((end) => onAxis(end, scales.x))
      : [point.yMin, point.yMax].map((end) => onAxis(end, scales.y));
  return [onAxis(point.x, scales.x), onAxis(point.y, scales.y), ...interval];
}

function onAxis(value: number | string | null | undefined, { rows, marks, divisor = 1 }: Axis): CsvValue {
  if (typeof value !== 'number') return value;
  // The points of several series stand a little above and below their row.
  return rows ? [marks[Math.round(value)]?.label ?? ''].flat().join(' ') : value / divisor;
}
