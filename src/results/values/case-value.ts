/**
 * The value of a case with its confidence interval: in one run, and across runs. Every command takes them from here, so
 * that the same runs give the same value everywhere.
 */
import { countBlocks, MIN_BLOCKS_AT_DISTANCE } from '../../stats/distances.ts';
import { median } from '../../stats/median.ts';
import { type IntervalOptions, typicalValue } from '../../stats/paired-blocks.ts';
import { geometricMean } from '../../stats/welch.ts';
import { minBlocksOf } from '../caveats/doubts.ts';
import type { Cell } from '../format/schema.ts';
import { isSeries, runsOf } from '../format/series-trial.ts';
import { cellValues, isEmpty, valuesByBlock } from './value.ts';

/** The ends are `null` without a confidence interval. */
export interface Value {
  readonly estimate: number;
  readonly low: number | null;
  readonly high: number | null;
}

/**
 * A single run's own value, whose interval holds within that run. Of several, the geometric mean, with an interval that
 * includes the variation between processes. It is the same for times, rates and speedups: inverses stay inverses, and
 * quotients stay quotients.
 *
 * @param runs - at least one, each positive.
 */
export function acrossRuns(runs: readonly Value[]): Value {
  return runs.length === 1 ? runs[0] : geometricMean(runs.map(({ estimate }) => estimate));
}

/**
 * Returns the runs of a case that count for its value across runs. With only one or two blocks, a single disturbed trial
 * would decide a run's value, so such a run counts only if no run has more.
 */
export function countingRuns<Run extends { readonly cell: Cell }>(runs: readonly Run[]): Run[] {
  const blocksOf = ({ cell }: Run): number => (cell.selection?.blocks === 'none' ? 0 : countBlocks(cell.trials));
  const needed = Math.min(MIN_BLOCKS_AT_DISTANCE, Math.max(...runs.map(blocksOf)));
  return runs.filter((run) => blocksOf(run) >= needed);
}

/** In the unit of the metric, for a cell with a score: that of a run, or of a merged series. */
export function caseValue(cell: Cell, options: IntervalOptions = {}): Value {
  const runs = runsOf(cell)?.map((run) => caseValue(run, options));
  if (runs?.every(({ estimate }) => estimate > 0)) return acrossRuns(runs);
  // A trial without progress has no logarithm.
  if (cell.trials.some(isEmpty)) return { estimate: median(cellValues(cell)), low: null, high: null };
  const blocks = valuesByBlock(cell);
  const value = typicalValue([...blocks.values()], {
    ...options,
    // One disturbed block must not decide a value just because the others were at another distance.
    ...(cell.selection && { minBlocksToTrim: MIN_BLOCKS_AT_DISTANCE }),
    clusterings: clusteringsOf([cell], [...blocks.keys()]),
  });
  return blocks.size < minBlocksOf(cell) ? { estimate: value.estimate, low: null, high: null } : value;
}

/** A run is divided into so many periods, because a machine can stay in one state for many blocks. */
const PERIODS = 3;

/**
 * Returns the ways in which these blocks may share an error: by each cell's visits, and by time. Simulated blocks are
 * independent, and in a series a block is a whole run.
 */
export function clusteringsOf(cells: readonly Cell[], blocks: readonly number[]): (number | undefined)[][] {
  const visited = cells.filter((cell) => cell.trials[0]?.visit !== undefined && !isSeries(cell));
  return visited.flatMap(({ trials }) => {
    const visitOf = new Map(trials.map(({ block, visit }) => [block, visit]));
    const visits = blocks.map((block) => visitOf.get(block));
    // A period consists of whole visits, if there are enough of them.
    const units = new Set(visits).size >= PERIODS ? visits : blocks;
    const order = [...new Set(units)];
    return [visits, units.map((unit) => Math.floor((PERIODS * order.indexOf(unit)) / order.length))];
  });
}

/** The quotient of two printed values, with the interval of a test of that ratio, widened if it does not contain the quotient. */
export function quotientOf(over: number, under: number, tested: Pick<Value, 'low' | 'high'> | null): Value {
  const estimate = over / under;
  if (tested?.low == null || tested.high === null) return { estimate, low: null, high: null };
  return { estimate, low: Math.min(tested.low, estimate), high: Math.max(tested.high, estimate) };
}
