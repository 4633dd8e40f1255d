/** The values of a cell as its report has them, without the diagnostics, which take too long for thousands of runs. */

import type { Cell } from '../../results/format/schema.ts';
import { ratioTo } from '../../results/values/compare-cells.ts';
import { estimateBeside, type SummaryRow } from '../../results/values/summary.ts';
import { whyNoScore } from '../../results/values/trial-score.ts';
import type { IntervalOptions } from '../../stats/paired-blocks.ts';

export type CellFigures = Pick<SummaryRow, 'cell' | 'n' | 'median' | 'low' | 'high' | 'ratio' | 'failure'>;

/** `ratio` is above 1 where the cell is better than the baseline. */
export function figuresOf(cell: Cell, baseline: Cell | null, options: IntervalOptions = {}): CellFigures {
  const failure = whyNoScore(cell);
  const row = { cell, n: cell.trials.length, failure };
  if (failure !== null) return { ...row, median: null, low: null, high: null, ratio: null };
  const isCompared = baseline !== null && baseline !== cell && whyNoScore(baseline) === null;
  const ratio = isCompared ? ratioTo(cell, baseline, options) : null;
  return { ...row, ...estimateBeside(cell, baseline, ratio, options), ratio };
}
