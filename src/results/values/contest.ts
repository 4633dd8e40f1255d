/**
 * Whether any of several cases beats a fixed baseline. The challenger is picked after seeing the data, so it wins only by
 * Bonferroni's correction. The interval that readers see is that of the pair, as in every table.
 */

import { MODEL_MARGIN, modelMargin } from '../caveats/model-error.ts';
import { noiseFloor } from '../caveats/noise-floor.ts';
import { isRankable } from '../caveats/ranking-rule.ts';
import type { Cell, Figure, LabResult } from '../format/schema.ts';
import { differOnlyInDistance } from './boundary.ts';
import { type Ratio, ratioTo } from './compare-cells.ts';
import { resamplingOf } from './resampling.ts';
import type { SummaryRow } from './summary.ts';

/** A case whose estimate is further than this behind another is no tie, even if its interval allows one. */
export const MAX_TIE_RATIO = 1.25;

/** A smaller speedup is noise, or within the error of a simulation. Most of that error cancels in a ratio of far over near. */
export function minGain(record: LabResult, cell: Cell, than?: Cell): number {
  if (!cell.simulated) return 1 + noiseFloor(record).ratio;
  return than && differOnlyInDistance(cell, than, record) ? MODEL_MARGIN.distance : modelMargin(cell);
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

export interface Contest {
  readonly baseline: SummaryRow;
  /** The fastest of the others, or a preferred one that ties with it and also beats the baseline. */
  readonly challenger: SummaryRow;
  /** The challenger over the baseline, without the correction. */
  readonly gain: Figure;
  /** The challenger or the baseline; `null`: the run cannot tell. */
  readonly winner: SummaryRow | null;
  /** Not significantly slower than the fastest, and close to it. Without the winner, or else the challenger. */
  readonly ties: readonly SummaryRow[];
  /** Measured slower than a tie, but too noisily to rule them out. */
  readonly inconclusive: readonly SummaryRow[];
}

/**
 * @param others - fastest first, all with a result.
 * @param isPreferred - wins a tie.
 * @returns `null` where none of the others can be compared with the baseline.
 */
export function contestOf(
  record: LabResult,
  baseline: SummaryRow,
  others: readonly SummaryRow[],
  isPreferred: (row: SummaryRow) => boolean = () => false,
): Contest | null {
  const above = minGain(record, baseline.cell);
  const ratio = (row: SummaryRow, than: SummaryRow): Ratio | null => correctedRatio(record, row, than, others.length);
  const gains = new Map(others.map((row) => [row, ratio(row, baseline)]));
  const [fastest] = others.filter((row) => gains.get(row));
  if (fastest === undefined) return null;
  const beatsBaseline = (row: SummaryRow): boolean => {
    const gain = gains.get(row);
    return gain ? directionBeyond(gain, above) === 'gain' : false;
  };
  const lead = gains.get(fastest) as Ratio;
  const best = lead.estimate > 1 ? fastest : baseline;
  // Without an interval nothing is known to be as fast.
  const close = [baseline, ...others].filter((row) => row === best || (ratio(best, row)?.low ?? Infinity) <= above);
  const tied = close.filter((row) => (ratio(best, row)?.estimate ?? 1) <= Math.max(MAX_TIE_RATIO, above));
  const winners = tied.filter(beatsBaseline);
  const challenger =
    winners.find(isPreferred) ??
    winners[0] ??
    others.find((row) => isClearGain(record, speedupOf(record, row, baseline))) ??
    fastest;
  const gain = speedupOf(record, challenger, baseline) as Figure;
  const winner = { challenger, baseline, open: null }[outcomeOfGain({ ...gain, ...gains.get(challenger) })];
  const named = winner === baseline ? [baseline] : [challenger, baseline];
  // A noisy row is no tie if a faster row has been ruled out.
  const beaten = [baseline, ...others].filter((row) => !tied.includes(row) && isRankable(row.cell, record));
  const ties = tied.filter((row) => beaten.every(({ perOpNs }) => Number(perOpNs) >= Number(row.perOpNs)));
  return {
    baseline,
    challenger,
    gain,
    winner,
    ties: ties.filter((row) => !named.includes(row)),
    inconclusive: close.filter((row) => !ties.includes(row) && !named.includes(row)),
  };
}

/** Returns the figure that all views show for this pair; nothing unless both may be ranked. */
export function speedupOf(record: LabResult, row: SummaryRow, than: SummaryRow): Figure | undefined {
  const ratio = correctedRatio(record, row, than, 1);
  const required = { above: minGain(record, than.cell, row.cell) };
  return ratio ? { cells: [row.cell.id, than.cell.id], quantity: 'speed', unit: 'x', ...ratio, required } : undefined;
}

/** Returns whether the whole interval of a ratio is above the noise floor, or above the error of a simulation. */
export function isClearGain(record: LabResult, figure: Figure | undefined): boolean {
  return figure !== undefined && directionOf(record, figure) === 'gain';
}

/** The baseline wins only if the interval rules out a large gain, so that another run will hardly find one. */
export function outcomeOfGain({ estimate, low, high, required }: Figure): 'challenger' | 'baseline' | 'open' {
  const above = required?.above ?? 1;
  if (directionBeyond({ low, high }, above) === 'gain') return 'challenger';
  return high !== null && high <= (estimate <= above ? Math.max(MAX_TIE_RATIO, above) : above) ? 'baseline' : 'open';
}

/** How many times better `row` is, with an interval that holds for so many comparisons at once; `null` unless both may be ranked. */
export function correctedRatio(
  record: LabResult,
  row: SummaryRow,
  than: SummaryRow,
  comparisons: number,
): Ratio | null {
  if (!isRankable(row.cell, record) || !isRankable(than.cell, record)) return null;
  const { level = 0.95, ...options } = resamplingOf(record);
  return ratioTo(row.cell, than.cell, { ...options, level: comparisons === 1 ? level : 1 - (1 - level) / comparisons });
}
