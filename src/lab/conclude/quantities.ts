/** What can be compared: each is a figure of one row, or of one row in terms of another. */
import { FEWEST_BLOCKS, minBlocksOf } from '../../results/caveats/doubts.ts';
import { isDecidedByStalls, typicalP99 } from '../../results/caveats/tail.ts';
import type { Cell, Figure, LabResult, Trial } from '../../results/format/schema.ts';
import { readLatency } from '../../results/values/latency.ts';
import type { Ratio, SummaryRow } from '../../results/values/summary.ts';
import { isTooShortForFairness, MIN_OPERATIONS_PER_THREAD, threadOps } from '../../results/values/thread-shares.ts';
import { type BootstrapOptions, bootstrapMedian } from '../../stats/bootstrap.ts';
import { jainIndex } from '../../stats/jain.ts';
import { median } from '../../stats/median.ts';
import { studentQuantile } from '../../stats/student-t.ts';
import { sum } from '../../stats/sum.ts';
import { wilsonInterval } from '../../stats/wilson.ts';

/** What a quantity needs to know besides the rows. */
export interface Compared {
  readonly record: LabResult;
  readonly resampling: BootstrapOptions;
  ratio(better: SummaryRow | undefined, worse: SummaryRow | undefined): Ratio | null;
}

export interface Quantity {
  /** As the result file has it; readers see it with spaces. */
  readonly id: string;
  /** Of a figure that stands by itself; ratios are in `x`. */
  readonly unit: string;
  /** The best row is the one with the least of it, instead of the fastest. */
  readonly ranks?: true;
  /** Why a case that was measured can lack it, as a clause. A table then marks the gap and gives this reason. */
  readonly whyUnknown?: string;
  /** `null`: not known. */
  measure(
    found: Compared,
    row: SummaryRow,
    than: SummaryRow | undefined,
  ): (Ratio & Pick<Figure, 'isLowerBound' | 'isUpperBound'>) | null;
  /** Writes a value for a table, where its unit does not say how. */
  format?(estimate: number): string;
  /** It is a time that cannot exceed the length of a trial. */
  readonly isWithinTrial?: true;
  /** Returns its value in each trial, which a column with dots needs. */
  byTrial?(cell: Cell): number[];
}

/** How many times as fast. */
export const SPEED: Quantity = {
  id: 'speed',
  unit: 'x',
  measure: (found, row, than) => found.ratio(row, than),
};

/** The time of an operation, or how many times as long it takes. */
export const COST: Quantity = {
  id: 'cost',
  unit: 'ns',
  measure(found, row, than) {
    if (than === undefined) return costOf(row);
    return row.cell.metric.unit === than.cell.metric.unit
      ? found.ratio(than, row)
      : unpaired(costOf(row), costOf(than));
  },
};

/** Millions of operations per second. */
export const RATE: Quantity = {
  id: 'rate',
  unit: 'M/s',
  measure(_found, row) {
    const cost = costOf(row);
    if (!cost?.estimate) return null;
    const [high, low] = [cost.low, cost.high].map((ns) => (ns ? 1e3 / ns : null));
    return { estimate: 1e3 / cost.estimate, low, high };
  },
};

/** A rate and a latency have no common value by block. */
export function unpaired(one: Ratio | null, other: Ratio | null): Ratio | null {
  if (!one || !other) return null;
  const ends = [one.low, one.high, other.low, other.high].every((end) => end !== null);
  return {
    estimate: one.estimate / other.estimate,
    low: ends ? Number(one.low) / Number(other.high) : null,
    high: ends && Number(other.low) > 0 ? Number(one.high) / Number(other.low) : null,
  };
}

/**
 * How long the slowest operation in a hundred takes at least. Each sample includes the cost of the clock, which makes two tails more alike than
 * the operations are: the upper end of a ratio also covers the ratio without it. That cost is no more than the shortest sample.
 */
export const TAIL: Quantity = {
  id: 'p99',
  unit: 'ns',
  ranks: true,
  whyUnknown: 'a p99 needs 100 timed operations, and this run has fewer',
  measure({ record }, row, than) {
    const tail = tailOf(row);
    if (tail === null || than === undefined) return tail;
    const other = tailOf(than);
    if (other === null) return null;
    const estimate = tail.estimate / other.estimate;
    if (tail.low === null || tail.high === null || other.low === null || other.high === null)
      return { estimate, low: null, high: null };
    const shortest = [row, than].map(({ cell }) => readLatency(cell)?.at(0) ?? 0);
    const clockNs = Math.min(2 * (record.environment.timer.overheadNs ?? 0), ...shortest);
    const high =
      other.low > clockNs ? Math.max(tail.high / other.low, (tail.high - clockNs) / (other.low - clockNs)) : null;
    return { estimate, low: tail.low / other.high, high };
  },
};

/**
 * The 99th percentile with the interval that its samples allow; `null` with too few. They are taken for independent, which neighbours in time
 * are not, and the interval is often no wider than a tick of the clock: ask for more than a hair between two tails. Where stalls in a few
 * trials decide it, the interval reaches down to the median trial's.
 */
function tailOf({ cell }: SummaryRow): Ratio | null {
  const latency = readLatency(cell);
  const estimate = latency?.supported(0.99) ?? null;
  if (latency === null || estimate === null) return null;
  if (blocksOf(cell).length < minBlocksOf(cell)) return { estimate, low: null, high: null };
  const { low, high } = wilsonInterval(Math.round(0.99 * latency.samples), latency.samples);
  const typicalNs = isDecidedByStalls(cell, estimate) ? typicalP99(cell) : null;
  return { estimate, low: Math.min(latency.at(low), typicalNs ?? estimate), high: latency.at(high) };
}

/** Jain's index of what the threads got: 1 is fair. */
export const FAIRNESS: Quantity = fairnessOf('jain', '', (trial) =>
  trial.ops === 0 ? Number.NaN : jainIndex(threadOps(trial)),
);

/** The operations of the least served thread, relative to an equal share: 1 is fair, and 0 is starvation. */
export const LEAST_SERVED: Quantity = fairnessOf('smallest-share', 'share', (trial) => {
  const ops = threadOps(trial);
  return (Math.min(...ops) * ops.length) / trial.ops;
});

function fairnessOf(id: string, unit: string, value: (trial: Trial) => number): Quantity {
  const quantity = medianOf(id, unit, value, 1);
  return {
    ...quantity,
    whyUnknown: `fairness needs ${MIN_OPERATIONS_PER_THREAD} operations per thread in a trial, and this run has fewer`,
    measure: (found, row, than) => (isTooShortForFairness(row.cell) ? null : quantity.measure(found, row, than)),
  };
}

/** Which part of its operations a trial counted under `figure`. */
export function shareOf(figure: string, id: string): Quantity {
  return medianOf(id, 'share', ({ ops, figures }) => (figures?.[figure] ?? Number.NaN) / ops);
}

/** The median over trials of what `value` finds in each; NaN: nothing. @param max - the largest possible value. */
export function medianOf(
  id: string,
  unit: string,
  value: (trial: Trial) => number,
  max: number = unit === 'share' ? 1 : Infinity,
): Quantity {
  return {
    id,
    unit,
    byTrial: ({ trials }) => trials.map(value).filter(Number.isFinite),
    measure({ resampling }, { cell }) {
      const blocks = blocksOf(cell)
        .map((trials) => trials.map(value).filter(Number.isFinite))
        .filter((values) => values.length > 0);
      if (blocks.length === 0) return null;
      if (blocks.length < minBlocksOf(cell)) return { estimate: median(blocks.flat()), low: null, high: null };
      return blocks.length < FEWEST_BLOCKS ? medianOfFewRuns(blocks, max) : bootstrapMedian(blocks, resampling);
    },
  };
}

/** A bootstrap of so few runs would be too narrow, so the margin is Student's, from the runs' medians. */
function medianOfFewRuns(runs: readonly (readonly number[])[], max: number): Ratio {
  const estimate = median(runs.flat());
  const medians = runs.map((values) => median(values));
  const df = runs.length - 1;
  const variance = sum(medians.map((value) => (value - estimate) ** 2)) / df;
  const margin = studentQuantile(0.05, df) * Math.sqrt(variance / runs.length);
  const min = medians.some((value) => value < 0) ? -Infinity : 0;
  return {
    estimate,
    low: Math.max(min, estimate - margin),
    high: Math.min(Math.max(max, ...medians), estimate + margin),
  };
}

function blocksOf({ trials }: Cell): Trial[][] {
  return [...Map.groupBy(trials, ({ block }) => block).values()];
}

function costOf({ cell, perOpNs, low, high }: SummaryRow): Ratio | null {
  if (perOpNs === null || !Number.isFinite(perOpNs)) return null;
  const [a, b] = [low, high].map((end) => (end === null || cell.metric.unit === 'ns' ? end : 1e9 / end));
  return a === null || b === null
    ? { estimate: perOpNs, low: null, high: null }
    : { estimate: perOpNs, low: Math.min(a, b), high: Math.max(a, b) };
}
