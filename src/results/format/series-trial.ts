/** In the merged record of a series, which is never stored, each run stands where a block stood. */
import type { Cell, Trial } from './schema.ts';

/** Its `block` is the number of its run. */
export interface SeriesTrial extends Trial {
  readonly blockInRun: number;
}

function isOfSeries(trial: Trial): trial is SeriesTrial {
  return 'blockInRun' in trial;
}

export function isSeries({ trials }: Cell): boolean {
  return trials.some(isOfSeries);
}

/** The cell as each of its runs measured it; `null` unless it is that of a series. */
export function runsOf(cell: Cell): Cell[] | null {
  if (!isSeries(cell)) return null;
  return [...Map.groupBy(cell.trials.filter(isOfSeries), ({ block }) => block).values()].map((trials) => ({
    ...cell,
    trials: trials.map(({ blockInRun, ...trial }) => ({ ...trial, block: blockInRun })),
  }));
}
