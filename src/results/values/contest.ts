/** Whether one case of a run is clearly faster than another. */

import { MODEL_MARGIN, modelMargin } from '../caveats/model-error.ts';
import { noiseFloor } from '../caveats/noise-floor.ts';
import { isRankable } from '../caveats/ranking-rule.ts';
import type { Cell, Figure, LabResult } from '../format/schema.ts';
import { differOnlyInDistance } from './boundary.ts';
import { type Ratio, ratioTo } from './compare-cells.ts';
import { resamplingOf } from './resampling.ts';
import type { SummaryRow } from './summary.ts';

/** A strategy that takes up to so many times as long as the fastest ties with it (column-ranking.ts). */
export const MAX_TIE_RATIO = 1.25;

/** Returns whether a ratio is too far above 1 to be a tie. */
export function exceedsTie(ratio: number): boolean {
  return ratio > MAX_TIE_RATIO;
}

/** Returns whether a ratio is a tie, in whichever direction it differs from 1. */
export function isWithinTie(ratio: number): boolean {
  return Math.max(ratio, 1 / ratio) <= MAX_TIE_RATIO;
}

/** A smaller speedup is noise, or within the error of a simulation. Most of that error cancels in a ratio of far over near. */
export function minGain(record: LabResult, cell: Cell, than?: Cell): number {
  if (!cell.simulated) return 1 + noiseFloor(record).ratio;
  return than && differOnlyInDistance(cell, than, record) ? MODEL_MARGIN.distance : modelMargin(cell);
}

/** A finding names a difference only beyond this ratio: a tie, or the error of a simulation. */
export function minNamedRatio(cell: Cell): number {
  return cell.simulated ? modelMargin(cell) : MAX_TIE_RATIO;
}

/** Returns the `minGain` of a figure's cases, or `undefined` if the run lacks them. */
export function marginOf(record: LabResult, figure: Figure): number | undefined {
  const [cell, than] = figure.cells.map((cellId) => record.cells.find(({ id }) => id === cellId));
  return cell && minGain(record, cell, than);
}

export type Direction = 'gain' | 'loss' | 'unclear';

/** Says whether the whole interval of a ratio is above `margin`, below its inverse, or neither. */
export function directionBeyond({ low, high }: Pick<Ratio, 'low' | 'high'>, margin: number): Direction {
  if (low !== null && low > margin) return 'gain';
  return high !== null && high < 1 / margin ? 'loss' : 'unclear';
}

/** Applies the run's own margin: its noise floor, or the error of a simulation. */
export function directionOf(record: LabResult, figure: Figure): Direction {
  const margin = marginOf(record, figure);
  return margin === undefined ? 'unclear' : directionBeyond(figure, margin);
}

/** Returns the figure that all views show for this pair; nothing unless both may be ranked. */
export function speedupOf(record: LabResult, row: SummaryRow, than: SummaryRow): Figure | undefined {
  const ratio = correctedRatio(record, row, than, 1);
  return ratio ? { cells: [row.cell.id, than.cell.id], quantity: 'speed', unit: 'x', ...ratio } : undefined;
}

/** Returns whether the whole interval of a ratio is above the noise floor, or above the error of a simulation. */
export function isClearGain(record: LabResult, figure: Figure | undefined): boolean {
  return figure !== undefined && directionOf(record, figure) === 'gain';
}

/** Returns whether a ratio is a clear gain, and also larger than a tie. */
export function isGainBeyondTie(record: LabResult, figure: Figure | undefined): boolean {
  return figure !== undefined && isClearGain(record, figure) && exceedsTie(figure.estimate);
}

/** Returns whether the interval of a speedup neither shows a gain nor rules out one that is larger than a tie. */
export function isOpenGain(record: LabResult, figure: Figure): boolean {
  const margin = marginOf(record, figure);
  if (figure.quantity !== 'speed' || margin === undefined || directionBeyond(figure, margin) !== 'unclear')
    return false;
  return figure.high === null || figure.high > Math.max(MAX_TIE_RATIO, margin);
}

/** How many times better `row` is, with an interval that holds for so many comparisons at once; `null` unless both may be ranked. */
export function correctedRatio(
  record: LabResult,
  row: Pick<SummaryRow, 'cell'>,
  than: Pick<SummaryRow, 'cell'>,
  comparisons: number,
): Ratio | null {
  if (!isRankable(row.cell, record) || !isRankable(than.cell, record)) return null;
  const { level = 0.95, ...options } = resamplingOf(record);
  return ratioTo(row.cell, than.cell, { ...options, level: comparisons === 1 ? level : 1 - (1 - level) / comparisons });
}
