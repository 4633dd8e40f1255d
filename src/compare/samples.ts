/** From the cells of a side to what the statistics take: for each run, its blocks. */
import type { Cell } from '../results/format/schema.ts';
import { roundTripsOf } from '../results/phases.ts';
import { scoreOf, whyNoScore } from '../results/trial-score.ts';
import { nsPerOp } from '../results/value.ts';
import type { Block, Run } from '../stats/compare-runs.ts';
import { median } from '../stats/median.ts';
import { orderInterval } from '../stats/order-interval.ts';
import { geometricMean } from '../stats/welch.ts';
import { cellLike, type Occurrence } from './match-cells.ts';
import type { FigureWithin } from './schema.ts';

/** What one side has for a row. */
export interface Sample {
  /** Those with a score; none if a check failed in one of them: wrong results have no speed. */
  readonly runs: readonly Run[];
  readonly trials: number;
  /** Why a run has no score, a failed check first; `null` if all have one. */
  readonly failure: string | null;
}

/** The control of figures that no phase of a machine changes. */
const STEADY = 1;

/** Nanoseconds per operation. */
export function costsOf(occurrences: readonly Occurrence[]): Sample {
  return sampleOf(occurrences, (one) => [...blocksOf(one).values()]);
}

/**
 * How many times as fast as another cell of the same run, paired by block: what slows a whole block down cancels. The
 * control is left out, since its value on one machine says nothing about another.
 *
 * @param factor - multiplies the result.
 */
export function speedupsOf(occurrences: readonly Occurrence[], base: Cell, factor = 1): Sample {
  return sampleOf(occurrences, ({ cell, record }) => {
    const reference = cellLike(record, base);
    if (reference === undefined || whyNoScore(reference) !== null) return [];
    const theirs = blocksOf({ cell: reference, record });
    return [...blocksOf({ cell, record })].flatMap(([at, { values }]) => {
      const other = theirs.get(at);
      return other ? [{ values: [(factor * median(other.values)) / median(values)], control: STEADY }] : [];
    });
  });
}

function sampleOf(occurrences: readonly Occurrence[], blocks: (one: Occurrence) => Run): Sample {
  const wrong = occurrences.filter(({ cell }) => !cell.checks.invariantsHeld);
  const failures = [...wrong, ...occurrences].flatMap(({ cell }) => whyNoScore(cell) ?? []);
  const scored = wrong.length > 0 ? [] : occurrences.filter(({ cell }) => whyNoScore(cell) === null);
  return {
    runs: scored.map(blocks).filter(({ length }) => length > 0),
    trials: scored.reduce((sum, { cell }) => sum + cell.trials.length, 0),
    failure: failures[0] ?? null,
  };
}

function blocksOf({ cell, record }: Occurrence): Map<number, Block> {
  const roundTrips = roundTripsOf(record);
  const blocks = Map.groupBy(cell.trials, ({ block }) => block);
  return new Map(
    [...blocks].map(([at, trials]) => {
      const values = trials.map((trial) => nsPerOp(cell, scoreOf(cell, trial)));
      const control = cell.simulated ? STEADY : (roundTrips.get(trials[0]) ?? null);
      return [at, { values, control }];
    }),
  );
}

/**
 * The median of a single run, with the interval that holds within it; of several runs their mean, with the interval that
 * holds for any run. `null` without a score.
 */
export function figureOf({ runs }: Sample): FigureWithin | null {
  const medians = runs.map((run) => median(run.flatMap(({ values }) => values)));
  if (medians.length === 0) return null;
  if (medians.length > 1) return geometricMean(medians);
  const { low = null, high = null } = orderInterval(runs[0].map(({ values }) => median(values))) ?? {};
  return { estimate: medians[0], low, high };
}
