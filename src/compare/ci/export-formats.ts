/** Results in the input formats of continuous benchmarking tools. docs/reference/comparisons.md names the sources. */
import { counted } from '../../io/counted.ts';
import { CI, formatInterval, type Notation, singular } from '../../io/quantity.ts';
import { roundTripPhrase } from '../../results/text/distance-text.ts';
import { Incomparable } from '../shared/compare-cases.ts';
import type { FigureWithin } from '../shared/schema.ts';
import type { CaseTime } from './case-times.ts';

interface Benchmark extends CaseTime {
  readonly figure: FigureWithin;
}

export type ExportFormat = (benchmarks: readonly Benchmark[]) => unknown;

const EXPORTED: Notation = { format: (end) => String(rounded(end)), hasUnit: true, label: CI };

export const EXPORT_FORMATS: Readonly<Record<string, ExportFormat>> = {
  // For its tool `customSmallerIsBetter`.
  'github-action-benchmark': (benchmarks) =>
    benchmarks.map(({ cell, figure: { estimate, low, high }, runs, roundTripsNs }) => ({
      name: cell.id,
      unit: `ns/${singular(cell.metric.ops)}`,
      value: rounded(estimate),
      ...(low !== null && high !== null && { range: formatInterval({ low, high }, EXPORTED) }),
      extra: [
        counted(runs, 'run'),
        cell.simulated && 'simulated',
        roundTripsNs.length > 0 && roundTripPhrase(roundTripsNs),
      ]
        .filter(Boolean)
        .join(', '),
    })),
  // Bencher Metric Format, version 1. Its built-in measure `latency` is in nanoseconds.
  bencher: (benchmarks) =>
    Object.fromEntries(
      benchmarks.map(({ cell, figure: { estimate, low, high } }) => {
        const bounds = low !== null && high !== null && { lower_value: rounded(low), upper_value: rounded(high) };
        return [cell.id, [{ measures: { latency: { value: rounded(estimate), ...bounds } } }]];
      }),
    ),
};

/**
 * The cases that have a time, each named by its id.
 *
 * @throws Incomparable if an id stands for different parameters in different runs.
 */
export function exportTimes(times: readonly CaseTime[], format: ExportFormat): unknown {
  for (const [id, { length }] of Map.groupBy(times, ({ cell }) => cell.id))
    if (length > 1)
      throw new Incomparable(
        `Expected the same parameters for ${id} in all runs, found ${length} sets: export the runs of one version.`,
      );
  return format(times.filter((time): time is Benchmark => time.figure !== null));
}

function rounded(value: number): number {
  return Number(value.toPrecision(5));
}
