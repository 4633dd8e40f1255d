/**
 * The model behind every time and ratio of a run. A sample's typical value is the trimmed mean, over blocks, of the
 * logarithm of each block's median. A ratio is the quotient of two typical values, so the numbers of a table agree.
 *
 * Intervals are those of Yuen's method for dependent samples (Wilcox, Introduction to Robust Estimation and Hypothesis
 * Testing), which is the paired t-interval if nothing is trimmed. The block is the independent unit, and whatever slows a whole block cancels in a ratio.
 */

import type { Interval } from './interval.ts';
import { mean } from './mean.ts';
import { median } from './median.ts';
import type { MedianResampler as Resampler } from './median-resampler.ts';
import { studentQuantile } from './student-t.ts';

/** A sample: blocks of positive values, in the order of the run. */
export type Blocks = readonly (readonly number[])[];

/** A sample whose typical value multiplies the result (power 1) or divides it (power -1). */
export interface Factor {
  readonly blocks: Blocks;
  readonly power: 1 | -1;
}

export interface IntervalOptions {
  /** The confidence level; default 0.95. */
  readonly level?: number;
  /** `false`: the plain geometric mean of all blocks. */
  readonly trims?: boolean;
  /** From so many blocks on, the estimate ignores one at each end; at least 3, and by default 6. */
  readonly minBlocksToTrim?: number;
  /**
   * Each clustering has a label for each block, equal for blocks that may share an error. The one that gives the widest
   * interval counts. Absent: all blocks are independent.
   */
  readonly clusterings?: readonly (readonly unknown[])[];
}

/** One block in so many is trimmed at each end. */
const BLOCKS_PER_TRIM = 10;

/**
 * From so many blocks on, the estimate ignores one at each end. The interval still uses all: with so few, trimming would
 * cost two degrees of freedom and widen it by a third.
 */
const MIN_BLOCKS_TO_TRIM = 6;

/** The trimmed geometric mean of the blocks' medians, with its confidence interval. */
export function typicalValue(blocks: Blocks, options: IntervalOptions = {}): Interval {
  return productOverBlocks([{ blocks, power: 1 }], options);
}

/**
 * The product of the factors' typical values, with its confidence interval. A single block gives an interval of width 0.
 *
 * @param factors - all with the same number of blocks, in the same order.
 */
export function productOverBlocks(
  factors: readonly Factor[],
  { level = 0.95, trims = true, minBlocksToTrim, clusterings = [] }: IntervalOptions,
): Interval {
  const lengths = factors.map(({ blocks }) => blocks.length);
  const [length] = lengths;
  if (length === 0 || lengths.some((one) => one !== length))
    throw new RangeError(
      `expected the same number of blocks, at least one, got ${lengths.join(' and ')}; keep only common blocks`,
    );
  const samples = factors.map(({ blocks, power }) => logMedians(blocks).map((log) => power * log));
  const trimmed = trims ? Math.floor(length / BLOCKS_PER_TRIM) : 0;
  const estimate = sumOfTrimmedMeans(samples, trims ? trimmedOfEstimate(length, minBlocksToTrim) : 0);
  const centre = sumOfTrimmedMeans(samples, trimmed);
  const margin = Math.max(...[[], ...clusterings].map((clusters) => marginOf(samples, trimmed, level, clusters)));
  return {
    estimate: antilog(estimate),
    low: antilog(Math.min(estimate, centre - margin)),
    high: antilog(Math.max(estimate, centre + margin)),
  };
}

/** Draws the typical values of resamples of whole blocks. */
export function createTypicalResampler(blocks: Blocks): Resampler {
  const logs = logMedians(blocks);
  // A fit draws 10,000 times per point, so all draws share one array.
  const drawn = Float64Array.from(logs);
  const trimmed = trimmedOfEstimate(logs.length);
  const middle = drawn.subarray(trimmed, logs.length - trimmed);
  const typical = (): number => {
    drawn.sort();
    return antilog(middle.reduce((sum, log) => sum + log, 0) / middle.length);
  };
  return {
    estimate: typical(),
    draw(picks) {
      for (let at = 0; at < logs.length; at++) drawn[at] = logs[Math.floor(picks[at] * logs.length)];
      return typical();
    },
  };
}

/** Returns how many blocks a value leaves out at each end. */
export function trimmedOfEstimate(blocks: number, minBlocks: number = MIN_BLOCKS_TO_TRIM): number {
  return blocks < minBlocks ? 0 : Math.max(1, Math.floor(blocks / BLOCKS_PER_TRIM));
}

/** Without the last digits, which are rounding errors: equal values must give that value. */
function antilog(log: number): number {
  return Number(Math.exp(log).toPrecision(14));
}

type Samples = readonly (readonly number[])[];

function sumOfTrimmedMeans(samples: Samples, trimmed: number): number {
  return samples.reduce((sum, logs) => sum + mean(middleOf(logs, trimmed)), 0);
}

/** Half the width of the interval, from the sums of the winsorized samples in each block. */
function marginOf(samples: Samples, trimmed: number, level: number, clusters: readonly unknown[]): number {
  const kept = samples[0].length - 2 * trimmed;
  if (kept < 2) return 0;
  const sums = samples[0].map(() => 0);
  for (const logs of samples) {
    const middle = middleOf(logs, trimmed);
    for (const [block, log] of logs.entries()) sums[block] += Math.min(Math.max(log, middle[0]), middle[kept - 1]);
  }
  const centre = mean(sums);
  const squares = sums.reduce((total, sum) => total + (sum - centre) ** 2, 0);
  const { effect, df } = clustering(
    sums.map((sum) => sum - centre),
    clusters,
    kept - 1,
  );
  return criticalValue(level, df) * Math.sqrt((effect * squares) / (kept * (kept - 1)));
}

/**
 * The design effect: the cluster-robust variance of the mean over the usual one, and at least 1. The degrees of freedom fall
 * towards those of the clusters as the intraclass correlation rises.
 */
function clustering(
  residuals: readonly number[],
  clusters: readonly unknown[],
  df: number,
): { effect: number; df: number } {
  const groups = [...Map.groupBy(residuals, (_, block) => clusters[block]).values()];
  const variance = (parts: readonly number[]): number =>
    (mean(parts.map((part) => part ** 2)) * parts.length ** 2) / (parts.length - 1);
  const effect = variance(groups.map((group) => mean(group) * group.length)) / variance(residuals);
  if (groups.length < 2 || groups.length === residuals.length || !(effect > 1)) return { effect: 1, df };
  const correlation = Math.min(1, (effect - 1) / (residuals.length / groups.length - 1));
  return { effect, df: Math.round(1 / ((1 - correlation) / df + correlation / (groups.length - 1))) };
}

/** Sorted, without so many values at each end. */
function middleOf(values: readonly number[], trimmed: number): number[] {
  return values.toSorted((a, b) => a - b).slice(trimmed, values.length - trimmed);
}

function logMedians(blocks: Blocks): number[] {
  requirePositive(blocks);
  if (blocks.some((values) => values.length === 0))
    throw new RangeError('expected a value in every block, found an empty one; leave out that block');
  return blocks.map((values) => Math.log(median(values)));
}

const criticalValues = new Map<string, number>();

/** Cached, because a report asks for thousands of intervals. */
function criticalValue(level: number, df: number): number {
  const key = `${level} ${df}`;
  const value = criticalValues.get(key) ?? studentQuantile(1 - level, df);
  criticalValues.set(key, value);
  return value;
}

export function requirePositive(groups: Blocks): void {
  for (const value of groups.flat()) {
    if (!(value > 0))
      throw new RangeError(`a ratio needs positive values, got ${value}; leave out trials without a result`);
  }
}
