import type { Interval } from './interval.ts';

export type Verdict = 'faster' | 'slower' | 'same' | 'inconclusive';

/** Beyond this many runs, no prediction is made. */
const MOST_RUNS = 1000;

/**
 * Turns an interval into a verdict. Ratios in the band [1 / (1 + floor), 1 + floor] also occur between identical cells
 * on this machine. An interval entirely above the band means faster, below it slower, inside it same, anything else
 * inconclusive. Do not call it with the interval of fewer than six blocks or three runs, which is too short:
 * report inconclusive instead.
 *
 * @param ratio - the speedup; above 1 means faster.
 * @param floor - the noise floor as a share, 0.03 for 3 %.
 */
export function judge(ratio: Interval, floor: number): Verdict {
  const top = bandTop(floor);
  if (ratio.low > top) return 'faster';
  if (ratio.high < 1 / top) return 'slower';
  if (ratio.low >= 1 / top && ratio.high <= top) return 'same';
  return 'inconclusive';
}

/**
 * Estimates how many more runs `judge` needs for a decision. Assumes that the estimate stays the same and that each arm
 * of the interval (of logarithms) shrinks with the square root of the number of runs.
 *
 * @param n - runs behind `ratio` so far, at least 1.
 * @returns 0 if decided; `null` if the estimate is so close to the band's edge that more than 1,000 runs are needed.
 */
export function moreRunsNeeded(ratio: Interval, floor: number, n: number): number | null {
  if (judge(ratio, floor) !== 'inconclusive') return 0;
  const top = Math.log(bandTop(floor));
  const estimate = Math.log(ratio.estimate);
  const below = estimate - Math.log(ratio.low);
  const above = Math.log(ratio.high) - estimate;
  // The factor by which an arm must shrink.
  let shrink: number;
  if (estimate > top) shrink = (estimate - top) / below;
  else if (estimate < -top) shrink = (-top - estimate) / above;
  else shrink = Math.min((top - estimate) / above, (top + estimate) / below);
  const needed = Math.floor(n / shrink ** 2) + 1;
  return needed <= MOST_RUNS ? Math.max(1, needed - n) : null;
}

function bandTop(floor: number): number {
  if (!(floor >= 0 && floor < Number.POSITIVE_INFINITY)) {
    throw new RangeError(`the noise floor must be a share of 0 or more, got ${floor}; 3 % is written 0.03`);
  }
  return 1 + floor;
}
