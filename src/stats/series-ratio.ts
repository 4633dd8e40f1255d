import type { Interval } from './interval.ts';
import type { IntervalOptions } from './paired-blocks.ts';
import { pairedRatio } from './ratio.ts';

/**
 * A ratio within a series needs so many runs for a confidence interval. If code gets one of two speeds in each process,
 * identical cases differ in the same way in 12.5 % of series of two runs, and in 3.1 % of series of three.
 */
export const MIN_SERIES_RUNS = 3;

/** Returns a / b, from one value of each in every run: the quotient of the geometric means, with the paired t-interval. */
export function seriesRatio(a: readonly number[], b: readonly number[], options: IntervalOptions = {}): Interval {
  const [over, under] = [a, b].map((values) => values.map((value) => [value]));
  return pairedRatio(over, under, { ...options, trims: false });
}
