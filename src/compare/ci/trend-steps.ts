/** Finds where in a trend the time changed. */
import { mean } from '../../stats/mean.ts';
import { median } from '../../stats/median.ts';
import { studentP } from '../../stats/student-t.ts';
import { BETWEEN_RUNS } from '../run-variation.ts';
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

  const splits = transitions.map((transition, at) => {
    const [before, after] = [levels.slice(0, at + 1), levels.slice(at + 1)];
    return { transition, before, after, residual: absoluteDeviation(before) + absoluteDeviation(after) };
  });
  const candidates = splits.filter(({ transition }) => Math.log(transition.ratio) / Math.log(totalRatio) > 0.5);
  const best = candidates.sort((a, b) => a.residual - b.residual).at(0);
  return best && exceedsNoise(best.before, best.after) ? best.transition : undefined;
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

function absoluteDeviation(values: readonly number[]): number {
  const middle = median(values);
  return values.reduce((sum, value) => sum + Math.abs(value - middle), 0);
}
