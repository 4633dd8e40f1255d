/** The basic cost that a run of any lab records beside its trials. */
import { median } from '../../stats/median.ts';
import type { LabResult } from '../format/schema.ts';

type Runs = readonly LabResult[];

/** Returns the median of the core-to-core round trips that were measured before each trial. */
export function roundTripNs(runs: Runs): number | null {
  const trials = runs.flatMap(({ cells }) => cells.flatMap((cell) => cell.trials));
  return medianOf(trials.flatMap(({ controlNs }) => controlNs ?? []));
}

function medianOf(values: readonly number[]): number | null {
  return values.length === 0 ? null : median(values);
}
