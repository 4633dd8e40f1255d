/** The transfers and atomic writes of a case, from the short simulation that follows a run. */
import { MAX_SIMULATION_MISS } from '../caveats/model-error.ts';
import type { LabResult, Traffic } from '../format/schema.ts';
import { summarize } from './summary.ts';

type SimulatedCounts = Traffic['cases'][number];

/** Returns the simulation's time over that of the run's case, if the case has one. */
export function timeOverRun({ cell, ns }: SimulatedCounts, record: LabResult): number | undefined {
  const rows = summarize(record).flatMap((section) => section.rows);
  const measuredNs = rows.find((row) => row.cell.id === cell)?.perOpNs;
  return typeof measuredNs === 'number' ? ns / measuredNs : undefined;
}

/** Returns whether the simulation took about as long as the measured case. Otherwise its counts do not describe the run. */
export function resemblesRun(counts: SimulatedCounts, record: LabResult): boolean {
  const ratio = timeOverRun(counts, record);
  return ratio !== undefined && Math.max(ratio, 1 / ratio) <= MAX_SIMULATION_MISS;
}
