/** An inconclusive comparison still says what it measured, if that is a large difference. */
import { listed } from '../../io/counted.ts';
import { CI, formatInterval, shortTimes } from '../../io/quantity.ts';
import type { Cell, Figure } from '../format/schema.ts';
import { isSeries } from '../format/series-trial.ts';
import { ratiosByRun } from '../values/compare-cells.ts';
import { MAX_TIE_RATIO } from '../values/contest.ts';

export interface Undecided {
  /** The ratio is below 1, so the texts give its inverse. */
  readonly isInverted: boolean;
  readonly factor: string;
  /** This ends the clause, with the confidence interval or each run's factor, and the reason for having no verdict. */
  readonly caveat: string;
}

/**
 * Returns nothing for a small difference, except in a series that is too short for any verdict. A simulation gets
 * nothing either, because its error is not noise.
 *
 * @param ratio - it has no verdict.
 */
export function undecidedOf(ratio: Figure, cells: ReadonlyMap<string, Cell>): Undecided | undefined {
  const cases = ratio.cells.flatMap((id) => cells.get(id) ?? []);
  if (ratio.estimate <= 0 || cases.some(({ simulated }) => simulated)) return undefined;
  const isInverted = ratio.estimate < 1;
  const oriented = (value: number): number => (isInverted ? 1 / value : value);
  const measured = { isInverted, factor: shortTimes(oriented(ratio.estimate)) };
  const isOfSeries = cases.some(isSeries);

  const byRun = isOfSeries && ratio.low === null ? valuesByRun(ratio, cases).map(oriented) : [];
  if (byRun.length > 1)
    return { ...measured, caveat: ` (${listed(byRun.map(shortTimes))} in ${byRun.length} runs, too few to decide)` };
  if (oriented(ratio.estimate) <= MAX_TIE_RATIO) return undefined;

  const source = isOfSeries ? 'this series' : 'this run';
  const reason = `, but ${source} is too ${ratio.low === null ? 'short' : 'noisy'} to decide`;
  if (!ratio.low || ratio.high === null) return { ...measured, caveat: reason };
  const [low, high] = [ratio.low, ratio.high].map(oriented).sort((a, b) => a - b);
  return { ...measured, caveat: ` (${formatInterval({ low, high }, { format: shortTimes, label: CI })})${reason}` };
}

/** Returns the predicate for a speedup: `measured 1.8x as fast as ring() (95 % CI 0.98x–3.2x), but this run is too noisy to decide`. */
export function undecidedPredicate({ isInverted, factor, caveat }: Undecided, than: string): string {
  return `${isInverted ? `took ${factor} as long` : `measured ${factor} as fast`} as ${than}${caveat}`;
}

function valuesByRun({ quantity }: Figure, [cell, than]: readonly Cell[]): number[] {
  if (than === undefined) return [];
  if (quantity === 'cost') return ratiosByRun(than, cell);
  return quantity === 'speed' ? ratiosByRun(cell, than) : [];
}
