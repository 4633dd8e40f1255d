import { midranks } from './midranks.ts';

export interface Drift {
  /** Spearman's rank correlation of value and position, -1 to 1; 0 if undefined. Positive: values increase. */
  readonly rank: number;
  /**
   * |rank| exceeds 0.6 and the 5 % significance limit; needs six trials.
   */
  readonly drifting: boolean;
}

const FEWEST_TRIALS = 6;

/**
 * Did results drift while a cell was measured?
 *
 * Without drift the rank correlation of n trials has standard deviation 1 / √(n - 1). The limit is 1.96 standard
 * deviations, at least 0.6. For six trials 0.6 alone would be too low: one in five random orders exceeds it.
 *
 * @param values - trials in measured order.
 */
export function detectDrift(values: readonly number[]): Drift {
  const rank = spearmanWithPosition(values);
  const drifting =
    values.length >= FEWEST_TRIALS && Math.abs(rank) > Math.max(0.6, 1.96 / Math.sqrt(values.length - 1));
  return { rank, drifting };
}

/** Pearson's correlation of the midranks with 1, 2, 3 …, which is also valid with ties. */
function spearmanWithPosition(values: readonly number[]): number {
  const mean = (values.length + 1) / 2;
  let products = 0;
  let rankSquares = 0;
  let positionSquares = 0;
  midranks(values).forEach((rank, index) => {
    const position = index + 1;
    products += (rank - mean) * (position - mean);
    rankSquares += (rank - mean) ** 2;
    positionSquares += (position - mean) ** 2;
  });
  return rankSquares > 0 ? products / Math.sqrt(rankSquares * positionSquares) : 0;
}
