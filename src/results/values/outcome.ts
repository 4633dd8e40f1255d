/** A comparison of two values has four outcomes. `outcomeClause` words them. */

import { shortTimes } from '../../io/quantity.ts';
import type { Cell, Figure, LabResult } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { ratiosByRun } from './compare-cells.ts';
import { directionBeyond, MAX_TIE_RATIO, marginOf } from './contest.ts';

export interface Outcome {
  /** A gain is a ratio clearly above 1, and a loss one clearly below it. */
  readonly kind: 'gain' | 'loss' | 'equal' | 'undecided';
  /** The first value over the second. */
  readonly ratio: Figure;
  /** The ratio as its sentence states it. That of a loss is inverted, so that the factor exceeds 1. */
  readonly figure: Figure;
  readonly cases: readonly Cell[];
}

/** Applies the run's own margin: its noise floor, or the error of a simulation. */
export function outcomeOf(record: LabResult, ratio: Figure): Outcome {
  const cases = ratio.cells.flatMap((id) => record.cells.find((cell) => cell.id === id) ?? []);
  return outcomeBeyond(ratio, cases, marginOf(record, ratio) ?? Number.POSITIVE_INFINITY);
}

/** @param margin - the ratio that the whole confidence interval must exceed. */
export function outcomeBeyond(ratio: Figure, cases: readonly Cell[], margin: number): Outcome {
  const direction = directionBeyond(ratio, margin);
  const isDecided = direction !== 'unclear';
  // The error of a simulation is larger than a tie, so it cannot show that two values are equal.
  const isEqual = isTie(ratio, isDecided) && !cases.some(({ simulated }) => simulated);
  if (isEqual || !isDecided) return { kind: isEqual ? 'equal' : 'undecided', ratio, figure: ratio, cases };
  return { kind: direction, ratio, figure: direction === 'loss' ? inverseOf(ratio) : ratio, cases };
}

/** The whole interval lies within a tie, and either includes 1 or belongs to a factor that is printed as 1.0x. */
function isTie({ estimate, low, high }: Figure, isDecided: boolean): boolean {
  if (low === null || high === null || low < 1 / MAX_TIE_RATIO || high > MAX_TIE_RATIO) return false;
  return shortTimes(factorOf(estimate)) === shortTimes(1) || (!isDecided && low <= 1 && high >= 1);
}

export function isDifference({ kind }: { readonly kind: string }): boolean {
  return kind === 'gain' || kind === 'loss';
}

/** Returns whether an undecided ratio is news: it exceeds a tie on a real machine, or its series is too short for any verdict. */
export function isOpenDifference(outcome: Outcome): boolean {
  const { kind, ratio, cases } = outcome;
  if (kind !== 'undecided' || ratio.estimate <= 0 || cases.some(({ simulated }) => simulated)) return false;
  return factorOf(ratio.estimate) > MAX_TIE_RATIO || ratiosOfShortSeries(outcome).length > 1;
}

/** Returns the ratio in each run of a series that is too short for a confidence interval. */
export function ratiosOfShortSeries({ ratio, cases }: Outcome): number[] {
  const [cell, than] = cases;
  if (than === undefined || ratio.low !== null || !cases.some(isSeries)) return [];
  if (ratio.quantity === 'cost') return ratiosByRun(than, cell);
  return ratio.quantity === 'speed' ? ratiosByRun(cell, than) : [];
}

/** Returns the ratio of the same two values in the other order. */
export function inverseOf(ratio: Figure): Figure {
  const { cells, estimate, low, high } = ratio;
  const [inverseLow, inverseHigh] = [high, low].map((end) => (end ? 1 / end : null));
  return { ...ratio, cells: cells.toReversed(), estimate: 1 / estimate, low: inverseLow, high: inverseHigh };
}

/** Returns the ratio or its inverse, whichever is at least 1. */
export function factorOf(ratio: number): number {
  return Math.max(ratio, 1 / ratio);
}
