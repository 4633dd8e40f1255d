/** The figures of a cell for comparisons of many runs: a report resamples for a second, which thousands of runs cannot. */
import type { Ratio } from '../../results/compare-cells.ts';
import type { Cell, Trial } from '../../results/format/schema.ts';
import type { SummaryRow } from '../../results/summary.ts';
import { scoreOf, whyNoScore } from '../../results/trial-score.ts';
import { median } from '../../stats/median.ts';
import { orderInterval } from '../../stats/order-interval.ts';

export type CellFigures = Pick<SummaryRow, 'cell' | 'n' | 'median' | 'low' | 'high' | 'ratio' | 'failure'>;

/** Medians and their intervals, from the medians of the blocks; `ratio` is above 1 where the cell is better than the baseline. */
export function figuresOf(cell: Cell, baseline: Cell | null): CellFigures {
  const failure = whyNoScore(cell);
  const row = { cell, n: cell.trials.length, failure };
  if (failure !== null) return { ...row, median: null, low: null, high: null, ratio: null };
  const { low = null, high = null } = orderInterval([...blockMedians(cell).values()]) ?? {};
  const ratio =
    baseline === null || baseline === cell || whyNoScore(baseline) !== null ? null : ratioOf(cell, baseline);
  return { ...row, median: medianOf(cell, cell.trials), low, high, ratio };
}

/** Paired by block, so that what slows a whole block down cancels. */
function ratioOf(cell: Cell, baseline: Cell): Ratio | null {
  const theirs = blockMedians(baseline);
  const logs = [...blockMedians(cell)]
    .filter(([block]) => theirs.has(block))
    .map(([block, ours]) => Math.log(ours / (theirs.get(block) ?? 0)) * (cell.metric.better === 'higher' ? 1 : -1));
  if (logs.length === 0) return null;
  const interval = orderInterval(logs);
  return {
    estimate: Math.exp(median(logs)),
    low: interval && Math.exp(interval.low),
    high: interval && Math.exp(interval.high),
  };
}

function blockMedians(cell: Cell): Map<number, number> {
  const blocks = Map.groupBy(cell.trials, ({ block }) => block);
  return new Map([...blocks].map(([block, trials]) => [block, medianOf(cell, trials)]));
}

function medianOf(cell: Cell, trials: readonly Trial[]): number {
  return median(trials.map((trial) => scoreOf(cell, trial)));
}
