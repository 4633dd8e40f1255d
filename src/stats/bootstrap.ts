import { type Interval, percentileInterval } from './interval.ts';
import { createMedianResampler, pickGroups } from './median-resampler.ts';
import { createRandom } from './random.ts';

export interface BootstrapOptions {
  /** The same seed gives the same interval. The report prints it. */
  readonly seed: number;
  /** Default 10,000. */
  readonly resamples?: number;
  /** Share of the replicates inside the interval; default 0.95. */
  readonly level?: number;
}

/**
 * The median with a two-level percentile bootstrap interval: groups are drawn with replacement, then values within
 * each.
 *
 * Trials of one block or process are more alike than trials of different ones. Resampling trials as if they were
 * independent would give intervals that are too short (Kalibera & Jones 2013). With a single group, only its values are
 * resampled, and the interval is valid for that group only. A single value gives an interval of width 0. With fewer
 * than six values the interval covers less than its level: the true median is outside the range of n values with
 * probability 2¹⁻ⁿ.
 *
 * @param groups - blocks or processes, none empty; values in the unit of the result.
 */
export function bootstrapMedian(groups: readonly (readonly number[])[], options: BootstrapOptions): Interval {
  const { seed, resamples = 10_000, level = 0.95 } = options;
  const random = createRandom(seed);
  const resampler = createMedianResampler(groups);
  const { estimate } = resampler;
  // Exact counts are often equal in all trials, and then in all resamples.
  if (groups.flat().every((value) => value === estimate)) return { estimate, low: estimate, high: estimate };

  const picks = new Float64Array(groups.length);
  const replicates = new Float64Array(resamples);
  for (let at = 0; at < resamples; at++) {
    pickGroups(picks, random);
    replicates[at] = resampler.draw(picks, random);
  }
  return percentileInterval(estimate, replicates, level);
}
