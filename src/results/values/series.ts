/** The lines of a swept chart: a section's cells by subject and backend, each line in the order of the swept parameter. */

import type { Cell } from '../format/schema.ts';
import { cellName } from '../text/cell-name.ts';
import { algorithmColour, pointShape, seriesDash } from '../text/series-style.ts';
import type { SectionSummary, SummaryRow } from './summary.ts';
import { nsPerOp } from './value.ts';

/** A cell with a score at a value of the swept parameter. */
export interface SweptRow extends SummaryRow {
  readonly x: number;
  readonly perOpNs: number;
}

export interface Series {
  readonly name: string;
  /** The style of its rows: both backends of a subject have one colour. */
  readonly subject: number;
  readonly backend: Cell['backend'];
  /** At least one, in the order of x. */
  readonly rows: readonly SweptRow[];
}

/** Fewer values of the swept parameter are not joined by lines. */
export const MIN_CURVE_POINTS = 4;

export function hasEnoughForCurve({ rows }: SectionSummary): boolean {
  return new Set(rows.flatMap(({ x }) => x ?? [])).size >= MIN_CURVE_POINTS;
}

/**
 * In the section's order. Empty where the section sweeps nothing or no cell has a score.
 *
 * @param withZero - keeps the value 0, which a logarithmic axis must place itself.
 */
export function seriesOf(summary: SectionSummary, { withZero = false }: { withZero?: boolean } = {}): Series[] {
  const scored = summary.rows.filter(isSwept).filter(({ x }) => x > 0 || withZero);
  return [...Map.groupBy(scored, (row) => cellName(row, summary, 'parameter'))].map(([name, line]) => ({
    name,
    subject: line[0].style,
    backend: line[0].cell.backend,
    rows: line.sort((a, b) => a.x - b.x),
  }));
}

/** All values of the swept parameter, ascending. */
export function sweptValues(series: readonly Series[]): number[] {
  return [...new Set(series.flatMap((one) => one.rows.map((row) => row.x)))].sort((a, b) => a - b);
}

/** What an operation costs at the ends of the row's interval, or at its median where it has none. */
export function costBounds({
  cell,
  low,
  high,
  perOpNs,
}: Pick<SweptRow, 'cell' | 'low' | 'high' | 'perOpNs'>): [least: number, most: number] {
  if (low === null || high === null) return [perOpNs, perOpNs];
  const ends = [nsPerOp(cell, low), nsPerOp(cell, high)];
  return [Math.min(...ends), Math.max(...ends)];
}

/** Line and points: colour and dashes by subject, shape and width by backend. `series` is for mute-series.ts. */
export function lineStyle({ name, subject, backend }: Omit<Series, 'rows'>): Record<string, unknown> {
  const colour = algorithmColour(subject);
  return {
    label: name,
    series: subject,
    showLine: true,
    pointStyle: pointShape(backend, subject),
    backgroundColor: colour,
    borderColor: colour,
    borderWidth: backend === 'js' ? 1.25 : 2,
    borderDash: seriesDash(subject),
  };
}

function isSwept(row: SummaryRow): row is SweptRow {
  return row.x !== null && row.x >= 0 && isPositive(row.perOpNs);
}

/** Whether a cost can stand on a logarithmic axis. */
export function isPositive(ns: number | null): ns is number {
  return ns !== null && ns > 0 && Number.isFinite(ns);
}
