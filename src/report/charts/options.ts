import type { ChartSpec } from './view.ts';

type Json = Record<string, unknown>;

/** Options common to all charts: two axes, annotations (named), a legend where there is more than one series. */
export function chartOptions(x: Json, y: Json, annotations: Json, legend: boolean): ChartSpec['options'] {
  return { scales: { x, y }, plugins: { annotation: { annotations }, legend: { display: legend } } };
}

/** A vertical line at `x` with a caption at its foot. */
export function verticalLine(x: number, caption: string | readonly string[] = ''): Json {
  return dashedLine({ xMin: x, xMax: x }, caption);
}

/** The foot of a vertical line, its top, or a share of its length from the foot. */
export type LinePosition = 'start' | 'end' | `${number}%`;

/** Its caption runs along the line, so that neighbours do not overlap on a narrow screen. */
export function boundaryLine(x: number, caption: string, position: LinePosition = 'start'): Json {
  // The caption stands left of the line, because the lines' names follow the last boundary.
  const placement = { rotation: -90, xAdjust: -9, position, padding: 1 };
  return dashedLine({ xMin: x, xMax: x }, caption, placement);
}

export function horizontalLine(y: number): Json {
  return dashedLine({ yMin: y, yMax: y }, '');
}

function dashedLine(ends: Json, caption: string | readonly string[], placement: Json = {}): Json {
  const label = {
    display: true,
    content: caption,
    position: 'start',
    backgroundColor: 'var(--paper)',
    color: 'var(--muted)',
    font: { size: 11, weight: 'normal' },
    padding: 2,
    ...placement,
  };
  const line = { type: 'line', ...ends, borderColor: 'var(--muted)', borderWidth: 1, borderDash: [4, 3] };
  return { ...line, drawTime: 'beforeDatasetsDraw', ...(caption.length > 0 && { label }) };
}

/** Values that count as equal to 1, across the axis named. */
export function floorBand(floor: number, across: 'x' | 'y'): Json {
  return band({ [`${across}Min`]: 1 / (1 + floor), [`${across}Max`]: 1 + floor });
}

/** Every other row, so that points of one row are seen together. */
export function rowBands(count: number): Json {
  const odd = Array.from({ length: count >> 1 }, (_, i) => 2 * i + 1);
  return Object.fromEntries(odd.map((row) => [`row${row}`, rowBand(row)]));
}

export function rowBand(row: number): Json {
  return band({ yMin: row - 0.5, yMax: row + 0.5 });
}

export function band(edges: Json): Json {
  return { type: 'box', ...edges, backgroundColor: 'var(--band)', borderWidth: 0, drawTime: 'beforeDatasetsDraw' };
}
