/** Finds where in a trend the time changed. */
import { mean } from '../../stats/mean.ts';
import { median } from '../../stats/median.ts';
import { studentP } from '../../stats/student-t.ts';
import { BETWEEN_RUNS } from '../shared/cases/run-variation.ts';
import { changeOf, type TrendPoint } from './trend.ts';

/** A smaller change is not worth locating. */
const MIN_SHIFT = Math.log(1.05);
/** Two runs of a lab rarely differ by more: this is twice the assumed standard deviation of their difference. */
const LARGE_SHIFT = 2 * Math.SQRT2 * BETWEEN_RUNS.shared;
const SIGNIFICANCE_LEVEL = 0.01;

/** From one measurement of a lab to the next. */
export interface Transition {
  readonly before: TrendPoint;
  readonly after: TrendPoint;
  /** How many times as long the lab takes afterwards. */
  readonly ratio: number;
}

/** Leaves out the transitions at which no case can be compared. */
export function transitionsOf(points: readonly TrendPoint[]): Transition[] {
  return points.slice(1).flatMap((after, at) => {
    const before = points[at];
    const change = changeOf([before, after]);
    return change === null ? [] : { before, after, ratio: change.ratio };
  });
}

/**
 * Returns the transition that makes up more than half of the total change, on a logarithmic scale. An outlier has such a
 * transition too, so the one that best divides the times into two constant levels is chosen. It counts only if
 * noise does not explain the difference between these levels.
 */
export function changePoint(transitions: readonly Transition[], totalRatio: number): Transition | undefined {
  if (Math.abs(Math.log(totalRatio)) < MIN_SHIFT) return undefined;
  const levels = [0];
  for (const [at, { ratio }] of transitions.entries()) levels.push(levels[at] + Math.log(ratio));

  const [upTo, from] = [runningDeviations(levels), runningDeviations(levels.toReversed()).toReversed()];
  const splits = transitions.map((transition, at) => ({ transition, end: at + 1, residual: upTo[at] + from[at + 1] }));
  const candidates = splits.filter(({ transition }) => Math.log(transition.ratio) / Math.log(totalRatio) > 0.5);
  const best = candidates.sort((a, b) => a.residual - b.residual).at(0);
  return best && exceedsNoise(levels.slice(0, best.end), levels.slice(best.end)) ? best.transition : undefined;
}

/** A small shift must pass Student's t-test, with Bonferroni's correction for having chosen the best transition. */
function exceedsNoise(before: readonly number[], after: readonly number[]): boolean {
  const shift = Math.abs(median(after) - median(before));
  if (shift >= LARGE_SHIFT) return true;
  const count = before.length + after.length;
  if (shift < MIN_SHIFT || count < 3) return false;
  const variance = (squaredDeviation(before) + squaredDeviation(after)) / (count - 2);
  if (variance === 0) return true;
  const t = (mean(after) - mean(before)) / Math.sqrt(variance / before.length + variance / after.length);
  return studentP(t, count - 2) * (count - 1) < SIGNIFICANCE_LEVEL;
}

function squaredDeviation(values: readonly number[]): number {
  const middle = mean(values);
  return values.reduce((sum, value) => sum + (value - middle) ** 2, 0);
}

/** Returns the sum of the absolute deviations from the median, for the values up to each one. */
function runningDeviations(values: readonly number[]): number[] {
  const sorted: number[] = [];
  let total = 0;
  return values.map((value) => {
    // A further value adds its distance from the middle value, or from the nearer of the two middle values.
    const [low = value, high = value] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
    total += Math.max(0, low - value, value - high);
    sorted.splice(sorted.findLastIndex((other) => other <= value) + 1, 0, value);
    return total;
  });
}
